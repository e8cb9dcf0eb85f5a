package io.quorate.http.exchange;

/** What a follower does with the requests of a {@link Route}. */
public enum AtFollower {
  /** Responds from its own state. Such a route must not return stored values, except as a watch. */
  SERVED,
  /** As {@link #SERVED}, but {@code leader=true} makes it {@link #ALWAYS_FORWARDED}. */
  SERVED_UNLESS_LEADER,
  /** Forwards the request, or redirects it if {@code FOLLOWER_WRITES} says so. */
  FORWARDED,
  /** Forwards the request whatever {@code FOLLOWER_WRITES} says. */
  ALWAYS_FORWARDED,
  /**
   * As {@link #FORWARDED}, unless {@code consistency} or {@code min_version} requests local data.
   */
  FORWARDED_UNLESS_LOCAL,
  /**
   * As {@link #ALWAYS_FORWARDED}, unless the request has {@code leader=false}. Without that
   * parameter, a node that has no working leader also responds itself, and marks the response: its
   * data may be the last copy.
   */
  FORWARDED_UNLESS_LEADERLESS
}
