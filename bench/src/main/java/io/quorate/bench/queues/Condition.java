package io.quorate.bench.queues;

import java.time.Duration;
import java.util.Locale;

/** The links and disks of a cluster, and the earliest confirmation that they allow. */
public enum Condition {
  NEAR("Near links", 2),
  DISTANT("Round trips of 200 ms", 2),
  NARROW("8 Mbit/s to each follower", 2),
  ONE_NARROW("8 Mbit/s to one follower of four", 4),
  SLOW_FSYNC("Fsyncs of 100 ms", 2);

  static final long NARROW_BYTES_PER_SECOND = 1_000_000;

  private final String title;
  private final int followers;

  Condition(String title, int followers) {
    this.title = title;
    this.followers = followers;
  }

  /** The name for {@code --only}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String title() {
    return title;
  }

  int followers() {
    return followers;
  }

  int narrowFollowers() {
    return switch (this) {
      case NARROW -> followers;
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
    return quorum.required(followers) > followers - narrowFollowers();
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
