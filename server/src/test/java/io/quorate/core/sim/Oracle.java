package io.quorate.core.sim;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Reply;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.Waiter;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants against the responses that clients receive and against the nodes' stores
 * and disks. The oracle never relies on the leader's record of acknowledgements.
 *
 * <p>A quorum is counted over known incarnations: for each node, the newest one whose heartbeat
 * reply has reached the leader. A dead incarnation counts with its final state until the leader can
 * know of its successor, because no leader can do better.
 */
final class Oracle {

  private static final Set<Refusal.Kind> IDEMPOTENCY_REFUSALS =
      EnumSet.of(Refusal.Kind.OTHER_PAYLOAD, Refusal.Kind.TOO_MANY_RECEIPTS);

  private final SimWorld world;
  private final Map<Leadership, Ledger> ledgers = new HashMap<>();

  /** Per key: no later confirmed read and no later leadership may have anything older. */
  private final @Nullable ClientWrite[] floor;

  final List<Key> keys = new ArrayList<>();
  private final ReadCheck reads = new ReadCheck(this);
  private final ConditionCheck conditions = new ConditionCheck(this);
  final ExpiryCheck expiries;
  final TogetherCheck together = new TogetherCheck(this);
  final RepeatCheck repeats;
  final MembersCheck members = new MembersCheck();
  private final AppendedCheck appended;
  final OwnReads ownReads;

  private @Nullable SimNode replyReceiver;
  private int replyingFollower = CompletionWatch.NOBODY;

  Oracle(SimWorld world) {
    this.world = world;
    this.floor = new ClientWrite[world.plan.keys()];
    this.ownReads = new OwnReads(world);
    this.expiries = new ExpiryCheck(world, this);
    this.repeats = new RepeatCheck(world, this);
    this.appended = new AppendedCheck(world, this, conditions, expiries);
    for (int key = 0; key < world.plan.keys(); key++) {
      keys.add(Key.of("key" + key));
    }
  }

  @Nullable Ledger ledger(Leadership leadership) {
    return ledgers.get(leadership);
  }

  /** The ledger of this node's leadership; null if the node does not lead. */
  @Nullable Ledger ledgerOf(SimNode node) {
    Leader leader = node.isRunning() ? node.node().leader() : null;
    Ledger ledger = leader == null ? null : ledgers.get(leader.leadership());
    if (ledger != null) {
      ledger.noteTime();
    }
    return ledger;
  }

  Tally tally() {
    return world.tally;
  }

  /** Called after each step of a node. */
  void notice(SimNode node) {
    members.notice(node);
    noticeLeadership(node);
    noticeAppended(node);
    node.watch().check();
    Ledger ledger = ledgerOf(node);
    if (ledger != null) {
      observeServing(node, ledger);
      checkLeader(node.leader(), ledger);
      if (ledger.served) {
        together.confirmed(node.leader(), ledger);
      }
    }
    observeEntered(node);
  }

  /** Opens a ledger if the node has just become leader. */
  void noticeLeadership(SimNode node) {
    NodeState state = node.node().state();
    EpochState epochState = state.epochState();
    if (!epochState.own()
        || epochState.isAbandoned()
        || ledgers.containsKey(epochState.leadership())) {
      return;
    }
    world.trace(() -> node + " leads " + epochState);
    List<@Nullable Entry> inherited = new ArrayList<>();
    for (Key key : keys) {
      inherited.add(state.store().newest(key));
    }
    Membership led = Objects.requireNonNull(state.membership());
    Ledger begun = new Ledger(epochState, node, led, inherited, world.plan);
    LeadershipCheck.begins(world, begun, ledgers.values());
    ledgers.put(epochState.leadership(), begun);
    together.inherited(begun);
    repeats.inherited(begun);
    if (!begun.unclean && world.plan.durable()) {
      for (ClientWrite confirmed : floor) {
        if (confirmed != null && confirmed.token.epoch() < epochState.leadership().epoch()) {
          requireInherited(begun, confirmed);
        }
      }
    }
  }

  private void requireInherited(Ledger later, ClientWrite confirmed) {
    Entry inherited = later.inherited(confirmed.key);
    boolean present = inherited == null ? mayBeAbsent(confirmed) : confirmed.isIn(inherited);
    if (!present) {
      throw new PromiseBroken(
          Promise.CONFIRMED_STAYS,
          later.leadership
              + " began without "
              + confirmed
              + ", with "
              + (inherited == null ? "nothing" : inherited.revision()));
    }
  }

  /** Records the versions that a leader has assigned since the last call. */
  void noticeAppended(SimNode node) {
    Leader leader = node.node().leader();
    Ledger ledger = ledgerOf(node);
    if (leader != null && ledger != null && ledger.appended() < leader.lastVersion()) {
      if (!ledger.served) {
        observeServing(node, ledger);
      }
      appended.notice(node, leader, ledger);
    }
  }

  /** Checks that a node remembers the receipts it must keep. */
  void checkReceipts(SimNode node) {
    NodeState state = node.node().state();
    Ledger entered = ledgers.get(state.epochState().leadership());
    if (entered != null && state.isComplete() && !state.incoming().isArriving()) {
      repeats.kept(state, entered, node.toString());
    }
  }

