package io.quorate.core;

import org.jspecify.annotations.Nullable;

/**
 * The one pending change of leadership that this node has begun. Clients' writes wait while the
 * slot is occupied.
 */
final class TransitionSlot {

  enum Transition {
    NONE,
    SWITCHOVER,
    MEMBERSHIP_CHANGE
  }

  private Transition pending = Transition.NONE;

  Transition pending() {
    return pending;
  }

  boolean isOccupied() {
    return pending != Transition.NONE;
  }

  void occupy(Transition transition) {
    replace(Transition.NONE, transition);
  }

  void release(Transition transition) {
    replace(transition, Transition.NONE);
  }

  private void replace(Transition expected, Transition next) {
    if (pending != expected) {
      throw new IllegalStateException(pending + " is pending, not " + expected);
    }
    pending = next;
  }

  /** Why no other transition can begin, in words; null if the slot is free. */
  @Nullable String rejection() {
    return switch (pending) {
      case NONE -> null;
      case SWITCHOVER -> "a switchover is under way";
      case MEMBERSHIP_CHANGE -> "another membership change is under way";
    };
  }
}
