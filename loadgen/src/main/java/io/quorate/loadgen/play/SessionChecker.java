package io.quorate.loadgen.play;

import io.quorate.loadgen.history.HistoryChecker;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the clients' history, round by round. Owned by the thread that calls {@link #poll}. */
final class SessionChecker {

  private static final long ROUND_NANOS = Duration.ofSeconds(15).toNanos();

  private static final int MAX_SHOWN_PER_KIND = 2;

  /** A class of anomaly: forbidden, or permitted but undesirable. */
  enum Kind {
    /** A promise was broken. */
    BROKEN,
    /** A forced promotion lost a write, which is permitted. */
    FORCED,
    /** A write with w=0 was lost. */
    LOST,
    /** A local read was stale. */
    STALE
  }

  /** An anomaly and the operations that demonstrate it. */
  record Finding(Kind kind, Violation violation) {}

  /**
   * What has been found.
   *
   * @param operations how many operations were checked
   * @param confirmed how many of them confirmed a write
   * @param found how many findings there are of each kind
   * @param shown the latest of each kind
   */
  record Verdict(long operations, long confirmed, Map<Kind, Long> found, List<Finding> shown) {

    static final Verdict NOTHING = new Verdict(0, 0, Map.of(), List.of());

    Verdict {
      found = Map.copyOf(found);
      shown = List.copyOf(shown);
    }

    long count(Kind kind) {
      return found.getOrDefault(kind, 0L);
    }

    Verdict with(Verdict later) {
      Map<Kind, Long> all = new EnumMap<>(Kind.class);
      List<Finding> latest = new ArrayList<>();
      for (Kind kind : Kind.values()) {
        all.put(kind, count(kind) + later.count(kind));
        Stream.concat(later.shown.stream(), shown.stream())
            .filter(finding -> finding.kind() == kind)
            .limit(MAX_SHOWN_PER_KIND)
            .forEach(latest::add);
      }
      return new Verdict(operations + later.operations, confirmed + later.confirmed, all, latest);
    }
  }

  /**
   * Rounds whose keys could not be read again yet; beyond this many, the oldest is closed anyway.
   */
  private static final int MAX_CLOSING_ROUNDS = 20;

  /** A forced promotion is detected with a short delay. */
  private static final long DETECTION_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

  private final Deque<Round> closing = new ArrayDeque<>();
  private final Map<Round, Verdict> checked = new HashMap<>();
  private final Supplier<List<Long>> forced;
  private Verdict ended = Verdict.NOTHING;
  private long roundSinceNanos = System.nanoTime();
  private volatile Round round;
  private volatile Verdict verdict = Verdict.NOTHING;

  /**
   * @param forced when each forced promotion was detected
   */
  SessionChecker(int firstRound, Supplier<List<Long>> forced) {
    this.round = new Round(firstRound);
    this.forced = forced;
  }

  /** The current round, for clients. Thread-safe. */
  Round round() {
    return round;
  }

  /** What has been found so far. Thread-safe. */
  Verdict verdict() {
    return verdict;
  }

  /** Checks new operations. Closes a round once all of its keys have been read again. */
  void poll(PlayClients clients) {
    if (System.nanoTime() - roundSinceNanos > ROUND_NANOS) {
      closing.add(round);
      round = new Round(round.number + 1);
      roundSinceNanos = System.nanoTime();
    }
    Round oldest = closing.peek();
    if (oldest != null && (isOver(oldest, clients) || closing.size() > MAX_CLOSING_ROUNDS)) {
      ended = ended.with(verdictOf(oldest));
      checked.remove(oldest);
      closing.remove();
    }
    Verdict all = ended;
    for (Round open : closing) {
      all = all.with(verdictOf(open));
    }
    verdict = all.with(verdictOf(round));
  }

  private static boolean isOver(Round round, PlayClients clients) {
    return round.isIdle() && clients.readAll(round);
  }

  /** Checks a round again only if it has grown. */
  private Verdict verdictOf(Round one) {
    Verdict known = checked.get(one);
    if (known == null || known.operations() != one.size()) {
      known = check(one, forced.get());
      checked.put(one, known);
    }
    return known;
  }

  static Verdict check(Round round, List<Long> forced) {
    List<Finding> findings = new ArrayList<>();
    Map<String, Violation> broken = byLast(HistoryChecker.violations(round.guaranteedHistory()));
    for (Violation one : broken.values()) {
      boolean excused = forced.stream().anyMatch(nanos -> isAround(one, nanos));
      findings.add(new Finding(excused ? Kind.FORCED : Kind.BROKEN, one));
    }
    byLast(HistoryChecker.violations(round.fullHistory()))
        .forEach(
            (last, one) -> {
              Kind kind = classifyUnguaranteed(one);
              if (kind != null && !broken.containsKey(last)) {
                findings.add(new Finding(kind, one));
              }
            });
    keepOnePerLostWrite(findings);
    Collections.reverse(findings);
    long confirmed =
        round.guaranteedHistory().stream()
            .filter(one -> one.kind() == Operation.Kind.PUT && one.outcome() == Outcome.OK)
            .count();
    Map<Kind, Long> found =
        findings.stream().collect(Collectors.groupingBy(Finding::kind, Collectors.counting()));
    return Verdict.NOTHING.with(new Verdict(round.size(), confirmed, found, findings));
  }

  /**
   * Several reads may miss the same write. A violation begins with the write, or with a read of it.
   */
  private static void keepOnePerLostWrite(List<Finding> findings) {
    Set<String> writes = new HashSet<>();
    findings.removeIf(
        finding -> {
          Operation first = finding.violation().operations().get(0);
          boolean isLoss = finding.kind() == Kind.LOST || finding.kind() == Kind.FORCED;
          return isLoss && !writes.add(first.key() + " " + first.value());
        });
  }

  private static boolean isAround(Violation violation, long nanos) {
    return violation.operations().get(0).invokedNanos() < nanos
        && last(violation).completedNanos() > nanos - DETECTION_DELAY_NANOS;
  }

  /**
   * Classifies an anomaly that breaks no guarantee. Returns null if a local read saw a write before
   * it was confirmed: later reads may legitimately return the older value.
   */
  private static @Nullable Kind classifyUnguaranteed(Violation violation) {
    if (isLocal(last(violation))) {
      return Kind.STALE;
    }
    return violation.operations().stream().anyMatch(SessionChecker::isLocal) ? null : Kind.LOST;
  }

  /** Keeps one violation per offending operation. */
  private static Map<String, Violation> byLast(List<Violation> violations) {
    return violations.stream()
        .collect(
            Collectors.toMap(
                violation -> name(last(violation)),
                violation -> violation,
                (first, second) -> first,
                LinkedHashMap::new));
  }

  private static String name(Operation operation) {
    return operation.invokedNanos() + " " + operation.node() + " " + operation.key();
  }

  private static Operation last(Violation violation) {
    return violation.operations().get(violation.operations().size() - 1);
  }

  private static boolean isLocal(Operation operation) {
    return operation.node().endsWith(", locally");
  }
}
