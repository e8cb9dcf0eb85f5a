package io.quorate.core.message;

import io.quorate.core.data.VersionRanges;

/**
 * The reply to an append that the node has accepted.
 *
 * @param versions those that the node applied, or skipped because it has something newer
 */
public record Acknowledgement(Responder responder, VersionRanges versions) implements Reply {

  @Override
  public Verdict verdict() {
    return Verdict.ACCEPTED;
  }

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }
}
