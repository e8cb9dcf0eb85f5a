package io.quorate.http.keys.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BatchReadTest {
  private static final String GETS = "[{\"op\":\"get\",\"key\":\"a\"}]";

  private final Wire wire =
      new Wire(
          new TestLeader(1),
          HttpOptions.DEFAULT.with(HttpOptions.Bodies.DEFAULT.withMaxReceivedBytes(100)));

  @Test
  void largeBatchIsNotParsedWhileTheMemoryForWaitsIsFull() {
    String malformed = Wire.request("POST", "/v1/batch", "x".repeat(5_000));

    wire.send(Wire.request("POST", "/v1/batch", GETS) + malformed);

    assertThat(wire.responses()).extracting(ReceivedResponse::status).containsExactly(200, 503);
    assertThat(wire.send(malformed).response().status()).isEqualTo(400);
  }

  @Test
  void batchesThatArriveTogetherAreRefusedOnceTheyFillTheMemoryForWaits() {
    wire.send(Wire.request("POST", "/v1/batch", GETS).repeat(2));

    List<ReceivedResponse> responses = wire.responses();
    assertThat(responses).extracting(ReceivedResponse::status).containsExactly(200, 503);
    assertThat(responses.get(1).text()).contains("\"code\":\"busy\"");
    assertThat(wire.callWithBody("POST", "/v1/batch", GETS).status()).isEqualTo(200);
  }
}
