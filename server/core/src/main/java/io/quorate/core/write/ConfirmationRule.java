package io.quorate.core.write;

import io.quorate.core.quorum.LeaderProgress;

/**
 * The rule that confirms a write, and the weaker one that lets readers see a stuck write. Both
 * ensure that every election includes a node that has the write.
 *
 * <p>The {@link Confirmer} applies these rules to each write when its turn comes in the {@link
 * VisibilityOrder}. {@link DefaultWritePriority} and {@link StuckWriteReleaser} only choose which
 * writes are stuck, and cannot override the rules.
 */
final class ConfirmationRule {

  private final LeaderProgress progress;

  /** Bit f is set if follower f is a voter. */
  private final long voterMask;

  ConfirmationRule(LeaderProgress progress, long voterMask) {
    this.progress = progress;
    this.voterMask = voterMask;
  }

  /**
   * Whether a pending write may be confirmed. Elections count on this node's copy, and on the
   * minimum write quorum even if the write's own is smaller. Without either, a leader could be
   * elected by nodes that all lack a confirmed write.
   */
  boolean allowsConfirmation(Write write) {
    return write.hasQuorum() && isPersisted(write) && write.hasMinimum();
  }

  /**
   * Whether a write may become visible without its quorum. A reader must never see a write that the
   * next leader lacks. Every election includes one of the nodes that have the write only if the
   * minimum write quorum and this node's own log do. The write is confirmed once it also has its
   * quorum.
   *
   * @param minimum the minimum write quorum
   */
  boolean allowsRelease(Write write, int minimum) {
    return write.acknowledgements() >= minimum && isPersisted(write);
  }

  /**
   * Whether this follower's acknowledgements count. A learner has no vote, so an election could
   * miss a write that relied on its copy.
   */
  boolean isVoter(int follower) {
    return (voterMask >> follower & 1) != 0;
  }

  /** Whether this node's log has the write. */
  boolean isPersisted(Write write) {
    return progress.isPersisted(write.diskPosition);
  }
}
