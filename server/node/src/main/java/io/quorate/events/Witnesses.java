package io.quorate.events;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;

/** When the nodes could have noticed that their cluster had no leader. */
final class Witnesses {

  /**
   * A node that resumes from a pause needs a moment to hear from a leader that was always there.
   */
  private static final long RECONNECT_MILLIS = 2_000;

  /** A span of time. */
  record Period(long fromMillis, long toMillis) {}

  /** Ordered by their start. Those of one node do not overlap. */
  private final List<RoleSpan> awake;

  /**
   * @param roles of each node, in the order of time
   */
  Witnesses(List<List<RoleSpan>> roles) {
    this.awake =
        roles.stream()
            // A node that has never had a leader may not have been a member.
            .flatMap(spans -> spans.stream().dropWhile(span -> span.leader().isEmpty()))
            .filter(span -> span.role() != ObservedRole.PAUSED)
            .filter(span -> span.role() != ObservedRole.REMOVED)
            .sorted(Comparator.comparingLong(RoleSpan::fromMillis))
            .toList();
  }

  long countAt(long millis) {
    return awake.stream()
        .filter(span -> span.fromMillis() <= millis && millis < span.toMillis())
        .count();
  }

  /** The parts of a period that have a witness, without brief ones beside a part that has none. */
  List<Period> within(long fromMillis, long toMillis) {
    ArrayDeque<Period> parts = new ArrayDeque<>();
    for (RoleSpan span : awake) {
      long from = Math.max(span.fromMillis(), fromMillis);
      long to = Math.min(span.toMillis(), toMillis);
      if (from >= to) {
        continue;
      }
      if (!parts.isEmpty() && from <= parts.getLast().toMillis()) {
        Period last = parts.removeLast();
        parts.add(new Period(last.fromMillis(), Math.max(last.toMillis(), to)));
      } else {
        parts.add(new Period(from, to));
      }
    }
    long minMillis = Math.min(RECONNECT_MILLIS, toMillis - fromMillis);
    return parts.stream().filter(part -> part.toMillis() - part.fromMillis() >= minMillis).toList();
  }
}
