package io.quorate.core.queue;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.WaitingConditions;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earliest write whose requirements hold, without scanning the others. Each {@link Line}
 * is in one of four places:
 *
 * <ul>
 *   <li><b>Parked</b> on the trigger of one requirement that fails. When a lock is released, only
 *       the first line that waits for its absence is woken.
 *   <li><b>Behind the first line of its group</b>, which has the same {@link Line#blockers}. Only
 *       the first moves from one blocker to another. Otherwise all lines that need two locks would
 *       move whenever one of the locks is released while the other is held.
 *   <li><b>A candidate</b>, which {@link #next} has yet to look at.
 *   <li><b>Stalled</b>: its requirements hold, but its first write cannot be proposed now. It
 *       claims its keys, which stalls the later lines that share one.
 * </ul>
 */
final class WaitLines implements WaitingConditions {

  private final Store store;

  /** A tree, because clients can choose conditions whose hash codes collide. */
  private final Map<List<Requirement>, Line> lines =
      new TreeMap<>(new ListOrder<>(Requirement.ORDER));

  /** For each key, how many requirements of all lines name it. */
  private final Map<Key, Integer> uses = new HashMap<>();

  /** For each key, how many writes have it among their {@link QueuedWrite#linkedKeys}. */
  private final Map<Key, Integer> linked = new HashMap<>();

  private final LineIndex<Trigger> parked = new LineIndex<>(Trigger.ORDER);

  /** Invariant: the first line of a group is a candidate, or is parked on one of its blockers. */
  private final LineIndex<List<Trigger>> groups = new LineIndex<>(new ListOrder<>(Trigger.ORDER));

  /**
   * Invariant: if a trigger holds and has parked lines, its key is in this set, or has woken an
   * earlier line that is still a candidate. Otherwise a waiter would sleep while its lock is free,
   * and later writes would pass it.
   */
  private final Set<Key> toCheck = new LinkedHashSet<>();

  private final TreeSet<Line> candidates = new TreeSet<>(Line.ORDER);
  private final Set<Line> stalled = new LinkedHashSet<>();

  /** For each key of a stalled line, the earliest such line. */
  private final Map<Key, Line> claims = new HashMap<>();

  WaitLines(Store store) {
    this.store = store;
  }

  @Override
  public boolean isEmpty() {
    return lines.isEmpty();
  }

  @Override
  public boolean isLinked(Key key) {
    return !linked.isEmpty() && linked.containsKey(key);
  }

  boolean involves(Key key) {
    return !uses.isEmpty() && uses.containsKey(key);
  }

  @Override
  public boolean mayBeMetBy(Key key, byte @Nullable [] value, Revision revision) {
    if (!involves(key)) {
      return false;
    }
    return Trigger.statesOf(key, value).stream().anyMatch(state -> parked.first(state) != null)
        || parked.first(Trigger.of(Trigger.Kind.CHANGED, key)) != null
        || parked.firstBetween(Trigger.reached(key, Revision.NONE), Trigger.reached(key, revision))
            != null;
  }

  /** All writes, in a new list, in the order of their turns. */
  List<QueuedWrite> writes() {
    return lines.values().stream()
        .flatMap(line -> line.writes.stream())
        .sorted(QueuedWrite.ORDER)
        .toList();
  }

  /** The writes that wait for a condition on this key, in the order of their turns. */
  List<QueuedWrite> waitingFor(Key key) {
    if (!involves(key)) {
      return List.of();
    }
    return lines.values().stream()
        .filter(line -> line.hasConditionOn(key))
        .flatMap(line -> line.writes.stream())
        .sorted(QueuedWrite.ORDER)
        .toList();
  }

  void add(QueuedWrite write) {
    Line line = lines.computeIfAbsent(write.requirements(), Line::new);
    write.line = line;
    write.linkedKeys().forEach(key -> linked.merge(key, 1, Integer::sum));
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
    write.linkedKeys().forEach(key -> decrement(linked, key));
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
      decrement(uses, required.key());
    }
    Invariants.check(
        !lines.isEmpty()
            || (uses.isEmpty()
                && linked.isEmpty()
                && parked.isEmpty()
                && groups.isEmpty()
                && candidates.isEmpty()
                && stalled.isEmpty()
                && claims.isEmpty()),
        "no index outlasts the last line");
  }

  private static void decrement(Map<Key, Integer> counts, Key key) {
    counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Takes the line from its place and its group, which must happen before its first write changes.
   */
  private void detach(Line line) {
    leavePlace(line);
    List<Trigger> blockers = line.blockers;
    if (blockers.isEmpty()) {
      return;
    }
    line.blockers = List.of();
    groups.remove(blockers, line);
    Line successor = groups.first(blockers);
    if (successor != null && Line.ORDER.compare(line, successor) < 0) {
      Invariants.check(successor.parkedOn == null, "only the first line of a group is parked");
      candidates.add(successor);
    }
  }

  private void leavePlace(Line line) {
    Trigger trigger = line.parkedOn;
    if (trigger != null) {
      line.parkedOn = null;
      parked.remove(trigger, line);
    } else if (stalled.remove(line)) {
      releaseClaims(line);
    } else if (candidates.remove(line) && line.wokenBy != null) {
      toCheck.add(line.wokenBy);
      line.wokenBy = null;
    }
    Invariants.check(line.wokenBy == null, "only a candidate has been woken");
  }

  /** A line that was stalled behind this one has no trigger, so nothing else would wake it. */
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
    Trigger changed = Trigger.of(Trigger.Kind.CHANGED, key);
    wakeAll(changed, changed);
    toCheck.add(key);
  }

  /** Looks at the stalled lines again. */
  void retryStalled() {
    candidates.addAll(stalled);
    stalled.clear();
    claims.clear();
  }

  /**
   * Looks at all lines again. Under another leader any key may have changed, and may even have an
   * older revision, so a line could stay parked although its requirements hold.
   */
  void retryAll() {
    retryStalled();
    for (Line line : lines.values()) {
      detach(line);
      candidates.add(line);
    }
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
        park(line, unmet);
      } else if (claimedKey(line.first()) != null) {
        stall(line.first());
      } else {
        return line.first();
      }
    }
    return null;
  }

  /** Parks a candidate on a trigger that does not hold, or puts it behind an earlier line. */
  private void park(Line line, Trigger unmet) {
    List<Trigger> blockers = unmet.isState() ? blockersWith(line, unmet) : List.of();
    detach(line);
    if (!blockers.isEmpty()) {
      Line first = groups.first(blockers);
      line.blockers = blockers;
      groups.add(blockers, line);
      if (first != null && Line.ORDER.compare(first, line) < 0) {
        return;
      }
      if (first != null) {
        leavePlace(first);
      }
    }
    line.parkedOn = unmet;
    parked.add(unmet, line);
  }

  /** Omits former blockers on keys that no other line names, which would keep the line alone. */
  private List<Trigger> blockersWith(Line line, Trigger unmet) {
    Set<Trigger> blockers = new TreeSet<>(Trigger.ORDER);
    blockers.add(unmet);
    for (Trigger former : line.blockers) {
      if (uses.getOrDefault(former.key(), 0) > 1) {
        blockers.add(former);
      }
    }
    return List.copyOf(blockers);
  }

  /**
   * Wakes the first line of each state that a key is in. A revision is reached only once, and so
   * wakes all of its lines.
   */
  private void wakeLines() {
    while (!toCheck.isEmpty()) {
      Key key = toCheck.iterator().next();
      toCheck.remove(key);
      Entry entry = store.newest(key);
      Trigger.statesOf(key, entry == null ? null : entry.value()).forEach(this::wakeFirst);
      if (entry != null) {
        wakeAll(Trigger.reached(key, Revision.NONE), Trigger.reached(key, entry.revision()));
      }
    }
  }

  private void wakeFirst(Trigger trigger) {
    Line line = parked.first(trigger);
    if (line != null) {
      wake(line);
      line.wokenBy = trigger.key();
    }
  }

  private void wakeAll(Trigger lowest, Trigger highest) {
    for (Line line = parked.firstBetween(lowest, highest);
        line != null;
        line = parked.firstBetween(lowest, highest)) {
      wake(line);
    }
  }

  private void wake(Line line) {
    leavePlace(line);
    candidates.add(line);
  }

  /**
   * Keeps the turn of the write that {@link #next} has returned. The line claims all of its keys,
   * or a later write could take one of them, and a client that polls would never get its lock.
   */
  void stall(QueuedWrite write) {
    Line line = Objects.requireNonNull(write.line);
    Invariants.check(line.first().equals(write), "only the first write of a line has a turn");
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