  private void observeServing(SimNode node, Ledger ledger) {
    if (!ledger.served && node.leader().servingState().isServing()) {
      ledger.served = true;
      world.tally.note(Happening.LEADERSHIP_SERVED);
      world.trace(() -> node + " serves " + ledger.leadership);
      long others =
          ledger.entered.stream()
              .map(world.nodes::get)
              .filter(each -> each != node)
              .filter(each -> each.isIn(ledger.members, ledger.members.config().incoming()))
              .count();
      if (world.plan.durable() && others < world.plan.minWriteQuorum()) {
        throw new PromiseBroken(
            Promise.ENTERED_BEFORE_SERVICE,
            ledger.leadership + " serves, entered by " + ledger.entered);
      }
      LeadershipCheck.serves(world, ledger);
    }
  }

  /** Records the epoch that the node has durably entered. */
  private void observeEntered(SimNode node) {
    Ledger entered = ledgers.get(node.watch().kept().epochState().leadership());
    if (entered != null) {
      entered.entered.add(node.index);
      entered.processes.add(node.watch());
    }
  }

  /** Records the sender's incarnation just before a current heartbeat reply reaches the leader. */
  void leaderHears(SimNode leader, SimNode from, Reply reply) {
    Ledger ledger = ledgerOf(leader);
    NodeWatch process = from.watchOrNull();
    if (ledger == null || process == null || reply.process().incarnation() != from.incarnation()) {
      return;
    }
    NodeWatch before = ledger.known[from.index];
    if (before == process) {
      return;
    }
    noteQuorums();
    ledger.known[from.index] = process;

    if (before != null) {
      world.tally.note(Happening.RESET_BY_NEW_INCARNATION);
    }
  }

  /** Records which writes have a quorum now. Runs before any node may lose data. */
  void noteQuorums() {
    ledgers.values().forEach(ledger -> ledger.open.removeIf(this::hasHadQuorum));
  }

  /** Whether the write's quorum holds the complete write now, or has held it. */
  boolean hasHadQuorum(ClientWrite write) {
    if (!write.hadQuorum) {
      write.hadQuorum = holders(write) >= write.required;
    }
    return write.hadQuorum;
  }

  int holders(ClientWrite write) {
    int holders = 0;
    for (NodeWatch process : write.ledger.known) {
      holders +=
          process != null && write.ledger.counts(process) && process.coversAll(write) ? 1 : 0;
    }
    return holders;
  }

  void reportBegins(SimNode receiver, int peer) {
    replyReceiver = receiver;
    replyingFollower = peer;
  }

  void reportEnds() {
    replyReceiver = null;
    replyingFollower = CompletionWatch.NOBODY;
  }

  void onAnswer(ClientRequest request, Waiter.Outcome outcome) {
    ClientWrite write = Objects.requireNonNull(request.appended);
    switch (outcome) {
      case CONFIRMED -> write.together.forEach(each -> onConfirmed(request, each));
      case UNCONFIRMED -> {
        world.tally.note(Happening.UNCONFIRMED);
        write.together.forEach(each -> each.toldUnconfirmed = true);
        if (request.node.nowNanos() < request.deadlineNanos) {
          throw new PromiseBroken(Promise.ANSWERS, request + " unconfirmed before its deadline");
        }
      }
      case UNKNOWN -> world.tally.note(Happening.UNKNOWN);
    }
  }

  void onRefused(ClientRequest request, Refusal refusal) {
    world.tally.note(
        switch (refusal.kind()) {
          case NOT_LEADING -> Happening.REFUSED_NOT_LEADING;
          case IMPOSSIBLE_QUORUM -> Happening.REFUSED_IMPOSSIBLE_QUORUM;
          case TOO_FEW_CONNECTED -> Happening.REFUSED_TOO_FEW_CONNECTED;
          case TOO_MANY_WAITING -> Happening.REFUSED_TOO_MANY_WAITING;
          case STORE_FULL -> Happening.REFUSED_STORE_FULL;
          case DISK_FULL -> Happening.REFUSED_DISK_FULL;
          case CONDITION_UNMET -> Happening.CONDITION_UNMET;
          case CONDITION_UNCERTAIN -> Happening.CONDITION_UNCERTAIN;
          case OTHER_PAYLOAD -> Happening.REFUSED_OTHER_PAYLOAD;
          case TOO_MANY_RECEIPTS -> Happening.REFUSED_TOO_MANY_RECEIPTS;
          case MOVED -> Happening.MOVED;
        });
    if (refusal.kind() == Refusal.Kind.CONDITION_UNMET) {
      conditions.unmet(ledgerOf(request.node), request);
    }
    if (request.once != null || IDEMPOTENCY_REFUSALS.contains(refusal.kind())) {
      repeats.refused(request, refusal);
    }
    if (request.appended != null) {
      throw new PromiseBroken(Promise.ANSWERS, request + " refused though appended");
    }
  }

