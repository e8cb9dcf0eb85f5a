package io.quorate.core.sim.world;

import io.quorate.core.data.Leadership;

/**
 * One arrival of a request, which the network may have duplicated.
 *
 * @param nanos on the receiver's clock
 * @param votedFor the receiver's latest vote before it handled the request
 */
public record Arrival(PeerRequest request, long nanos, Leadership votedFor) {

  /** The request arrives now. */
  static Arrival of(PeerRequest request) {
    SimNode receiver = request.receiver();
    return new Arrival(request, receiver.nowNanos(), receiver.node().state().votedFor());
  }

  public SimNode receiver() {
    return request.receiver();
  }

  public Object message() {
    return request.message();
  }
}
