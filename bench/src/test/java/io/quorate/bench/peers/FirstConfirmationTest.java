package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.client.Response;
import org.junit.jupiter.api.Test;

final class FirstConfirmationTest {
  private final FirstConfirmation first = new FirstConfirmation(100);

  @Test
  void laterConfirmationsDoNotReplaceTheFirst() {
    first.offer(response(200, 110, 150));
    first.offer(response(200, 120, 160));
    assertThat(first.arrivedNanos()).hasValue(150);
  }

  @Test
  void writeSentBeforeTheFaultDoesNotCount() {
    first.offer(response(200, 90, 150));
    assertThat(first.arrivedNanos()).isEmpty();
  }

  @Test
  void redirectDoesNotCount() {
    first.offer(response(307, 110, 150));
    assertThat(first.arrivedNanos()).isEmpty();
  }

  private static Response response(int status, long sentNanos, long arrivedNanos) {
    return new Response(status, null, new byte[0], sentNanos, arrivedNanos, null);
  }
}
