package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.wire.HttpPipeliningHandler;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests on an event loop whose next iterations are taken by other listings. */
final class ListingTurnsTest {
  private static final int BUSY_ITERATIONS = 20;

  private final Wire wire = new Wire(new TestLeader(1));

  @BeforeEach
  void queueOtherListings() {
    wire.put("/v1/kv/a", "1");
    TurnQueue queue = wire.channel.pipeline().get(HttpPipeliningHandler.class).listings();
    for (int i = 0; i < BUSY_ITERATIONS; i++) {
      queue.submit(0, ListingTurnsTest::spendBudget);
    }
  }

  private static void spendBudget() {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < TurnQueue.LISTING_BUDGET_NANOS) {
      LockSupport.parkNanos(TurnQueue.LISTING_BUDGET_NANOS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"limit=1", "values=true", "count=true", "consistency=local"})
  void listingWaitsForItsTurn(String query) {
    wire.send(Wire.request("GET", "/v1/kv?" + query, ""));

    assertThat(wire.channel.outboundMessages()).isEmpty();
    assertThat(wire.response().text()).contains("\"revision\":\"1.1\"");
  }

  @Test
  void readOfAKeyDoesNotWait() {
    wire.send(Wire.request("GET", "/v1/kv/a", ""));

    assertThat(wire.channel.outboundMessages()).isNotEmpty();
  }
}
