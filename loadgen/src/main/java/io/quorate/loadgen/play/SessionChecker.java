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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks all that clients saw, round by round. Owned by one thread, which calls {@link #look}. */
final class SessionChecker {

  private static final long ROUND_NANOS = Duration.ofSeconds(15).toNanos();

  /** Of each kind. */
  private static final int MOST_SHOWN = 2;

  /** What an answer shows that must not happen, or that nobody wants. */
  enum Kind {
    /** A promise was broken. */
    BROKEN,
    /** A forced promotion has lost something, as it may. */
    FORCED,
    /** A write has vanished that waited for nobody. */
    LOST,
    /** A local read was not the newest. */
    STALE
  }

  /** Answers that show it together. */
  record Finding(Kind kind, Violation violation) {}

  /**
   * What has been found.
   *
   * @param operations how many answers were checked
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
            .limit(MOST_SHOWN)
            .forEach(latest::add);
      }
      return new Verdict(operations + later.operations, confirmed + later.confirmed, all, latest);
    }
  }

  /** Rounds whose keys could not be read again yet; the oldest is given up beyond this many. */
  private static final int MOST_ENDING = 20;

  /** A forced promotion is noticed a little later. */
  private static final long NOTICED_NANOS = Duration.ofSeconds(3).toNanos();

  private final Deque<Round> ending = new ArrayDeque<>();
  private final Map<Round, Verdict> checked = new HashMap<>();
  private final Supplier<List<Long>> forced;
  private Verdict ended = Verdict.NOTHING;
  private long roundSinceNanos = System.nanoTime();
  private volatile Round round = new Round(1);
  private volatile Verdict verdict = Verdict.NOTHING;

  /**
   * @param forced when it was noticed that a leadership began without enough votes
   */
  SessionChecker(Supplier<List<Long>> forced) {
    this.forced = forced;
  }

  /** The present round, for clients. Any thread. */
  Round round() {
    return round;
  }

  /** What has been found so far. Any thread. */
  Verdict verdict() {
    return verdict;
  }

  /** Checks the news. Ends a round once all of its keys could be read again. */
  void look(PlayClients clients) {
    if (System.nanoTime() - roundSinceNanos > ROUND_NANOS) {
      ending.add(round);
      round = new Round(round.number + 1);
      roundSinceNanos = System.nanoTime();
    }
    Round oldest = ending.peek();
    if (oldest != null && (isOver(oldest, clients) || ending.size() > MOST_ENDING)) {
      ended = ended.with(verdictOf(oldest));
      checked.remove(oldest);
      ending.remove();
    }
    Verdict all = ended;
    for (Round open : ending) {
      all = all.with(verdictOf(open));
    }
    verdict = all.with(verdictOf(round));
  }

  private static boolean isOver(Round round, PlayClients clients) {
    return round.isQuiet() && clients.readAll(round);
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
    Map<String, Violation> broken = byLast(HistoryChecker.violations(round.promised()));
    for (Violation one : broken.values()) {
      boolean excused = forced.stream().anyMatch(nanos -> isAround(one, nanos));
      findings.add(new Finding(excused ? Kind.FORCED : Kind.BROKEN, one));
    }
    byLast(HistoryChecker.violations(round.hoped()))
        .forEach(
            (last, one) -> {
              Kind kind = hopeless(one);
              if (kind != null && !broken.containsKey(last)) {
                findings.add(new Finding(kind, one));
              }
            });
    Collections.reverse(findings);
    long confirmed =
        round.promised().stream()
            .filter(one -> one.kind() == Operation.Kind.PUT && one.outcome() == Outcome.OK)
            .count();
    Map<Kind, Long> found =
        findings.stream().collect(Collectors.groupingBy(Finding::kind, Collectors.counting()));
    return Verdict.NOTHING.with(new Verdict(round.size(), confirmed, found, findings));
  }

  private static boolean isAround(Violation violation, long nanos) {
    return violation.operations().get(0).invokedNanos() < nanos
        && last(violation).completedNanos() > nanos - NOTICED_NANOS;
  }

  /**
   * What nobody promised. Null if a local read saw a write before it was confirmed: what came later
   * is no older than it had to be.
   */
  private static @Nullable Kind hopeless(Violation violation) {
    if (isLocal(last(violation))) {
      return Kind.STALE;
    }
    return violation.operations().stream().anyMatch(SessionChecker::isLocal) ? null : Kind.LOST;
  }

  /** Each operation that breaks something, once. */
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
