package io.quorate.core.view;

import io.quorate.core.data.EpochState;

/**
 * The outcome of a promotion.
 *
 * @param reason why the node does not serve; empty if it does
 * @param votes if refused: the votes that the node got or could expect
 * @param needed if refused: the election quorum
 * @param epochState the epoch that the node leads; {@link EpochState#NONE} if it does not
 */
public record PromotionOutcome(
    Kind kind, String reason, int votes, int needed, EpochState epochState) {

  /** The possible outcomes. */
  public enum Kind {
    /** The node leads and serves. */
    DONE,
    /** The election was lost, or could not be started. */
    REFUSED,
    /** The deadline passed first. */
    TIMED_OUT
  }

  public static PromotionOutcome done(EpochState epochState) {
    return new PromotionOutcome(Kind.DONE, "", 0, 0, epochState);
  }

  public static PromotionOutcome refused(String reason, int votes, int needed) {
    return new PromotionOutcome(Kind.REFUSED, reason, votes, needed, EpochState.NONE);
  }

  public static PromotionOutcome timedOut(String reason) {
    return new PromotionOutcome(Kind.TIMED_OUT, reason, 0, 0, EpochState.NONE);
  }
}
