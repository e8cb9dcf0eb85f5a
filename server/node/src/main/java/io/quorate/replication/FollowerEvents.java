package io.quorate.replication;

import io.quorate.core.data.Plural;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.Regression;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records when the followers of one leadership come, lag and go. Runs on the core's loop. */
final class FollowerEvents {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerEvents.class);

  /** Every follower catches up for a moment when it connects. */
  private static final long MIN_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventLog log;

  /** The latest event of each follower, by its index. */
  private final Map<Integer, EventKind> reported = new HashMap<>();

  /** Has only the followers that are catching up. */
  private final Map<Integer, Long> behindSinceNanos = new HashMap<>();

  /** The followers that load their data. */
  private final Set<Integer> starting = new HashSet<>();

  /** The latest regression that was reported of each follower. */
  private final Map<Integer, Regression> regressions = new HashMap<>();

  FollowerEvents(EventLog log) {
    this.log = log;
  }

  /**
   * Compares a follower with its latest event.
   *
   * @param failure why the follower is unavailable, worded to follow its name; null if it is
   *     available, or may still be connecting
   */
  void observe(
      int follower, String name, FollowerView view, @Nullable String failure, long nowNanos) {
    if (view.connected() && view.state() != FollowerState.STREAMING) {
      long sinceNanos = behindSinceNanos.computeIfAbsent(follower, first -> nowNanos);
      // A learner is expected to be behind.
      if (nowNanos - sinceNanos >= MIN_LAG_NANOS && !view.learner()) {
        report(
            follower,
            name,
            EventKind.FOLLOWER_LAGGING,
            "lags by " + Plural.of(view.lag(), "version"));
      }
      return;
    }
    behindSinceNanos.remove(follower);
    if (view.connected()) {
      report(follower, name, EventKind.FOLLOWER_UP, "is connected and has caught up");
    } else if (failure != null) {
      report(follower, name, EventKind.FOLLOWER_DOWN, failure);
    }
  }

  /** Makes {@link #observe} report an absent follower again once it begins or ceases to load. */
  void observeStarting(int follower, boolean isStarting) {
    boolean changed = isStarting ? starting.add(follower) : starting.remove(follower);
    if (changed) {
      reported.remove(follower, EventKind.FOLLOWER_DOWN);
    }
  }

  /** Warns of a follower that has lost acknowledged writes, once for each finding. */
  void observeRegression(int follower, String name, @Nullable Regression found) {
    if (found == null || found.equals(regressions.put(follower, found))) {
      return;
    }
    String text =
        "follower "
            + name
            + " had acknowledged version "
            + found.acknowledgedVersion()
            + ", but has "
            + (found.heldVersion() == 0
                ? "no write of this epoch"
                : "only version " + found.heldVersion())
            + ", and is refilled; unless you emptied its DATA_DIR, check whether it runs on an older copy, or its disk loses writes";
    LOG.warn("{}", text);
    log.add(Event.of(EventKind.FOLLOWER_REVERTED, text).with(Detail.FOLLOWER, name));
  }

  private void report(int follower, String name, EventKind kind, String state) {
    if (reported.put(follower, kind) != kind) {
      log.add(Event.of(kind, "follower " + name + " " + state).with(Detail.FOLLOWER, name));
    }
  }
}
