package io.quorate.events;

import java.util.Locale;

/** The kinds of events. Each has a row in docs/reference/events.md. */
public enum EventKind {
  STARTED,
  PAUSED,
  ELECTION_STARTED,
  ELECTION_BLOCKED,
  ELECTION_FAILED,
  ELECTION_WON,
  VOTE,
  STEPPED_DOWN,
  SWITCHOVER,
  FOLLOWING,
  LEADER_LOST,
  OUTAGE,
  UNOBSERVED,
  FOLLOWER_UP,
  FOLLOWER_LAGGING,
  FOLLOWER_DOWN,
  FOLLOWER_REVERTED,
  SETTING_CHANGED,
  MEMBER_CHANGED,
  PROBLEM,
  PROBLEM_RESOLVED,
  ADMIN_STARTED,
  ADMIN_ENDED,
  PREFIX_DELETED,
  WRITE;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isWarning() {
    return switch (this) {
      case PAUSED,
          ELECTION_BLOCKED,
          ELECTION_FAILED,
          LEADER_LOST,
          OUTAGE,
          FOLLOWER_LAGGING,
          FOLLOWER_DOWN,
          FOLLOWER_REVERTED,
          PROBLEM ->
          true;
      default -> false;
    };
  }
}
