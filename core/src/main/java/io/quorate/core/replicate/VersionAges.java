package io.quorate.core.replicate;

import java.util.ArrayDeque;

/** Which versions have reached an age, to the precision of a tick. */
final class VersionAges {

  private record Sample(long lastVersion, long oldAfterNanos) {}

  /** The versions that are not old yet. At most one sample for each tick, in version order. */
  private final ArrayDeque<Sample> recent = new ArrayDeque<>();

  private long oldThrough;

  /**
   * @param ageNanos when the versions that were assigned since the last tick become old
   */
  void tick(long lastVersion, long ageNanos, long nowNanos) {
    if (lastVersion > (recent.isEmpty() ? oldThrough : recent.getLast().lastVersion())) {
      recent.add(new Sample(lastVersion, nowNanos + ageNanos));
    }
    while (!recent.isEmpty() && nowNanos > recent.element().oldAfterNanos()) {
      oldThrough = recent.remove().lastVersion();
    }
  }

  /** All versions through this one are old. Never decreases. */
  long oldThrough() {
    return oldThrough;
  }
}
