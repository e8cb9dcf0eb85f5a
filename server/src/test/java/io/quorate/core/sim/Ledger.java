package io.quorate.core.sim;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One leadership: what it began with, and all writes that it appended. */
final class Ledger {

  /** The cluster's time, and the moment by the leader's monotonic clock. */
  private record Stated(long millis, long nanos) {}

  final Leadership leadership;
  final long base;
  final boolean unclean;

  private final boolean durable;

  /** The node that leads. */
  final SimNode leader;

  /** The nodes that it leads. */
  final Membership members;

  private final List<EpochState.Ancestor> ancestors;

  /** The cluster's time when its leader first stated it; null before. */
  private @Nullable Stated clock;

  /** Per key: what its leader held when it began. */
  private final List<@Nullable Entry> inherited;

  private final List<ClientWrite> byVersion = new ArrayList<>();
  private final List<List<ClientWrite>> byKey = new ArrayList<>();

  /** Writes whose quorum is not yet known to have held them. */
  final List<ClientWrite> open = new ArrayList<>();

  /** Per node: the newest incarnation whose reply to a question has reached the leader. */
  final @Nullable NodeWatch[] known;

  /** Nodes whose disks at some time showed that they had entered it. */
  final Set<Integer> entered = new HashSet<>();

  /** Incarnations of nodes that have entered it. */
  final Set<NodeWatch> processes = new HashSet<>();

  /** Per key: no confirmed read of this leadership may return anything older. */
  final @Nullable ClientWrite[] readFloor;

  final CompletionWatch completions;
  boolean served;

  /** Whether a later leadership, not a forced one, began before this one. */
  boolean late;

  /** Newest version answered as confirmed by at least one follower. */
  long newestConfirmed;

  /** All versions through it were seen to be confirmed. */
  long confirmedThrough;

  Ledger(
      EpochState epochState,
      SimNode leader,
      Membership members,
      List<@Nullable Entry> inherited,
      Plan plan) {
    this.durable = plan.durable();
    this.leadership = epochState.leadership();
    this.base = epochState.base();
    this.unclean = epochState.unclean();
    this.leader = leader;
    this.members = members;
    this.ancestors = epochState.ancestors();
    this.inherited = inherited;
    this.known = new NodeWatch[plan.places()];
    this.confirmedThrough = base;
    this.readFloor = new ClientWrite[inherited.size()];
    this.completions = new CompletionWatch(members.others().size());
    for (int key = 0; key < inherited.size(); key++) {
      byKey.add(new ArrayList<>());
    }
  }

  /** Newest version appended. */
  long appended() {
    return base + byVersion.size();
  }

  /**
   * Writes of epochs below this one may have been taken over in part: this leadership, or one that
   * it builds on, was forced on a node that had lost its state, and no other node had it. 0 if that
   * never happened.
   */
  long losesPartsBelow() {
    long epoch = leadership.epoch();
    for (EpochState.Ancestor ancestor : ancestors) {
      if (ancestor.leadership().isAbandoned()) {
        return unclean ? epoch : 0;
      }
      epoch = ancestor.leadership().epoch();
    }
    return 0;
  }

  /** How many of its writes need this many followers. */
  long appendedWith(int required) {
    return byVersion.stream()
        .filter(write -> write.required == required && write == write.last())
        .count();
  }

  /** Its leader leads: from now on its clock must continue from the time that it states. */
  void noteTime() {
    if (clock == null) {
      long nowNanos = leader.nowNanos();
      clock = new Stated(leader.node().clusterMillis(nowNanos), nowNanos);
    }
  }

  /** The cluster's time as its leader's clock must show it; 0 before the leader has stated any. */
  long millis() {
    Stated stated = clock;
    return stated == null ? 0 : stated.millis() + (leader.nowNanos() - stated.nanos()) / Plan.MILLI;
  }

  /** Whether that is now, apart from rounding. */
  boolean isNow(long millis) {
    return Math.abs(millis - millis()) <= 1;
  }

  /** The cluster's time when it began, by its leader's clock. */
  long beganMillis() {
    Stated stated = clock;
    return stated == null ? 0 : stated.millis();
  }

  /** Which nodes count, in a new set. */
  Set<String> voters() {
    Set<String> voters = new HashSet<>();
    for (String url : members.urls()) {
      if (JointConfig.has(members.config().incoming(), members.urls().indexOf(url))) {
        voters.add(url);
      }
    }
    return voters;
  }

  /** Whether it is of a node that counts for writes. */
  boolean counts(NodeWatch process) {
    return leader.world().nodes.get(process.node).isIn(members, members.config().incoming());
  }

  /**
   * Whether it must hold the write: because it appended it, took it over, or must keep it as
   * confirmed.
   */
  boolean holds(ClientWrite write) {
    boolean promised = durable && write.toldConfirmed && write.required > 0;
    boolean kept = promised && !unclean && !write.ledger.unclean && isAfter(write.ledger);
    return write.ledger == this
        || kept
        || ancestors.stream()
            .anyMatch(
                each ->
                    each.leadership().equals(write.ledger.leadership)
                        && write.token.version() <= each.through());
  }

  private boolean isAfter(Ledger other) {
    return leadership.epoch() > other.leadership.epoch();
  }

  void add(ClientWrite write) {
    if (write.token.version() != appended() + 1 || write.token.epoch() != leadership.epoch()) {
      throw new PromiseBroken(
          Promise.ONLY_WHAT_WAS_WRITTEN, write + " was appended after version " + appended());
    }
    byVersion.add(write);
    byKey.get(write.key).add(write);
    open.add(write);
  }

  ClientWrite get(long version) {
    return byVersion.get((int) (version - base) - 1);
  }

  List<ClientWrite> ofKey(int key) {
    return byKey.get(key);
  }

  @Nullable ClientWrite newest(int key) {
    List<ClientWrite> writes = byKey.get(key);
    return writes.isEmpty() ? null : writes.get(writes.size() - 1);
  }

  @Nullable Entry inherited(int key) {
    return inherited.get(key);
  }

  /** The write of this leadership that created this entry; throws if there is none. */
  ClientWrite require(int key, Entry entry, String where) {
    ClientWrite write =
        entry.version() <= base || entry.version() > appended() ? null : get(entry.version());
    if (entry.epoch() != leadership.epoch()
        || write == null
        || write.key != key
        || !write.matches(entry)) {
      throw new PromiseBroken(
          Promise.ONLY_WHAT_WAS_WRITTEN,
          where + " has key" + key + " @" + entry.revision() + ", the write there is " + write);
    }
    return write;
  }
}
