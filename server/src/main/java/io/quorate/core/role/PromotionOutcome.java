package io.quorate.core.role;

import io.quorate.core.data.EpochState;

/**
 * How a promotion ended.
 *
 * @param reason why it does not lead and serve; empty when it does
 * @param grants if refused: how many nodes granted, or could have
 * @param needed if refused: how many grants it needed
 * @param epochState the epoch that it leads; {@link EpochState#NONE} when it does not
 */
public record PromotionOutcome(
    Kind kind, String reason, int grants, int needed, EpochState epochState) {

  /** The ways in which it can end. */
  public enum Kind {
    /** It leads, and serves. */
    DONE,
    /** Something stands in the way. */
    REFUSED,
    /** The deadline passed first. */
    TIMED_OUT
  }

  static PromotionOutcome done(EpochState epochState) {
    return new PromotionOutcome(Kind.DONE, "", 0, 0, epochState);
  }

  static PromotionOutcome refused(String reason, int grants, int needed) {
    return new PromotionOutcome(Kind.REFUSED, reason, grants, needed, EpochState.NONE);
  }

  static PromotionOutcome timedOut(String reason) {
    return new PromotionOutcome(Kind.TIMED_OUT, reason, 0, 0, EpochState.NONE);
  }
}
