package io.quorate.events.incident;

import io.quorate.events.ClusterEvents;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the changes of the leader, and the one that an event belongs to. */
final class LeaderChanges {

  /** Allows for the error of the clocks' correction, and for a follower's first heartbeat. */
  private static final long TOLERANCE_MILLIS = 1_000;

  private final List<LeaderChange> changes = new ArrayList<>();
  private final NavigableMap<Long, LeaderChange> byEpoch = new TreeMap<>();
  private final Set<RecordedEvent> taken = new HashSet<>();

  /** The nodes that have taken part in the first epoch. */
  private final Set<String> founders = new HashSet<>();

  LeaderChanges(List<RecordedEvent> events) {
    for (RecordedEvent recorded : events) {
      if (recorded.event().is(EventKind.OUTAGE)) {
        changes.add(new LeaderChange(recorded));
        taken.add(recorded);
      }
    }
    List<LeaderChange> outages = List.copyOf(changes);
    Set<Long> voted = new HashSet<>();
    for (RecordedEvent recorded : events) {
      Event event = recorded.event();
      long epoch = event.number(Detail.EPOCH);
      if (epoch == 1) {
        founders.add(recorded.node());
      }
      if (event.is(EventKind.VOTE)) {
        voted.add(epoch);
      } else if (event.is(EventKind.ELECTION_WON) && !byEpoch.containsKey(epoch)) {
        addEpoch(recorded, outages);
      } else if (event.is(EventKind.FOLLOWING)
          && !byEpoch.containsKey(epoch)
          // A node also begins to follow when it restarts, long after the election.
          && (voted.contains(epoch) || !byEpoch.headMap(epoch).isEmpty())) {
        addEpoch(recorded, outages);
      }
    }
    changes.sort(Comparator.comparingLong(change -> change.fromMillis));
  }

  private void addEpoch(RecordedEvent sign, List<LeaderChange> outages) {
    LeaderChange change =
        Steps.nearest(outages, outage -> outage.distance(sign.timeMillis()), TOLERANCE_MILLIS)
            .orElse(null);
    if (change == null) {
      change = new LeaderChange(sign);
      changes.add(change);
    } else {
      change.addElected(sign);
    }
    byEpoch.put(sign.event().number(Detail.EPOCH), change);
    taken.add(sign);
  }

  List<LeaderChange> all() {
    return changes;
  }

  /** Whether the event has begun a change, and so is one of its steps already. */
  boolean contains(RecordedEvent event) {
    return taken.contains(event);
  }

  /** The change during which something has happened, or which it has just preceded or followed. */
  Optional<LeaderChange> around(long millis) {
    return Steps.nearest(changes, change -> change.distance(millis), TOLERANCE_MILLIS);
  }

  /** The change that has just ended, or is about to begin. */
  Optional<LeaderChange> near(long millis) {
    return Steps.nearest(changes, change -> change.distance(millis), ClusterEvents.RELATED_MILLIS);
  }

  Optional<LeaderChange> beginning(long epoch) {
    return Optional.ofNullable(byEpoch.get(epoch));
  }

  Optional<LeaderChange> ending(long epoch) {
    return Optional.ofNullable(byEpoch.higherEntry(epoch)).map(Map.Entry::getValue);
  }

  /** The election of a new cluster, if the node that started at this time took part in it. */
  Optional<LeaderChange> foundedBy(String node, long millis) {
    return beginning(1)
        .filter(first -> founders.contains(node) && millis <= first.toMillis + TOLERANCE_MILLIS);
  }
}
