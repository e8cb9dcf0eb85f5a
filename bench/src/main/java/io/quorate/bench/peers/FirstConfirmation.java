package io.quorate.bench.peers;

import io.quorate.loadgen.engine.client.Response;
import java.util.OptionalLong;

/** The first confirmation of a write sent after a given time. One thread offers, any may read. */
final class FirstConfirmation {
  private final long sinceNanos;

  /** When the confirmation arrived. Invariant: never changes once present. */
  private volatile OptionalLong arrivedNanos = OptionalLong.empty();

  FirstConfirmation(long sinceNanos) {
    this.sinceNanos = sinceNanos;
  }

  /** Considers a response. Responses must be offered in the order of their arrival. */
  void offer(Response response) {
    if (arrivedNanos.isEmpty()
        && response.status() == Response.OK
        && response.sentNanos() - sinceNanos > 0) {
      arrivedNanos = OptionalLong.of(response.arrivedNanos());
    }
  }

  OptionalLong arrivedNanos() {
    return arrivedNanos;
  }
}
