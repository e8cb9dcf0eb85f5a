package io.quorate.core.message;

import org.jspecify.annotations.Nullable;

/**
 * The reply to a vote request.
 *
 * @param stored null if the node refuses the candidate's settings or membership
 * @param salvageableVersion in the vote of a node that is not intact, the newest version that it
 *     has applied; else 0
 */
public record VoteReply(
    Verdict verdict,
    Role role,
    Responder responder,
    @Nullable ReportedPolicy stored,
    long salvageableVersion)
    implements Reply {

  /** A reply that says no more than every reply does. */
  public VoteReply(Verdict verdict, Role role, Responder responder) {
    this(verdict, role, responder, null, 0);
  }

  /** A copy that includes the node's quorum policy. */
  public VoteReply with(ReportedPolicy policy) {
    return new VoteReply(verdict, role, responder, policy, salvageableVersion);
  }
}
