package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;

/**
 * What every {@link Reply} says about the node that sends it.
 *
 * @param process the responding process
 * @param votedFor the node's latest vote: it refuses every lower epoch
 * @param readLeaseLeftNanos how long a leader's read lease still keeps the node from voting
 */
public record Responder(
    ProcessIdentity process, Holdings holdings, Leadership votedFor, long readLeaseLeftNanos) {

  /** A copy that is not free to vote for at least this long. */
  public Responder boundFor(long nanos) {
    return new Responder(process, holdings, votedFor, Math.max(readLeaseLeftNanos, nanos));
  }

  Responder with(Holdings other) {
    return new Responder(process, other, votedFor, readLeaseLeftNanos);
  }
}
