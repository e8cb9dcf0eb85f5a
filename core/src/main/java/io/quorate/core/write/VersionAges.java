package io.quorate.core.write;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Which versions were assigned more than a fixed time ago, to the precision of a tick. */
final class VersionAges {

  private record Sample(long nanos, long lastVersion) {}

  private final long ageNanos;

  /** At most one for each tick of the last {@link #ageNanos}. */
  private final ArrayDeque<Sample> recent = new ArrayDeque<>();

  private long oldThrough;

  VersionAges(long ageNanos) {
    this.ageNanos = ageNanos;
  }

  void tick(long lastVersion, long nowNanos) {
    if (lastVersion > (recent.isEmpty() ? oldThrough : recent.getLast().lastVersion())) {
      recent.add(new Sample(nowNanos, lastVersion));
    }
    while (!recent.isEmpty() && nowNanos - recent.element().nanos() > ageNanos) {
      oldThrough = recent.remove().lastVersion();
    }
  }

  boolean isOld(@Nullable Write write) {
    return write != null && write.version() <= oldThrough;
  }
}
