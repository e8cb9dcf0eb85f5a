package io.quorate.bench.queues;

import java.time.Duration;
import java.util.Locale;

/** The links and disks of a cluster, and the earliest confirmation that they allow. */
public enum Condition {
  NEAR,
  DISTANT,
  NARROW,
  ONE_NARROW,
  SLOW_FSYNC;

  static final long NARROW_BYTES_PER_SECOND = 1_000_000;

  /** The name for {@code --only}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  int followers() {
    return this == ONE_NARROW ? 4 : 2;
  }

  int narrowFollowers() {
    return switch (this) {
      case NARROW -> followers();
      case ONE_NARROW -> 1;
      case NEAR, DISTANT, SLOW_FSYNC -> 0;
    };
  }

  Duration roundTrip() {
    return this == DISTANT ? Duration.ofMillis(200) : Duration.ZERO;
  }

  Duration fsyncDelay() {
    return this == SLOW_FSYNC ? Duration.ofMillis(100) : Duration.ZERO;
  }

  /** Whether the other followers are too few for this quorum. */
  boolean needsNarrowLink(WriteQuorum quorum) {
    return quorum.required(followers()) > followers() - narrowFollowers();
  }

  /**
   * How long a call must take if it has the cluster to itself. The leader's fsync overlaps those of
   * the followers. A burst needs two, because its first write starts one that the others miss.
   *
   * @param diskFsyncMillis an fsync of the machine's own disk
   */
  double earliestMillis(Call call, double diskFsyncMillis) {
    if (call.quorum() == WriteQuorum.ZERO) {
      return 0;
    }
    double transferMillis =
        needsNarrowLink(call.quorum())
            ? 1000.0 * call.count() * call.bytes() / NARROW_BYTES_PER_SECOND
            : 0;
    int fsyncs = call.isBurst() ? 2 : 1;
    return roundTrip().toMillis()
        + transferMillis
        + fsyncs * (fsyncDelay().toMillis() + diskFsyncMillis);
  }
}
