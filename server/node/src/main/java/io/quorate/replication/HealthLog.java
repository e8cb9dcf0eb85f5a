package io.quorate.replication;

import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.HealthProblem.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and records when a kind of problem begins and ends. Runs on the core's loop. */
final class HealthLog {

  private static final Logger LOG = LoggerFactory.getLogger(HealthLog.class);

  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** For a node without writes or problems, which should use next to no CPU time. */
  private static final long IDLE_POLL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long a problem that is often brief must last to be logged. */
  private static final long BRIEF_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** When each current problem was first seen. */
  private final Map<Kind, Long> sinceNanos = new EnumMap<>(Kind.class);

  private final Set<Kind> logged = EnumSet.noneOf(Kind.class);
  private final EventLog events;
  private long polledNanos = System.nanoTime();

  HealthLog(EventLog events) {
    this.events = events;
  }

  boolean isDue(long nowNanos, boolean idle) {
    return nowNanos - polledNanos >= (idle && sinceNanos.isEmpty() ? IDLE_POLL_NANOS : POLL_NANOS);
  }

  void update(List<HealthProblem> problems, long nowNanos) {
    polledNanos = nowNanos;
    if (problems.isEmpty() && sinceNanos.isEmpty()) {
      return;
    }
    for (Kind kind : Kind.values()) {
      List<HealthProblem> found = problems.stream().filter(each -> each.kind() == kind).toList();
      if (found.isEmpty()) {
        sinceNanos.remove(kind);
        if (logged.remove(kind)) {
          LOG.info("{}: resolved", kind.label());
          record(EventKind.PROBLEM_RESOLVED, kind, "resolved");
        }
      } else {
        long lastedNanos = nowNanos - sinceNanos.computeIfAbsent(kind, first -> nowNanos);
        if ((!kind.isOftenBrief() || lastedNanos >= BRIEF_NANOS) && logged.add(kind)) {
          String text = describe(found);
          LOG.warn("{}: {}", kind.label(), text);
          record(EventKind.PROBLEM, kind, text);
        }
      }
    }
  }

  /** Names each remedy once, after the details to which it applies. */
  private static String describe(List<HealthProblem> problems) {
    List<String> parts = new ArrayList<>();
    for (String remedy : problems.stream().map(HealthProblem::remedy).distinct().toList()) {
      problems.stream()
          .filter(problem -> problem.remedy().equals(remedy))
          .forEach(problem -> parts.add(problem.detail()));
      parts.add(remedy);
    }
    return String.join("; ", parts);
  }

  private void record(EventKind change, Kind problem, String text) {
    events.add(
        Event.of(change, problem.label() + ": " + text).with(Detail.PROBLEM, problem.label()));
  }
}
