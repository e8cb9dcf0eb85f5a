package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.queue.Line.Trigger;
import io.quorate.core.queue.QueuedWrite.Requirement;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earliest write whose requirements hold, without scanning the others. Each {@link Line}
 * is in one of three places:
 *
 * <ul>
 *   <li><b>Parked</b> on the trigger of one requirement that fails. When a lock is released, only
 *       the first line that waits for its absence is woken.
 *   <li><b>A candidate</b>, which {@link #next} has yet to look at.
 *   <li><b>Stalled</b>: its requirements hold, but its first write cannot be proposed now. It
 *       claims its keys, which stalls the later lines that share one.
 * </ul>
 */
final class WaitLines {

  private final Store store;

  /** In order of creation. */
  private final Map<List<Requirement>, Line> lines = new LinkedHashMap<>();

  /** For each key, how many requirements of all lines name it. */
  private final Map<Key, Integer> uses = new HashMap<>();

  /** Invariant: no set is empty. */
  private final Map<Trigger, TreeSet<Line>> parked = new HashMap<>();

  /**
   * Invariant: a trigger that holds and has parked lines is in this set, or has woken a line that
   * is still a candidate.
   */
  private final Set<Trigger> toCheck = new LinkedHashSet<>();

  private final TreeSet<Line> candidates = new TreeSet<>(Line.ORDER);
  private final Set<Line> stalled = new LinkedHashSet<>();

  /** For each key of a stalled line, the earliest such line. */
  private final Map<Key, Line> claims = new HashMap<>();

  WaitLines(Store store) {
    this.store = store;
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  boolean involves(Key key) {
    return !uses.isEmpty() && uses.containsKey(key);
  }

  /** All writes, in a new list, in the order of their turns. */
  List<QueuedWrite> writes() {
    return lines.values().stream()
        .flatMap(line -> line.writes.stream())
        .sorted(QueuedWrite.ORDER)
        .toList();
  }

  void add(QueuedWrite write) {
    Line line = lines.computeIfAbsent(write.requirements(), Line::new);
    write.line = line;
    if (line.writes.isEmpty()) {
      line.requirements.forEach(required -> uses.merge(required.key(), 1, Integer::sum));
    } else if (QueuedWrite.ORDER.compare(line.first(), write) < 0) {
      line.writes.add(write);
      return;
    } else {
      detach(line);
    }
    line.writes.add(write);
    candidates.add(line);
  }

  void remove(QueuedWrite write) {
    Line line = Objects.requireNonNull(write.line);
    write.line = null;
    if (!line.first().equals(write)) {
      line.writes.remove(write);
      return;
    }
    detach(line);
    line.writes.remove(write);
    if (!line.writes.isEmpty()) {
      candidates.add(line);
      return;
    }
    lines.remove(line.requirements);
    for (Requirement required : line.requirements) {
      uses.computeIfPresent(required.key(), (key, count) -> count == 1 ? null : count - 1);
    }
  }

  /** Takes the line from its place, which must happen before its first write changes. */
  private void detach(Line line) {
    Trigger trigger = line.parkedOn;
    if (trigger != null) {
      line.parkedOn = null;
      TreeSet<Line> same = Objects.requireNonNull(parked.get(trigger));
      same.remove(line);
      if (same.isEmpty()) {
        parked.remove(trigger);
      }
    } else if (stalled.remove(line)) {
      releaseClaims(line);
    } else {
      candidates.remove(line);
      if (line.wokenBy != null) {
        toCheck.add(line.wokenBy);
        line.wokenBy = null;
      }
    }
  }

  private void releaseClaims(Line line) {
    boolean contested = false;
    for (Requirement required : line.requirements) {
      contested |= claims.remove(required.key(), line) && uses.getOrDefault(required.key(), 0) > 1;
    }
    if (contested) {
      retryStalled();
    }
  }

  /** A write of this key, which some line {@link #involves}, was appended. */
  void onChanged(Key key) {
    if (claims.containsKey(key)) {
      retryStalled();
    }
    TreeSet<Line> anyChange = parked.get(new Trigger(key, Trigger.Kind.CHANGED));
    if (anyChange != null) {
      List.copyOf(anyChange).forEach(this::makeCandidate);
    }
    toCheck.add(new Trigger(key, Trigger.Kind.ABSENT));
    toCheck.add(new Trigger(key, Trigger.Kind.PRESENT));
  }

  private void makeCandidate(Line line) {
    detach(line);
    candidates.add(line);
  }

  /** Looks at the stalled lines again. */
  void retryStalled() {
    candidates.addAll(stalled);
    stalled.clear();
    claims.clear();
  }

  /** Looks at all lines again, because any key may have changed. */
  void retryAll() {
    retryStalled();
    lines.values().forEach(this::makeCandidate);
  }

  /**
   * The earliest write whose requirements hold, and that is behind no claim; null if there is none.
   * The caller removes it or {@linkplain #stall stalls} it.
   */
  @Nullable QueuedWrite next() {
    for (wakeLines(); !candidates.isEmpty(); wakeLines()) {
      Line line = candidates.first();
      Trigger unmet = line.unmet(store);
      if (unmet != null) {
        detach(line);
        line.parkedOn = unmet;
        parked.computeIfAbsent(unmet, first -> new TreeSet<>(Line.ORDER)).add(line);
      } else if (claimedKey(line.first()) != null) {
        stall(line.first());
      } else {
        return line.first();
      }
    }
    return null;
  }

  /** Wakes the first line of each trigger that holds. */
  private void wakeLines() {
    while (!toCheck.isEmpty()) {
      Trigger trigger = toCheck.iterator().next();
      toCheck.remove(trigger);
      TreeSet<Line> same = parked.get(trigger);
      if (same != null && holds(trigger)) {
        Line line = same.first();
        makeCandidate(line);
        line.wokenBy = trigger;
      }
    }
  }

  private boolean holds(Trigger trigger) {
    Entry entry = store.newest(trigger.key());
    return (entry == null || entry.isTombstone()) == (trigger.kind() == Trigger.Kind.ABSENT);
  }

  /** Keeps the turn of the write that {@link #next} has returned. */
  void stall(QueuedWrite write) {
    Line line = Objects.requireNonNull(write.line);
    detach(line);
    stalled.add(line);
    for (Requirement required : line.requirements) {
      claims.merge(required.key(), line, BinaryOperator.minBy(Line.ORDER));
    }
  }

  /** A key of this write in line that an earlier write claims; null if there is none. */
  @Nullable Key claimedKey(QueuedWrite write) {
    for (Requirement required : Objects.requireNonNull(write.line).requirements) {
      QueuedWrite claimant = claimant(required.key());
      if (claimant != null && QueuedWrite.ORDER.compare(claimant, write) < 0) {
        return required.key();
      }
    }
    return null;
  }

  boolean anyClaims() {
    return !claims.isEmpty();
  }

  /** The stalled write whose turn it is at this key; null if there is none. */
  @Nullable QueuedWrite claimant(Key key) {
    Line line = claims.get(key);
    return line == null ? null : line.first();
  }
}
