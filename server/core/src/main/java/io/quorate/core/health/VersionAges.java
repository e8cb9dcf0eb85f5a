package io.quorate.core.health;

import java.util.ArrayDeque;

/** Which versions have reached an age, to the precision of a tick. */
public final class VersionAges {

  private record Sample(long lastVersion, long oldAfterNanos) {}

  /** The versions that are not old yet. At most one sample for each tick, in version order. */
  private final ArrayDeque<Sample> recent = new ArrayDeque<>();

  private long oldThrough;

  /**
   * Ages the versions.
   *
   * @param ageNanos when the versions that were assigned since the last tick become old
   */
  public void tick(long lastVersion, long ageNanos, long nowNanos) {
    if (lastVersion > (recent.isEmpty() ? oldThrough : recent.getLast().lastVersion())) {
      recent.add(new Sample(lastVersion, nowNanos + ageNanos));
    }
    while (!recent.isEmpty() && nowNanos > recent.element().oldAfterNanos()) {
      oldThrough = recent.remove().lastVersion();
    }
  }

  /** Forgets all samples, and takes exactly the versions through this one as old. */
  public void restartAt(long version) {
    recent.clear();
    oldThrough = version;
  }

  /**
   * The age of a version, up to that at which it is old; 0 if no tick has seen it.
   *
   * @param oldAgeNanos the age that every tick was given
   */
  long ageNanos(long version, long oldAgeNanos, long nowNanos) {
    if (version <= oldThrough) {
      return oldAgeNanos;
    }
    for (Sample sample : recent) {
      if (version <= sample.lastVersion()) {
        return oldAgeNanos - (sample.oldAfterNanos() - nowNanos);
      }
    }
    return 0;
  }

  /** All versions through this one are old. Only a restart decreases it. */
  public long oldThrough() {
    return oldThrough;
  }
}
