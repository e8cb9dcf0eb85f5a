package io.quorate.bench.queues;

import java.util.Locale;

/** The {@code w} of a write. */
enum WriteQuorum {
  // A bulk load with a smaller quorum can leave a narrow follower minutes behind. So the loads run
  // in this order, and the one that needs that follower is first.
  ALL,
  MAJORITY,
  DEFAULT,
  ZERO;

  /** The value of {@code w}, or "default". */
  String label() {
    return this == ZERO ? "0" : name().toLowerCase(Locale.ROOT);
  }

  /** How many of the followers must acknowledge the write. */
  int required(int followers) {
    return switch (this) {
      case ALL -> followers;
      case MAJORITY -> followers / 2 + 1;
      case DEFAULT -> (followers + 1) / 2;
      case ZERO -> 0;
    };
  }
}
