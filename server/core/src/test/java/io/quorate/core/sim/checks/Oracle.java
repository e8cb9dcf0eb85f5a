package io.quorate.core.sim.checks;

import io.quorate.core.Cores;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Waiter;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Reply;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.EventCounts;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants against the responses that clients receive and against the nodes' stores
 * and disks. The oracle counts the copies of a write there, and not in the leader's record of
 * acknowledgements.
 *
 * <p>A quorum is counted over known incarnations: for each node, the newest one whose heartbeat
 * reply has reached the leader. A dead incarnation counts with its final state until the leader can
 * know of its successor, because no leader can do better.
 */
public final class Oracle {

  private static final Set<Refusal.Kind> IDEMPOTENCY_REFUSALS =
      EnumSet.of(Refusal.Kind.OTHER_PAYLOAD, Refusal.Kind.TOO_MANY_RECEIPTS);

  private final SimWorld world;
  private final Map<Leadership, Ledger> ledgers = new HashMap<>();
  private final Set<Long> epochs = new HashSet<>();

  public final List<Key> keys = new ArrayList<>();
  private final ReadCheck reads = new ReadCheck(this);
  private final ConditionCheck conditions = new ConditionCheck(this);
  public final ExpiryCheck expiries;
  final GraceCheck grace;
  public final AtomicityCheck atomicity = new AtomicityCheck(this);
  public final IdempotencyCheck idempotency;
  public final SequenceCheck sequences;
  public final SerializabilityCheck serial;
  public final Elections elections = new Elections();
  final CompletenessCheck completeness;
  final UncleanFlagCheck uncleanFlags;
  public final MembershipCheck members = new MembershipCheck();
  public final MinimumCheck minimum;
  public final SettingsCheck settings;
  public final DefaultQuorums defaults;
  public final ReadLeaseCheck readLeases;
  final LeaseCheck leases;
  public final ZoneCheck zones;
  public final WaitCheck waits;
  public final ListCheck lists;
  private final AppendedCheck appended;
  private final AdmissionCheck admissions;
  public final ReadYourWritesCheck readYourWrites;

  private @Nullable SimNode replyReceiver;
  private int replyingFollower = CompletionCheck.NOBODY;

  public Oracle(SimWorld world) {
    this.world = world;
    this.completeness = new CompletenessCheck(world, this);
    this.uncleanFlags = new UncleanFlagCheck(world);
    this.readYourWrites = new ReadYourWritesCheck(world);
    this.minimum = new MinimumCheck(world);
    this.settings = new SettingsCheck(world);
    this.defaults = new DefaultQuorums(world);
    this.zones = new ZoneCheck(world);
    this.waits = new WaitCheck(world);
    this.lists = new ListCheck(world);
    this.readLeases = new ReadLeaseCheck(world);
    this.leases = new LeaseCheck(world, this);
    this.expiries = new ExpiryCheck(world, this);
    this.grace = new GraceCheck(world);
    this.idempotency = new IdempotencyCheck(world, this);
    this.serial = new SerializabilityCheck(world, this);
    this.admissions = new AdmissionCheck(world);
    this.sequences = new SequenceCheck(world);
    this.appended = new AppendedCheck(world, this, conditions, expiries);
    for (int key = 0; key < world.plan.keys(); key++) {
      keys.add(Key.of("key" + key));
    }
  }

  public @Nullable Ledger ledger(Leadership leadership) {
    return ledgers.get(leadership);
  }

  /** The ledger of this node's leadership; null if the node does not lead. */
  public @Nullable Ledger ledgerOf(SimNode node) {
    Leader leader = node.isRunning() ? Cores.leaderOrNull(node.node()) : null;
    Ledger ledger = leader == null ? null : ledgers.get(leader.leadership());
    if (ledger != null) {
      ledger.sampleClock();
    }
    return ledger;
  }

  EventCounts events() {
    return world.events;
  }

