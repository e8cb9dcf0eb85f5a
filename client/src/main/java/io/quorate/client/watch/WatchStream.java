package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.Revision;
import io.quorate.client.call.Access;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * One connection's events, and the subscriptions that they go to. The node's filter is fixed, so a
 * new key needs a new stream. Guarded by the lock of its {@link Watches}.
 */
final class WatchStream {
  /** The bytes that are taken to cost as much as a new connection. */
  private static final long CONNECTION_BYTES = 16 << 10;

  /** How soon a widened stream is worth another attempt at a precise one. */
  private static final long WIDENED_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A member that needs a turn once the stream has reached a version, even without an event. */
  private record Alarm(long version, Subscription member) {}

  final WatchConnector.Source source;

  private final Watches watches;
  private final long openedNanos = System.nanoTime();
  private final Map<WatchFilter, Set<Subscription>> members = new HashMap<>();
  private final NavigableSet<Integer> prefixLengths = new TreeSet<>();

  private final Queue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::version));

  /** When the node last showed that it passes on writes. */
  private long flowingNanos = openedNanos;

  /** The members have been offered every write through this revision. */
  private Revision position;

  /** The stream replays history until it reaches this revision. */
  private Revision replayEnd;

  private long weight;

  /** The weight of the filters that have left, and the events that matched no member. */
  private long wastedBytes;

  WatchStream(Watches watches, WatchConnector.Source source, Revision replayEnd) {
    this.watches = watches;
    this.source = source;
    this.position = source.start().after();
    this.replayEnd = replayEnd;
  }

  Revision position() {
    return position;
  }

  boolean isOnLeader() {
    return source.attempt().route().leader();
  }

  long flowingNanos() {
    return flowingNanos;
  }

  /** Calls {@link Subscription#schedule} once the position has reached this version. */
  void wakeAt(long version, Subscription member) {
    alarms.add(new Alarm(version, member));
  }

  long weight() {
    return weight;
  }

  boolean isReplaying() {
    return replayEnd.isAfter(position);
  }

  /** Whether more has been wasted than a new stream for the remaining members costs. */
  boolean isWasteful() {
    return wastedBytes > weight + CONNECTION_BYTES
        && (!source.widened() || System.nanoTime() - openedNanos > WIDENED_NANOS);
  }

  List<Subscription> members() {
    return members.values().stream().flatMap(Set::stream).toList();
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  /** Whether the stream already has this subscription's events, without a gap or a delay. */
  boolean canServe(Subscription added) {
    return members.containsKey(added.filter) && !isReplaying() && !position.isAfter(added.cursor());
  }

  void add(Subscription member) {
    members.computeIfAbsent(member.filter, filter -> new HashSet<>(2)).add(member);
    weight += member.weight;
    if (!member.filter.exact()) {
      prefixLengths.add(member.filter.text().length());
    }
  }

  void remove(Subscription member) {
    Set<Subscription> same = Objects.requireNonNull(members.get(member.filter));
    same.remove(member);
    weight -= member.weight;
    if (same.isEmpty()) {
      members.remove(member.filter);
      wastedBytes += member.weight;
    }
    if (members.isEmpty()) {
      watches.closeStream(this);
    }
  }

  /** Passes one write to the members that match it and do not have it yet. */
  void dispatch(EventReader.Step step) {
    Map<Subscription, List<Event>> matches = new LinkedHashMap<>();
    for (Event event : step.events()) {
      String key = event.entry().key();
      boolean wanted = collect(WatchFilter.key(key), event, matches);
      for (int length : prefixLengths.headSet(key.length(), true)) {
        wanted |= collect(WatchFilter.prefix(key.substring(0, length)), event, matches);
      }
      wastedBytes += wanted ? 0 : Access.get().sizeBytes(event.entry());
    }
    matches.forEach(Subscription::offer);
    position = step.position();
    if (step.events().isEmpty()) {
      replayEnd = Revision.NONE;
    }
    if (step.flowing()) {
      flowingNanos = System.nanoTime();
    }
    while (!alarms.isEmpty() && alarms.element().version() <= position.version()) {
      alarms.remove().member().schedule();
    }
  }

  private boolean collect(WatchFilter filter, Event event, Map<Subscription, List<Event>> matches) {
    Set<Subscription> same = members.getOrDefault(filter, Set.of());
    for (Subscription member : same) {
      if (event.entry().revision().isAfter(member.cursor())) {
        matches.computeIfAbsent(member, first -> new ArrayList<>(1)).add(event);
      }
    }
    return !same.isEmpty();
  }
}
