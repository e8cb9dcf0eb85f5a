package io.quorate.core.state;

/**
 * The settings that determine how many failures a cluster tolerates, and how soon it recovers.
 *
 * @param automaticMinimum whether no minimum write quorum is configured, so that a new cluster
 *     chooses its own
 * @param automaticDefault whether no default write quorum is configured, so that a new cluster
 *     chooses its own and an existing one keeps what it has stored
 * @param raiseAfterNanos how long a lowered minimum stays low after the last write that needed it
 * @param shortReadLeaseNanos the read lease that a leader requests from followers that respond
 *     quickly
 */
public record AvailabilitySettings(
    boolean automaticMinimum,
    boolean automaticDefault,
    long raiseAfterNanos,
    long shortReadLeaseNanos) {
  /** Both quorums are as configured, and every read lease has the full duration. */
  public static final AvailabilitySettings FIXED =
      new AvailabilitySettings(false, false, 0, Long.MAX_VALUE);
}