  /** Called after each step of a node. */
  public void observe(SimNode node) {
    elections.observe(node);
    members.observe(node);

    observeLeadership(node);
    observeAppended(node);
    node.monitor().check();
    waits.observe(node);
    Ledger ledger = ledgerOf(node);
    if (ledger != null) {
      observeServing(node, ledger);
      minimum.observe(node, ledger);
      checkLeader(node.leader(), ledger);
      if (ledger.served) {
        atomicity.confirmed(node.leader(), ledger);
        leases.observeConfirmed(ledger);
        grace.observe(ledger);
        serial.observe(node.leader(), ledger);
      }
    } else {
      observeLastPolicy(node);
    }
    observeEntered(node);
    world.tell(observer -> observer.onStep(node));
  }

  /** A leader may issue a policy, and then append queued writes in the same step. */
  public void observePolicy(SimNode node) {
    Ledger ledger = ledgerOf(node);
    if (ledger != null && !ledger.policy.equals(node.node().state().policy())) {
      observeAppended(node);
      minimum.observe(node, ledger);
    }
  }

  /** A leader may issue a policy in the same step in which it resigns. */
  private void observeLastPolicy(SimNode node) {
    NodeState state = node.node().state();
    Ledger led = ledgers.get(state.epochState().leadership());
    if (led != null
        && led.leader == node
        && state.policy().epoch() == led.leadership.epoch()
        && state.policy().isNewerThan(led.policy)) {
      minimum.observe(node, led);
    }
  }

