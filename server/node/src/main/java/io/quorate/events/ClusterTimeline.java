package io.quorate.events;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The roles, outages and writes of a cluster. A node's own history is the authority on that node.
 * Where it is missing, as after a crash, the node's followers tell when it led and what it wrote.
 */
public final class ClusterTimeline {

  private final List<NodeHistory> histories;
  private final int members;
  private final boolean complete;

  /** The time of the latest report. Each node is taken to have kept its role until then. */
  private final long endMillis;

  /** From when each node's own history is known, by its id. */
  private final Map<String, Long> knownSinceMillis = new HashMap<>();

  private final List<RoleSpan> inferred;
  private final Witnesses witnesses;
  private final List<Outage> outages = new ArrayList<>();
  private final List<UnobservedPeriod> unobserved = new ArrayList<>();

  /**
   * @param histories of the nodes that have reported, on one clock
   * @param members how many nodes should have reported; 0 if the only node is in no cluster
   */
  public ClusterTimeline(List<NodeHistory> histories, int members) {
    this.histories = histories.stream().filter(history -> !history.roles().isEmpty()).toList();
    this.members = members;
    this.complete = this.histories.size() == members;
    this.endMillis =
        this.histories.stream()
            .mapToLong(history -> currentRole(history).toMillis())
            .max()
            .orElse(0);
    for (NodeHistory history : this.histories) {
      knownSinceMillis.merge(history.node(), history.roles().get(0).fromMillis(), Math::min);
    }
    this.inferred = inferLeaders();
    this.witnesses =
        new Witnesses(
            this.histories.stream().map(history -> reportedRoles(history).toList()).toList());
    findGaps();
  }

  private static RoleSpan currentRole(NodeHistory history) {
    return history.roles().get(history.roles().size() - 1);
  }

  private long knownSince(String node) {
    return knownSinceMillis.getOrDefault(node, Long.MAX_VALUE);
  }

  private Stream<RoleSpan> reportedRoles(NodeHistory history) {
    return Stream.concat(
        history.roles().stream().limit(history.roles().size() - 1L),
        Stream.of(currentRole(history).until(endMillis)));
  }

  private Stream<RoleSpan> reported(ObservedRole role) {
    return histories.stream().flatMap(this::reportedRoles).filter(span -> span.role() == role);
  }

  private List<RoleSpan> inferLeaders() {
    List<RoleSpan> followed =
        reported(ObservedRole.FOLLOWER)
            .filter(span -> span.fromMillis() < knownSince(span.leader()))
            .sorted(Comparator.comparing(RoleSpan::leader).thenComparingLong(RoleSpan::fromMillis))
            .toList();
    ArrayDeque<RoleSpan> leaders = new ArrayDeque<>();
    for (RoleSpan span : followed) {
      long toMillis = Math.min(span.toMillis(), knownSince(span.leader()));
      RoleSpan last = leaders.peekLast();
      if (last != null
          && last.leader().equals(span.leader())
          && last.epoch() == span.epoch()
          && span.fromMillis() <= last.toMillis()) {
        leaders.add(leaders.removeLast().until(Math.max(last.toMillis(), toMillis)));
      } else {
        leaders.add(
            new RoleSpan(
                span.id(),
                ObservedRole.LEADER,
                span.epoch(),
                span.leader(),
                span.fromMillis(),
                toMillis,
                true));
      }
    }
    return List.copyOf(leaders);
  }

  /** The spans of the node with this id that end at or after this time. */
  public List<RoleSpan> roles(String node, long fromMillis) {
    return Stream.concat(
            inferred.stream().filter(span -> span.leader().equals(node)),
            histories.stream()
                .filter(history -> history.node().equals(node))
                .flatMap(this::reportedRoles))
        .filter(span -> span.toMillis() >= Math.min(fromMillis, endMillis))
        .toList();
  }

  /** The outages that end after this time. */
  public List<Outage> outages(long fromMillis) {
    return outages.stream()
        .filter(outage -> outage.ongoing() || outage.toMillis() > fromMillis)
        .toList();
  }

  /** The periods that end after this time, and may or may not have had a leader. */
  public List<UnobservedPeriod> unobserved(long fromMillis) {
    return unobserved.stream().filter(period -> period.toMillis() > fromMillis).toList();
  }

