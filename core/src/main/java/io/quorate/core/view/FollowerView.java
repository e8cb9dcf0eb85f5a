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
 * @param problem why the follower is unusable although it responds; null if it is usable or does
 *     not respond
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
    @Nullable String problem,
    boolean progressing,
    boolean learner) {

  /** The problem of an empty follower, which may be new or may have lost its data. */
  public static final String NO_DATA =
      "has no data: it joins once other followers confirm that there is no newer leader";

  /** The {@link #problem}, unless it is only that a learner is empty, as every new node is. */
  public @Nullable String unexpectedProblem() {
    return learner && NO_DATA.equals(problem) ? null : problem;
  }
}
