package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * An operator's request to add, remove or replace one node.
 *
 * @param add the peer URL of the node to add; null for none
 * @param remove the peer URL of the node to remove; null for none
 */
public record MembershipChangeRequest(@Nullable String add, @Nullable String remove) {

  /** Whether the membership fulfils this request and is settled. */
  public boolean isDone(Membership members) {
    return members.config().isSettled()
        && (add == null || JointConfig.contains(members.config().incoming(), members.find(add)))
        && (remove == null || members.find(remove) == JointConfig.NO_NODE);
  }

  /** The membership of the next epoch. */
  public Membership firstStep(Membership members) {
    int leaving = remove == null ? JointConfig.NO_NODE : members.find(remove);
    return add == null ? members.without(leaving) : members.withLearner(add, leaving);
  }
}
