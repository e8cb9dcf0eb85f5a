package io.quorate.core.sim;

import io.quorate.core.data.Leadership;

/**
 * One arrival of a request, which the network may have duplicated.
 *
 * @param nanos on the receiver's clock
 * @param votedFor the receiver's latest vote before it handled the request
 */
record Arrival(PeerRequest request, long nanos, Leadership votedFor) {

  /** The request arrives now. */
  static Arrival of(PeerRequest request) {
    SimNode receiver = request.receiver();
    return new Arrival(request, receiver.nowNanos(), receiver.node().state().votedFor());
  }

  SimNode receiver() {
    return request.receiver();
  }

  Object message() {
    return request.message();
  }
}