  private void onConfirmed(ClientRequest request, ClientWrite write) {
    Ledger ledger = ledgerOf(request.node);
    if (ledger != null && ledger != write.ledger) {
      if (write.required > 0 && !ledger.unclean) {
        raiseFloor(write);
      }
      return;
    }
    ledger = write.ledger;
    if (!hasHadQuorum(write)) {
      throw new PromiseBroken(
          Promise.CONFIRMED_IS_HELD, write + " confirmed, and held by " + holders(write));
    }
    if (write.required > 0 && !request.node.watch().covers(write)) {
      throw new PromiseBroken(
          Promise.PERSISTED_FIRST, write + " confirmed, but not persisted at its leader");
    }
    write.toldConfirmed = true;
    if (!world.plan.durable() && request.once == null && write == write.last()) {
      boolean causedByReply = replyReceiver == request.node;
      ledger.completions.onConfirmed(write, causedByReply ? replyingFollower : CompletionWatch.NOBODY);
    }
    ledger.readFloor[write.key] = newer(ledger.readFloor[write.key], write);
    ownReads.onConfirmed(write);
    if (write.required > 0) {
      if (write.token.version() < ledger.newestConfirmed) {
        world.tally.note(Happening.CONFIRMED_OUT_OF_ORDER);
      }
      ledger.newestConfirmed = Math.max(ledger.newestConfirmed, write.token.version());
      if (!ledger.unclean && world.plan.durable()) {
        promise(write, ledger);
      }
    }
  }

  /** Requires the write in every leadership after the one that confirmed or inherited it. */
  void promise(ClientWrite write, Ledger by) {
    raiseFloor(write);
    for (Ledger later : ledgers.values()) {
      if (!later.unclean && later.leadership.epoch() > by.leadership.epoch()) {
        requireInherited(later, write);
      }
    }
  }

  Collection<Ledger> ledgers() {
    return ledgers.values();
  }

  /**
   * Whether two writes may share a revision. That happens without disks, after all nodes restart.
   */
  boolean hasTwins() {
    return ledgers.keySet().stream().map(Leadership::epoch).distinct().count() < ledgers.size();
  }

  private static ClientWrite newer(@Nullable ClientWrite before, ClientWrite write) {
    return before == null || before.token.compareTo(write.token) < 0 ? write : before;
  }

  /** Records a write that was confirmed, or returned by a confirmed read. */
  void raiseFloor(ClientWrite write) {
    if (!world.plan.durable()) {
      return;
    }
    floor[write.key] = newer(floor[write.key], write);
  }

  @Nullable ClientWrite floor(int key) {
    return floor[key];
  }

  /** A client reads the confirmed value of the key at this node. */
  void readConfirmed(SimNode node, int key) {
    Ledger ledger = ledgerOf(node);
    if (ledger == null || !node.serves()) {
      return;
    }
    Entry entry = node.leader().store().confirmed(keys.get(key));
    if (node.nowNanos() > node.leader().readableUntilNanos()) {
      world.tally.note(Happening.READ_WITHOUT_LEASE);
      return;
    }
    reads.check(ledger, key, entry);
  }

  /** The write that created the entry, in any leadership; throws if there is none. */
  ClientWrite require(int key, Entry entry, String where) {
    for (Ledger ledger : ledgers.values()) {
      if (ledger.leadership.epoch() == entry.epoch()
          && entry.version() > ledger.base
          && entry.version() <= ledger.appended()) {
        ClientWrite write = ledger.get(entry.version());
        if (write.key == key && write.matches(entry)) {
          return write;
        }
      }
    }
    throw new PromiseBroken(
        Promise.ONLY_WHAT_WAS_WRITTEN, where + " has key" + key + " @" + entry.revision());
  }

  /** Whether the write is a delete, or a later delete of the key was appended. */
  boolean mayBeAbsent(ClientWrite write) {
    return write.isDelete() || hasDelete(write.key, write.token);
  }

  /** Whether a delete of the key was appended at or after this revision. */
  boolean hasDelete(int key, Revision after) {
    for (Ledger ledger : ledgers.values()) {
      if (ledger.leadership.epoch() >= after.epoch()) {
        for (ClientWrite write : ledger.ofKey(key)) {
          if (write.isDelete() && write.token.compareTo(after) >= 0) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private void checkLeader(Leader leader, Ledger ledger) {
    long confirmed = leader.confirmedVersion();
    if (confirmed < ledger.confirmedThrough || confirmed > ledger.appended()) {
      throw new PromiseBroken(
          Promise.CONFIRMED_IS_A_PREFIX,
          "confirmed through " + ledger.confirmedThrough + ", then through " + confirmed);
    }
    while (ledger.confirmedThrough < confirmed) {
      ClientWrite write = ledger.get(ledger.confirmedThrough + 1);
      if (!hasHadQuorum(write)) {
        throw new PromiseBroken(
            Promise.CONFIRMED_IS_A_PREFIX,
            "confirmed through " + confirmed + ", and " + write + " held by " + holders(write));
      }
      if (write.toldUnconfirmed) {
        world.tally.note(Happening.CONFIRMED_LATER);
      }
      ledger.confirmedThrough++;
    }
    ledger.completions.check(leader);
  }
}