  /** Opens a ledger if the node has just become leader. */
  public void observeLeadership(SimNode node) {
    NodeState state = node.node().state();
    EpochState epochState = state.epochState();
    if (!epochState.ledBySelf()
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
    Ballot ballot = elections.ballot(node, epochState.leadership());
    ballot.close();
    Ledger begun = new Ledger(ballot, epochState.startVersion(), led, inherited, world.plan);
    LeadershipCheck.onBegin(world, begun, ledgers.values());
    members.onBegin(world, begun);
    uncleanFlags.onBegin(begun, epochState.unclean());
    minimum.onBegin(begun, ledgers.values());
    ledgers.put(epochState.leadership(), begun);
    epochs.add(begun.leadership.epoch());
    settings.onBegin(begun);
    WatchCheck.onElected(begun);
    leases.inherited(begun);
    atomicity.inherited(begun);
    idempotency.inherited(begun);
    completeness.onBegin(begun);
    world.tell(observer -> observer.onBegun(begun));
  }

  /** Records the versions that a leader has assigned since the last call. */
  public void observeAppended(SimNode node) {
    Leader leader = Cores.leaderOrNull(node.node());
    Ledger ledger = ledgerOf(node);
    if (leader != null && ledger != null && ledger.appended() < leader.lastVersion()) {
      if (!ledger.served) {
        observeServing(node, ledger);
      }
      if (!ledger.served) {
        throw new InvariantViolation(
            Invariant.ENTERED_BEFORE_SERVICE, ledger.leadership + " appends before it serves");
      }
      appended.observe(node, leader, ledger);
    }
  }

  /** Checks that a node remembers the receipts it must keep. */
  public void checkReceipts(SimNode node) {
    NodeState state = node.node().state();
    Ledger entered = ledgers.get(state.epochState().leadership());
    if (entered != null && node.monitor().installs.mustBeSettled(state)) {
      idempotency.checkReceipts(state, entered, node.toString());
      sequences.checkCovered(state, entered, node.toString());
    }
  }

  private void observeServing(SimNode node, Ledger ledger) {
    if (!ledger.served && node.leader().servingState().isServing()) {
      ledger.served = true;
      ledger.servingSinceNanos = world.timeline.nowNanos();
      world.events.record(SimEvent.LEADERSHIP_SERVED);
      world.trace(() -> node + " serves " + ledger.leadership);
      long others =
          ledger.entered.stream()
              .map(world.nodes::get)
              .filter(each -> each != node)
              .filter(each -> each.isIn(ledger.members, ledger.members.config().incoming()))
              .count();
      if (world.plan.durable()
          && others
              < Math.min(
                  world.plan.followers(),
                  ledger.members.policy().minimumOr(world.plan.initialMinimum()))) {
        throw new InvariantViolation(
            Invariant.ENTERED_BEFORE_SERVICE,
            ledger.leadership + " serves, entered by " + ledger.entered);
      }
      LeadershipCheck.onServing(world, ledger);
      minimum.onServing(ledger);
      world.tell(observer -> observer.onServing(ledger));
    }
  }

  /** Records the epoch that the node has durably entered. */
  private void observeEntered(SimNode node) {
    Ledger entered = ledgers.get(node.monitor().durableState().epochState().leadership());
    if (entered != null) {
      entered.entered.add(node.index);
      entered.persistedThrough[node.index] =
          Math.max(
              entered.persistedThrough[node.index], node.monitor().durableState().appliedVersion());
      entered.processes.add(node.monitor());
      admissions.onEntered(node.monitor(), entered);
    }
  }

  /** Records the sender's incarnation just before a current heartbeat reply reaches the leader. */
  public void onHeartbeatReply(SimNode leader, SimNode from, Reply reply) {
    Ledger ledger = ledgerOf(leader);
    NodeMonitor process = from.monitorOrNull();
    if (ledger == null || process == null || reply.process().incarnation() != from.incarnation()) {
      return;
    }
    NodeMonitor before = ledger.known[from.index];
    if (before == process) {
      return;
    }
    recordQuorums();
    ledger.known[from.index] = process;

    if (before != null) {
      world.events.record(SimEvent.RESET_BY_NEW_INCARNATION);
    }
  }

  /** Records which writes have a quorum now. Runs before any node may lose data. */
  public void recordQuorums() {
    ledgers.values().forEach(ledger -> ledger.awaitingQuorum.removeIf(this::hasHadQuorum));
  }

  /** Whether the write's quorum holds the complete write now, or has held it. */
  boolean hasHadQuorum(ClientWrite write) {
    if (!write.hadQuorum) {
      write.maxHolders = Math.max(write.maxHolders, holders(write));
      write.hadQuorum = write.maxHolders >= write.required;
    }
    return write.hadQuorum;
  }

  /**
   * Whether readers may see the write: it has had its quorum, or it has been stuck while no
   * election could lose it. Must be called after the step in which a write becomes visible, because
   * a follower that returns ends the evidence.
   */
  boolean mayBeVisible(ClientWrite write) {
    if (hasHadQuorum(write) || write.released) {
      return true;
    }
    NodeMonitor process = write.ledger.leader.monitorOrNull();
    write.released =
        process != null
            && process.covers(write)
            && write.maxHolders >= minimum.usableMinimum(write.ledger)
            && Copies.isStuck(write);
    return write.released;
  }

  int holders(ClientWrite write) {
    int holders = 0;
    for (NodeMonitor process : write.ledger.known) {
      holders +=
          process != null && write.ledger.isVoter(process) && process.coversAll(write) ? 1 : 0;
    }
    return holders;
  }

  public void beginReplyDelivery(SimNode receiver, int peer) {
    replyReceiver = receiver;
    replyingFollower = peer;
  }

  public void endReplyDelivery() {
    replyReceiver = null;
    replyingFollower = CompletionCheck.NOBODY;
  }

  public void onCompleted(ClientRequest request, Waiter.Outcome outcome) {
    ClientWrite write = Objects.requireNonNull(request.appended);
    switch (outcome) {
      case CONFIRMED -> write.batch.forEach(each -> onConfirmed(request, each));
      case UNCONFIRMED -> {
        world.events.record(SimEvent.UNCONFIRMED);
        write.batch.forEach(each -> each.reportedUnconfirmed = true);
        if (request.node.nowNanos() < request.deadlineNanos) {
          requireVisibleWithoutCopies(request, write);
        }
      }
      case UNKNOWN -> world.events.record(SimEvent.UNKNOWN);
    }
  }

  /** Only such a response may end before its deadline, to make room for another request. */
  private void requireVisibleWithoutCopies(ClientRequest request, ClientWrite write) {
    Ledger ledger = ledgerOf(request.node);
    if (ledger == null
        || !request.node.leader().hasConfirmed(write.revision)
        || Copies.areAcknowledged(write, ledger, request.zones)) {
      throw new InvariantViolation(
          Invariant.RESPONSES, request + " unconfirmed before its deadline");
    }
    world.events.record(SimEvent.ENDED_EARLY);
  }

  public void onRefused(ClientRequest request, Refusal refusal) {
    world.events.record(
        switch (refusal.kind()) {
          case NOT_LEADING -> SimEvent.REFUSED_NOT_LEADING;
          case IMPOSSIBLE_QUORUM -> SimEvent.REFUSED_IMPOSSIBLE_QUORUM;
          case TOO_FEW_CONNECTED -> SimEvent.REFUSED_TOO_FEW_CONNECTED;
          case TOO_MANY_WAITING -> SimEvent.REFUSED_TOO_MANY_WAITING;
          case STORE_FULL -> SimEvent.REFUSED_STORE_FULL;
          case DISK_FULL -> SimEvent.REFUSED_DISK_FULL;
          case CONDITION_UNMET -> SimEvent.CONDITION_UNMET;
          case CONDITION_UNCERTAIN -> SimEvent.CONDITION_UNCERTAIN;
          case OTHER_PAYLOAD -> SimEvent.REFUSED_OTHER_PAYLOAD;
          case TOO_MANY_RECEIPTS -> SimEvent.REFUSED_TOO_MANY_RECEIPTS;
          case SEQUENCE_SUPERSEDED -> SimEvent.SEQUENCE_SUPERSEDED;
          case SEQUENCE_EXPIRED -> SimEvent.SEQUENCE_EXPIRED;
          case SEQUENCE_AHEAD -> SimEvent.SEQUENCE_AHEAD;
          case NOT_A_NUMBER -> SimEvent.REFUSED_NOT_A_NUMBER;
          case OVERFLOW -> SimEvent.REFUSED_OVERFLOW;
          case RESULTS_TOO_LARGE ->
              throw new InvariantViolation(Invariant.RESPONSES, request + ": " + refusal);
          case SEQUENCE_UNSUPPORTED ->
              throw new InvariantViolation(Invariant.SEQUENCES, request + ": " + refusal);
          case NO_SUCH_LEASE, LEASE_CONFLICT, TOO_MANY_LEASED_KEYS -> SimEvent.REFUSED_FOR_LEASE;
          case QUEUE_TIMEOUT -> SimEvent.TIMED_OUT_IN_QUEUE;
          case MOVED -> SimEvent.MOVED;
        });
    if (refusal.kind() == Refusal.Kind.DISK_FULL && !request.node.node().state().disk().isFull()) {
      throw new InvariantViolation(
          Invariant.RESPONSES, request + " takes a busy log for a full disk");
    }
    if (request.isList) {
      ListCheck.refused(request, refusal);
    }
    if (refusal.kind() == Refusal.Kind.CONDITION_UNMET) {
      conditions.unmet(ledgerOf(request.node), request);
    }
    if (request.idempotency != null && request.idempotency.id() instanceof Sequence sequence) {
      sequences.refused(sequence, refusal);
    }
    if (request.idempotency != null || IDEMPOTENCY_REFUSALS.contains(refusal.kind())) {
      idempotency.refused(request, refusal);
    }
    if (request.appended != null) {
      throw new InvariantViolation(Invariant.RESPONSES, request + " refused though appended");
    }
  }

  private void onConfirmed(ClientRequest request, ClientWrite write) {
    zones.onConfirmed(request, write);
    Ledger ledger = ledgerOf(request.node);
    if (ledger != null && ledger != write.ledger) {
      if (write.isPromised()) {
        completeness.raiseFloor(write, ledger);
      }
      return;
    }
    ledger = write.ledger;
    if (!hasHadQuorum(write)) {
      throw new InvariantViolation(
          Invariant.CONFIRMED_IS_HELD, write + " confirmed, and held by " + holders(write));
    }
    if (!write.skipsLog && !request.node.monitor().covers(write)) {
      throw new InvariantViolation(
          Invariant.PERSISTED_FIRST, write + " confirmed, but not persisted at its leader");
    }
    minimum.onConfirmed(write);
    write.reportedConfirmed = true;
    if (!world.plan.durable()
        && request.idempotency == null
        && write == write.last()
        && !ledger.mayHaveWaited(write)
        && !leases.concerns(write.key)) {
      boolean causedByReply = replyReceiver == request.node;
      ledger.completions.onConfirmed(
          write, causedByReply ? replyingFollower : CompletionCheck.NOBODY);
    }
    ledger.readFloor[write.key] = ClientWrite.newer(ledger.readFloor[write.key], write);
    readYourWrites.onConfirmed(write);
    if (write.isPromised()) {
      if (write.revision.version() < ledger.newestConfirmed) {
        world.events.record(SimEvent.CONFIRMED_OUT_OF_ORDER);
      }
      ledger.newestConfirmed = Math.max(ledger.newestConfirmed, write.revision.version());
      requireInLaterEpochs(write, ledger);
    }
  }

  /** Requires the write in its branch, after the leadership that confirmed or inherited it. */
  void requireInLaterEpochs(ClientWrite write, Ledger by) {
    completeness.requireInLaterEpochs(write, by);
  }

  public Collection<Ledger> ledgers() {
    return ledgers.values();
  }

  /**
   * Whether two writes may share a revision. Not promised: "In memory, revisions can repeat". With
   * disks, two branches may pick the same epoch.
   */
  public boolean hasDuplicateEpochs() {
    return epochs.size() < ledgers.size();
  }

  /** A client reads the confirmed value of the key at this node. */
  public void readConfirmed(SimNode node, int key) {
    Ledger ledger = ledgerOf(node);
    if (ledger == null || !node.isServing()) {
      return;
    }
    Entry entry = node.leader().store().confirmed(keys.get(key));
    if (!node.holdsReadLease()) {
      world.events.record(SimEvent.READ_WITHOUT_READ_LEASE);
      return;
    }
    reads.check(ledger, key, entry);
    serial.readBatch(node, ledger);
  }

  /** The write that created the entry, in any leadership; throws if there is none. */
  public ClientWrite require(int key, Entry entry, String where) {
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
    throw new InvariantViolation(
        Invariant.ONLY_WHAT_WAS_WRITTEN, where + " has key" + key + " @" + entry.revision());
  }

  /** Whether the write is a delete, or a later delete of the key was appended. */
  public boolean mayBeAbsent(ClientWrite write) {
    return write.isDelete() || hasDelete(write.key, write.revision);
  }

  /** Whether a delete of the key was appended at or after this revision. */
  boolean hasDelete(int key, Revision after) {
    for (Ledger ledger : ledgers.values()) {
      if (ledger.leadership.epoch() >= after.epoch()) {
        for (ClientWrite write : ledger.ofKey(key)) {
          if (write.isDelete() && write.revision.compareTo(after) >= 0) {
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
      throw new InvariantViolation(
          Invariant.CONFIRMED_IS_A_PREFIX,
          "confirmed through " + ledger.confirmedThrough + ", then through " + confirmed);
    }
    while (ledger.confirmedThrough < confirmed) {
      ClientWrite write = ledger.get(ledger.confirmedThrough + 1);
      if (!mayBeVisible(write)) {
        throw new InvariantViolation(
            Invariant.CONFIRMED_IS_A_PREFIX,
            "confirmed through " + confirmed + ", and " + write + " held by " + holders(write));
      }
      if (!write.hadQuorum) {
        world.events.record(SimEvent.RELEASED);
      } else if (write.reportedUnconfirmed) {
        world.events.record(SimEvent.CONFIRMED_LATER);
      }
      ledger.confirmedThrough++;
    }
    ledger.completions.check(leader);
  }
}
