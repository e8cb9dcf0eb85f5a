package io.quorate.core.role;

import org.jspecify.annotations.Nullable;

/**
 * The one pending change of leadership that this node has begun. Clients' writes wait while the
 * slot is occupied.
 */
public final class ClusterChangeSlot {

  public enum Kind {
    NONE,
    /** A switchover whose target is not ready yet. Writes go on. */
    SWITCHOVER_CATCH_UP,
    SWITCHOVER,
    MEMBERSHIP_CHANGE
  }

  private Kind pending = Kind.NONE;

  public Kind pending() {
    return pending;
  }

  /** Whether a change is pending, so that no other can begin. */
  public boolean isTaken() {
    return pending != Kind.NONE;
  }

  /** Whether the pending change holds writes. */
  public boolean isOccupied() {
    return isTaken() && pending != Kind.SWITCHOVER_CATCH_UP;
  }

  public void occupy(Kind change) {
    replace(Kind.NONE, change);
  }

  public void release(Kind change) {
    replace(change, Kind.NONE);
  }

  public void replace(Kind expected, Kind next) {
    if (pending != expected) {
      throw new IllegalStateException(pending + " is pending, not " + expected);
    }
    pending = next;
  }

  /** Why no other change can begin; null if the slot is free. */
  public @Nullable String rejection() {
    return switch (pending) {
      case NONE -> null;
      case SWITCHOVER_CATCH_UP, SWITCHOVER -> "a switchover is under way";
      case MEMBERSHIP_CHANGE -> "another membership change is under way";
    };
  }
}
