package io.quorate.core.role;

import org.jspecify.annotations.Nullable;

/**
 * The one pending change of leadership that this node has begun. Clients' writes wait while the
 * slot is occupied.
 */
public final class TransitionSlot {

  public enum Transition {
    NONE,
    SWITCHOVER,
    MEMBERSHIP_CHANGE
  }

  private Transition pending = Transition.NONE;

  public Transition pending() {
    return pending;
  }

  public boolean isOccupied() {
    return pending != Transition.NONE;
  }

  public void occupy(Transition transition) {
    replace(Transition.NONE, transition);
  }

  public void release(Transition transition) {
    replace(transition, Transition.NONE);
  }

  private void replace(Transition expected, Transition next) {
    if (pending != expected) {
      throw new IllegalStateException(pending + " is pending, not " + expected);
    }
    pending = next;
  }

  /** Why no other transition can begin; null if the slot is free. */
  public @Nullable String rejection() {
    return switch (pending) {
      case NONE -> null;
      case SWITCHOVER -> "a switchover is under way";
      case MEMBERSHIP_CHANGE -> "another membership change is under way";
    };
  }
}
