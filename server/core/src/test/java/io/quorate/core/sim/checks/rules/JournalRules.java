package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Membership;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a restart forgets nothing: the log holds all that a process holds, a checkpoint holds
 * all that the log did, and nothing is promised before it is persisted. Also passes states to the
 * {@link StateRules}: after each start, checkpoint and change of epoch, and at intervals.
 */
final class JournalRules implements Observer {

  private static final int INSPECTION_INTERVAL_TICKS = 8;

  /** The state of a process when its log ended at this position. */
  private record Sample(long position, DurableState state) {}

  private static final class ProcessRecord {

    /** The samples whose position is not persisted yet, oldest first. */
    final ArrayDeque<Sample> samples = new ArrayDeque<>();

    DurableState.Head head;
    boolean installs;
    int ticks;

    ProcessRecord(NodeState state) {
      this.head = DurableState.Head.of(state);
    }
  }

  private final SimWorld world;
  private final StateRules stateRules;
  private final Map<SimNode, ProcessRecord> processes = new HashMap<>();

  JournalRules(SimWorld world) {
    this.world = world;
    this.stateRules = new StateRules(world);
  }

  private ProcessRecord processOf(SimNode node) {
    return Objects.requireNonNull(processes.get(node));
  }

  @Override
  public void onStarted(SimNode node) {
    processes.put(node, new ProcessRecord(node.node().state()));
    SimDisk disk = node.disk();
    if (disk != null) {
      checkRecovered(node.node().state(), disk, node + " after its start");
    }
  }

  /** Few crashes come right after a checkpoint, so each is read as if one did. */
  @Override
  public void onCheckpoint(SimNode node, SimDisk disk) {
    checkRecovered(disk.recoverable(), disk, node + "'s checkpoint");
  }

  private void checkRecovered(NodeState recovered, SimDisk disk, String where) {
    requireInLog(DurableState.of(recovered, world.oracle.keys), disk, where);
    stateRules.checkWithReceipts(recovered, where);
  }

  @Override
  public void onStep(SimNode node) {
    ProcessRecord process = processOf(node);
    NodeState state = node.node().state();
    DurableState.Head before = process.head;
    process.head = DurableState.Head.of(state);
    boolean hasInstalled = process.installs && !state.incoming().isInProgress();
    process.installs = state.incoming().isInProgress();
    if (hasInstalled || !before.epochState().equals(state.epochState())) {
      sample(node, DurableState.of(state, world.oracle.keys));
      stateRules.checkWithReceipts(state, node.toString());
    } else if (!before.hasPromisesOf(process.head)) {
      sample(node, new DurableState(process.head, null));
    }
  }

  @Override
  public void onTick(SimNode node) {
    if (++processOf(node).ticks % INSPECTION_INTERVAL_TICKS == 0) {
      sample(node, DurableState.of(node.node().state(), world.oracle.keys));
      stateRules.check(node.node().state(), node.toString());
    }
  }

  private void sample(SimNode node, DurableState state) {
    SimDisk disk = node.disk();
    if (disk != null) {
      processOf(node).samples.add(new Sample(disk.position(), state));
      onPersisted(node, disk);
    }
  }

  @Override
  public void onPersisted(SimNode node, SimDisk disk) {
    ArrayDeque<Sample> samples = processOf(node).samples;
    while (!samples.isEmpty() && samples.element().position() == disk.persisted()) {
      requireInLog(samples.remove().state(), disk, node.toString());
    }
  }

  private void requireInLog(DurableState state, SimDisk disk, String where) {
    String difference = state.differenceTo(disk.shadow(), world.oracle.keys);
    if (difference != null) {
      throw new InvariantViolation(
          Invariant.STATE_IS_JOURNALED, where + " differs from its log: " + difference);
    }
  }

  /** A leader counts itself as a holder of all that it has inherited. */
  @Override
  public void onRequestSent(PeerRequest request) {
    if (request.message() instanceof LeaderHeartbeat heartbeat) {
      NodeState durable = request.sender().monitor().durableState();
      Membership members = durable.membership();
      if (!durable.epochState().leadership().equals(heartbeat.leadership())
          || members == null
          || members.config().epoch() != request.members().config().epoch()) {
        throw new InvariantViolation(
            Invariant.PROMISED_AFTER_PERSISTED,
            request.sender() + " leads " + heartbeat.leadership() + " with " + durable.head());
      }
    }
  }

  /** The leader takes the reply as proof that the node keeps its vote, members and policy. */
  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    SimNode node = arrival.receiver();
    PeerRequest request = arrival.request();
    if (!request.isFollowedIn(reply)
        || !node.node().state().votedFor().equals(request.leadership())) {
      return;
    }
    NodeState durable = node.monitor().durableState();
    Membership members = durable.membership();
    if (!durable.votedFor().equals(request.leadership())
        || members == null
        || members.config().epoch() < request.members().config().epoch()
        || request.members().policy().isNewerThan(members.policy())) {
      throw new InvariantViolation(
          Invariant.PROMISED_AFTER_PERSISTED,
          node
              + " accepts "
              + request.members()
              + " of "
              + request.leadership()
              + " with "
              + durable.head());
    }
  }
}