  /** Finds the gaps between leaders. The wait for the first leader counts only while it lasts. */
  private void findGaps() {
    List<RoleSpan> leaders =
        Stream.concat(reported(ObservedRole.LEADER), inferred.stream())
            .sorted(Comparator.comparingLong(RoleSpan::fromMillis))
            .toList();
    RoleSpan latest = null;
    for (RoleSpan next : leaders) {
      if (latest != null && next.fromMillis() > latest.toMillis()) {
        addGap(latest, next);
      }
      if (latest == null || next.toMillis() > latest.toMillis()) {
        latest = next;
      }
    }
    if (!hasMember()) {
      return;
    }
    if (latest != null && latest.toMillis() < endMillis) {
      long sinceMillis = latest.toMillis();
      addWitnessed(
          new Outage(
              "outage-after-" + latest.id(),
              sinceMillis,
              endMillis,
              true,
              isUncertain(sinceMillis)));
    } else if (latest == null && members > 0) {
      long sinceMillis = Collections.min(knownSinceMillis.values());
      if (sinceMillis < endMillis) {
        outages.add(
            new Outage(
                "outage-after-start", sinceMillis, endMillis, true, isUncertain(sinceMillis)));
      }
    }
  }

  private void addGap(RoleSpan before, RoleSpan after) {
    long fromMillis = before.toMillis();
    long toMillis = after.fromMillis();
    boolean sameLeadership =
        before.estimated()
            && after.estimated()
            && before.epoch() == after.epoch()
            && before.leader().equals(after.leader());
    // A minority that loses its leader and finds it again may only have been cut off.
    if (sameLeadership && 2 * witnesses.countAt((fromMillis + toMillis) / 2) <= members) {
      unobserved.add(new UnobservedPeriod("unobserved-before-" + after.id(), fromMillis, toMillis));
    } else {
      boolean estimated = before.estimated() || after.estimated() || isUncertain(fromMillis);
      addWitnessed(
          new Outage("outage-before-" + after.id(), fromMillis, toMillis, false, estimated));
    }
  }

  /** Where histories are missing, only the parts of a gap that a running node saw are outages. */
  private void addWitnessed(Outage gap) {
    if (!gap.estimated()) {
      outages.add(gap);
      return;
    }
    long fromMillis = gap.fromMillis();
    int part = 0;
    for (Witnesses.Period seen : witnesses.within(gap.fromMillis(), gap.toMillis())) {
      String id = part == 0 ? gap.id() : gap.id() + "-" + part;
      addUnobserved(id, fromMillis, seen.fromMillis());
      boolean ongoing = gap.ongoing() && seen.toMillis() == gap.toMillis();
      outages.add(new Outage(id, seen.fromMillis(), seen.toMillis(), ongoing, true));
      fromMillis = seen.toMillis();
      part++;
    }
    addUnobserved(gap.id() + "-" + part, fromMillis, gap.toMillis());
  }

  private void addUnobserved(String outageId, long fromMillis, long toMillis) {
    if (fromMillis < toMillis) {
      unobserved.add(new UnobservedPeriod("unobserved-" + outageId, fromMillis, toMillis));
    }
  }

  /** A removed node has no leader, which says nothing about its former cluster. */
  private boolean hasMember() {
    return histories.stream()
        .anyMatch(history -> currentRole(history).role() != ObservedRole.REMOVED);
  }

  private boolean isUncertain(long timeMillis) {
    return !complete || Collections.max(knownSinceMillis.values()) > timeMillis;
  }

  /** The seconds that end after this time. */
  public List<WriteSecond> writes(long fromMillis) {
    List<WriteSecond> writes = new ArrayList<>();
    Map<Long, WriteSecond> estimates = new HashMap<>();
    for (NodeHistory history : histories) {
      for (WriteSecond second : history.writes()) {
        if (!second.estimated()) {
          writes.add(second);
        } else if (second.timeMillis() + WriteSecond.MILLIS <= startOf(second.leader())) {
          // A follower that catches up counts older writes, too.
          estimates.merge(
              second.timeMillis(),
              second,
              (one, other) -> one.count() <= other.count() ? one : other);
        }
      }
    }
    writes.addAll(estimates.values());
    writes.removeIf(second -> second.timeMillis() + WriteSecond.MILLIS <= fromMillis);
    writes.sort(Comparator.comparingLong(WriteSecond::timeMillis));
    return writes;
  }

  private long startOf(String node) {
    return histories.stream()
        .filter(history -> history.node().equals(node))
        .mapToLong(NodeHistory::startedMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
