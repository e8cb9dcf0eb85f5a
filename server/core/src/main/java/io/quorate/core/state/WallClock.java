package io.quorate.core.state;

/**
 * The machine's wall clock, and the record of the cluster time that outlives the node's process.
 */
@FunctionalInterface
public interface WallClock {

  /** A smaller difference may come from a message's transit or from a clock being corrected. */
  long MIN_STEP_MILLIS = 500;

  /** The wall time at this moment of the monotonic clock, in milliseconds since 1970. */
  long millis(long nowNanos);

  /**
   * How long the machine has been suspended since it booted, as far as it knows. The monotonic
   * clock stops during a suspension, but the wall clock does not.
   */
  default long sleptMillis() {
    return 0;
  }

  /** This machine's estimate of the cluster time before another node has sent it. */
  default Estimate estimate(long nowNanos) {
    return new Estimate(0, false);
  }

  /**
   * Saves the current cluster time for later processes, in every role. Called at every tick.
   *
   * @param aheadMillis how far the cluster time is ahead of this clock; 0 if the difference is
   *     negligible
   * @param hasExpiringValues whether any value depends on the cluster time
   */
  default void save(long clusterMillis, long aheadMillis, boolean hasExpiringValues) {}

  /**
   * A new process's estimate of the cluster time.
   *
   * @param aheadMillis how far the cluster time is ahead of this clock
   * @param certain whether the offset was measured, so that no other node knows it better
   */
  record Estimate(long aheadMillis, boolean certain) {}
}
