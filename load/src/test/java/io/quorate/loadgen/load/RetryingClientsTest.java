package io.quorate.loadgen.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RetryingClientsTest {
  private record Attempt(long number, Consumer<@Nullable String> onEnd) {}

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Attempt> attempts = new ArrayList<>();
  private long nowNanos;
  private int openConnections;
  private final RetryingClients clients =
      new RetryingClients(channel.eventLoop(), () -> nowNanos, RecordingConnection::new);

  @BeforeEach
  void freezeTime() {
    channel.freezeTime();
  }

  @Test
  void requestsBeginAtTheRateAlthoughNoneEnds() {
    clients.offer(100, 1_000);
    pass(1_005);

    assertThat(attempts).hasSize(100);
    assertThat(openConnections).isEqualTo(100);
  }

  @Test
  void requestsThatFindAllClientsBusyAreDroppedAndNotMadeUpFor() {
    clients.offer(100, 3);
    pass(1_005);
    assertThat(attempts).hasSize(3);

    List.copyOf(attempts).forEach(attempt -> attempt.onEnd().accept(null));
    pass(10);

    assertThat(attempts).hasSize(4);
    assertThat(clients.succeeded()).isEqualTo(3);
    assertThat(openConnections).isEqualTo(3);
  }

  @Test
  void closedLoopSendsAgainAtOnce() {
    clients.keepBusy(2);
    pass(5);
    attempts.get(0).onEnd().accept(null);

    assertThat(attempts).extracting(Attempt::number).containsExactly(0L, 1L, 2L);
  }

  @Test
  void failedRequestIsRetriedAfterAPauseUntilTheLoadStops() {
    clients.keepBusy(1);
    pass(5);
    attempts.get(0).onEnd().accept("429");
    pass(20);
    assertThat(attempts).hasSize(1);
    pass(40);
    assertThat(attempts).extracting(Attempt::number).containsExactly(0L, 0L);

    clients.stop();
    attempts.get(1).onEnd().accept("429");
    assertThat(clients.isIdle()).isFalse();
    pass(1_000);

    assertThat(attempts).hasSize(2);
    assertThat(clients.isIdle()).isTrue();
    assertThat(clients.failures()).isEqualTo(Map.of("429", 2L));
    clients.close();
    pass(1);
    assertThat(openConnections).isZero();
  }

  private void pass(int millis) {
    channel.runPendingTasks();
    for (int each = 0; each < millis; each++) {
      nowNanos += TimeUnit.MILLISECONDS.toNanos(1);
      channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
      channel.runPendingTasks();
    }
  }

  private final class RecordingConnection implements RetryingClients.Connection {
    RecordingConnection() {
      openConnections++;
    }

    @Override
    public void send(long number, Consumer<@Nullable String> onEnd) {
      attempts.add(new Attempt(number, onEnd));
    }

    @Override
    public void close() {
      openConnections--;
    }
  }
}
