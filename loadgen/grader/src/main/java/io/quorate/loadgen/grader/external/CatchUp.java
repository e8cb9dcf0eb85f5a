package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.command.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether a restarted follower gets the writes that it has missed. The time that it has for that
 * passes while the other followers are stopped.
 */
final class CatchUp {
  /** Only the first keys count, because a sound store may take long to replay hundreds. */
  private static final int KEYS = 8;

  /** Longer than a request to a stopped node usually hangs in a name lookup or a connect. */
  private static final Duration MIN_LONG_OUTAGE = Duration.ofSeconds(10);

  private final RunningStore store;
  private final Outage outage;
  private final List<String> before;
  private final List<String> during;
  private final Deadline deadline;

  /**
   * Begins when the follower has been started.
   *
   * @param before keys from before the stop, which no late request can bring back
   * @param during the keys of confirmed writes during the stop, oldest first
   */
  CatchUp(RunningStore store, Outage outage, List<String> before, List<String> during) {
    this.store = store;
    this.outage = outage;
    this.before = before;
    this.during = during.subList(0, Math.min(KEYS, during.size()));
    deadline = Deadline.after(store.file.settle);
  }

  /** After a shorter outage, a request that was hanging arrives late, and looks like a repair. */
  static Duration longOutage(TargetFile file) {
    return Collections.max(List.of(MIN_LONG_OUTAGE, file.patience()));
  }

  boolean followsLongOutage() {
    return outage.nanos() >= longOutage(store.file).toNanos();
  }

  Audit.Verdict judge() throws TargetException {
    StoreNode follower = outage.follower();
    if (follower == null) {
      return Audit.Verdict.open(
          "followers_unreachable", "This machine cannot reach the stopped follower.");
    }
    Map<String, String> missed = new HashMap<>(store.leader().read(during).orElse(Map.of()));
    if (missed.isEmpty()) {
      return Audit.Verdict.open(
          "too_few_writes", "No write was confirmed while the follower was stopped.");
    }
    missed.putAll(store.leader().read(before).orElse(Map.of()));
    List<String> keys = List.copyOf(missed.keySet());
    boolean last;
    long lacking;
    do {
      last = deadline.hasPassed();
      store.client.pause(StoreClient.POLL);
      Map<String, String> found = follower.read(keys).orElse(Map.of());
      lacking = keys.stream().filter(key -> !found.containsKey(key)).count();
    } while (lacking > 0 && !last);
    store.client.pause(Duration.ZERO);
    String writes = Numbers.count(keys.size(), "write") + " from before and during its stop";
    return lacking == 0
        ? new Audit.Verdict(
            Audit.Outcome.PASS,
            "caught_up",
            follower.name() + " has the " + writes + ".",
            List.of())
        : new Audit.Verdict(
            Audit.Outcome.FAIL,
            "stays_behind",
            "After "
                + Durations.format(store.file.settle)
                + ", "
                + follower.name()
                + " still lacks "
                + lacking
                + " of the "
                + writes
                + ".",
            List.of());
  }
}
