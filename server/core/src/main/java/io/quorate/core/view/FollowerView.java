package io.quorate.core.view;

import org.jspecify.annotations.Nullable;

/**
 * An immutable view of a follower's progress.
 *
 * @param connected whether the follower is catching up or streaming, and has replied within the
 *     link timeout
 * @param acknowledgedVersion the follower has acknowledged all versions through this one
 * @param lag how many of the leader's versions are above that
 * @param inFlight mutations queued or sent, and not acknowledged
 * @param lastContactNanos the monotonic time of the latest reply; null before the first
 * @param cause why the follower is unusable although it responds; null if it is usable or does not
 *     respond
 * @param progressing whether the follower is connected, and keeps up or makes progress
 * @param learner whether the follower is a learner
 */
public record FollowerView(
    FollowerState state,
    boolean connected,
    long acknowledgedVersion,
    long lag,
    long inFlight,
    @Nullable Long lastContactNanos,
    @Nullable FollowerProblem cause,
    boolean progressing,
    boolean learner) {

  /** The text of the {@link #cause}; null if there is none. */
  public @Nullable String problem() {
    return cause == null ? null : cause.text();
  }

  /** The {@link #problem}, unless it is only that a learner is empty, as every new node is. */
  public @Nullable String unexpectedProblem() {
    return learner && cause instanceof FollowerProblem.NoData ? null : problem();
  }
}
