package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ExtremeArgumentsTest {
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
  private static final Duration NEVER = Duration.ofSeconds(Long.MIN_VALUE);
  private static final Duration HOUR = Duration.ofHours(1);

  private final FakeNode node = new FakeNode().then(200, FakeNode.WRITTEN);
  private final QuorateClient client = QuorateClient.connect(node.url());

  @AfterEach
  void close() {
    client.close();
    node.close();
  }

  @Test
  void timesWithoutAMeaningAreRefusedByName() {
    for (Duration time : List.of(FOREVER, NEVER, Duration.ofNanos(1))) {
      List<Callable<?>> calls =
          List.of(
              () -> QuorateClient.builder(node.url()).timeout(time),
              () -> Operation.put("k", "v").ttl(time),
              () -> Operation.renew("k", time),
              () -> Operation.renew("k", HOUR).grace(time),
              () -> client.lease("k", time),
              () -> client.lease("k", HOUR, time),
              () -> client.lock("k", time),
              () -> client.campaign("k", "", time, lock -> {}));
      for (Callable<?> call : calls) {
        assertThatThrownBy(call::call)
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining(time.toString());
      }
    }
    assertThatThrownBy(() -> client.page("", "", -1, true))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("-1");
  }

  @Test
  void endlessWaitTakesALock() throws InterruptedException {
    assertThat(client.tryLock("k", HOUR, FOREVER, Quorum.DEFAULT)).isPresent();
  }

  @Test
  void negativeWaitMakesOneAttempt() throws InterruptedException {
    node.when(request -> true, 200, "{'key':'k','value':'another','epoch':1,'version':8}");
    assertThat(client.tryLock("k", HOUR, NEVER, Quorum.DEFAULT)).isEmpty();
    assertThat(node.requests()).hasSize(1);
  }

  @Test
  void transportTakesAnEndlessTimeout() throws IOException {
    NodeUrl url = Objects.requireNonNull(NodeUrl.parse(node.url()));
    try (Transport transport = new Transport(Credentials.NONE);
        StreamedResponse stream = transport.stream(url, Request.get("/"), FOREVER)) {
      assertThat(stream.readAll().status()).isEqualTo(200);
      assertThat(transport.send(url, Request.get("/"), FOREVER).status()).isEqualTo(200);
    }
  }
}
