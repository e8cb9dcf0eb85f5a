package io.quorate.core.message;

import io.quorate.core.data.Leadership;

/**
 * Requests the state of the receiver and changes nothing there: a pre-vote, or a first contact.
 *
 * @param takeover whether a candidate wants to replace a leader to which too few followers respond
 *     for a write with the default quorum
 */
public record Probe(SharedSettings settings, boolean takeover) implements Heartbeat {

  /** A probe that is not part of a takeover. */
  public Probe(SharedSettings settings) {
    this(settings, false);
  }

  @Override
  public Leadership leadership() {
    return Leadership.NONE;
  }
}
