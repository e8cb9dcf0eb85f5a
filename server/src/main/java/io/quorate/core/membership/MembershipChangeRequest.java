package io.quorate.core.membership;

import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import org.jspecify.annotations.Nullable;

/**
 * What an operator wants: one node comes, one leaves, or one takes the place of another.
 *
 * @param add URL where other nodes reach the new node; null if none comes
 * @param remove URL of the node that leaves; null if none does
 */
public record MembershipChangeRequest(@Nullable String add, @Nullable String remove) {

  /** Whether these are the nodes that the operator wants, for good. */
  boolean isDone(Membership members) {
    return members.config().isSettled()
        && (add == null || JointConfig.has(members.config().incoming(), members.find(add)))
        && (remove == null || members.find(remove) == JointConfig.NOBODY);
  }

  /** The nodes of the next leadership. */
  Membership firstStep(Membership members) {
    int leaving = remove == null ? JointConfig.NOBODY : members.find(remove);
    return add == null ? members.without(leaving) : members.withLearner(add, leaving);
  }
}
