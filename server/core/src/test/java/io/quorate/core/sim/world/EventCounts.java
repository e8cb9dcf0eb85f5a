package io.quorate.core.sim.world;

import io.quorate.core.sim.faults.AimedFaults;
import io.quorate.core.sim.faults.Reactions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Counts how often each event occurred. */
public final class EventCounts {

  private final Map<SimEvent, AtomicLong> counts = new EnumMap<>(SimEvent.class);

  /** The triggers and the kinds of fault that were part of a reaction. */
  private final Set<Enum<?>> inReactions = new HashSet<>();

  public void recordReaction(Reactions.Trigger trigger, AimedFaults.Kind kind) {
    inReactions.add(trigger);
    inReactions.add(kind);
  }

  public void record(SimEvent event) {
    count(event).incrementAndGet();
  }

  public long of(SimEvent event) {
    return count(event).get();
  }

  public void add(EventCounts other) {
    other.counts.forEach((event, count) -> count(event).addAndGet(count.get()));
    inReactions.addAll(other.inReactions);
  }

  private AtomicLong count(SimEvent event) {
    return counts.computeIfAbsent(event, any -> new AtomicLong());
  }

  /** The events that never occurred. */
  public List<SimEvent> missing() {
    List<SimEvent> missing = new ArrayList<>();
    for (SimEvent event : SimEvent.values()) {
      if (of(event) == 0) {
        missing.add(event);
      }
    }
    return missing;
  }

  /** The triggers that no fault has followed, and the kinds of fault that have followed none. */
  public List<Enum<?>> missingReactions() {
    List<Enum<?>> missing = new ArrayList<>(List.of(Reactions.Trigger.values()));
    missing.addAll(List.of(AimedFaults.Kind.values()));
    missing.removeAll(inReactions);
    return missing;
  }

  public String table() {
    StringBuilder table = new StringBuilder();
    for (SimEvent event : SimEvent.values()) {
      table.append(String.format(Locale.ROOT, "  %,12d  %s%n", of(event), event.text()));
    }
    return table.toString();
  }
}
