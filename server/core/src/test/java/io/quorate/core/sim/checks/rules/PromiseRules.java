package io.quorate.core.sim.checks.rules;

import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that a node keeps the read leases that it has given, in all of its processes. */
final class PromiseRules implements Observer {

  /** Times are on the clock of the node that gave the read lease. */
  private record Promise(Leadership holder, long givenNanos, long untilNanos) {}

  private final SimWorld world;

  /** For each incarnation, the read lease that lasts longest, of those since its latest vote. */
  private final Map<NodeMonitor, Promise> promises = new HashMap<>();

  /** Each incarnation, entered epoch and vote with which a restart has been tried. */
  private final Set<List<Object>> tried = new HashSet<>();

  PromiseRules(SimWorld world) {
    this.world = world;
  }

  private static long withMargin(long nanos) {
    return nanos + nanos / 20;
  }

  /** A new process cannot know when its predecessor gave the read lease, or for how long. */
  @Override
  public void onStarted(SimNode node) {
    long nowNanos = node.nowNanos();
    long untilNanos = nowNanos + withMargin(world.priorReadLeaseNanos);
    promises.computeIfPresent(
        node.monitor(), (monitor, given) -> new Promise(given.holder(), nowNanos, untilNanos));
  }

  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    SimNode node = arrival.receiver();
    Promise promise = promises.get(node.monitor());
    if (promise != null && promise.givenNanos() < arrival.nanos()) {
      requireReported(node, promise, reply);
    }
    if (arrival.message() instanceof LeaderHeartbeat heartbeat
        && arrival.request().isFollowedIn(reply)
        && reply.hasIntactData()
        && node.node().state().votedFor().equals(heartbeat.leadership())) {
      long untilNanos = arrival.nanos() + withMargin(heartbeat.requestedReadLeaseNanos());
      var renewed = new Promise(heartbeat.leadership(), arrival.nanos(), untilNanos);
      requireReported(node, renewed, reply);
      if (promise == null
          || !promise.holder().equals(renewed.holder())
          || promise.untilNanos() < untilNanos) {
        promises.put(node.monitor(), renewed);
      }
      if (world.plan.durable()
          && tried.add(List.of(node.monitor(), reply.leadership(), reply.votedFor()))) {
        requireKeptAfterCrash(node, renewed);
      }
    }
  }

  /** Few nodes restart, and get a vote request, within the first read leases of an epoch. */
  private void requireKeptAfterCrash(SimNode node, Promise promise) {
    var rival =
        new VoteRequest(
            new Leadership(promise.holder().epoch() + 1, 1),
            Leadership.NONE,
            /* force= */ false,
            world.plan.initialMinimum(),
            world.plan.readLeaseNanos(),
            /* membersEpoch= */ Long.MAX_VALUE);
    Node restarted = node.restartOnTrial();
    restarted.peers().onVoteRequest(rival, reply -> {}, promise.untilNanos() - 1);
    if (promise.untilNanos() > node.nowNanos()
        && restarted.state().votedFor().equals(rival.proposed())) {
      throw new InvariantViolation(
          Invariant.PROMISE_REMEMBERED, node + " would forget " + promise + " in a crash");
    }
  }

  /** A candidate takes a node that reports no read lease for one that is free to vote. */
  private static void requireReported(SimNode node, Promise promise, Reply reply) {
    if (node.nowNanos() + reply.readLeaseLeftNanos() < promise.untilNanos()) {
      throw new InvariantViolation(
          Invariant.PROMISE_REMEMBERED,
          node + " has given " + promise + ", and replies at " + node.nowNanos() + ": " + reply);
    }
  }

  @Override
  public void onVote(SimNode node, VoteRequest request) {
    Promise promise = promises.remove(node.monitor());
    Ledger resigned = world.oracle.ledger(request.resigned());
    if (promise != null
        && node.nowNanos() < promise.untilNanos()
        && !request.force()
        && !isReleased(promise, resigned)) {
      throw new InvariantViolation(
          Invariant.NO_VOTE_IN_PROMISE,
          node + " has given " + promise + ", and votes on " + request);
    }
    if (resigned != null
        && resigned.leader != node
        && world.oracle.ledgerOf(resigned.leader) == resigned) {
      throw new InvariantViolation(
          Invariant.NO_VOTE_IN_PROMISE, resigned.leader + " still leads, despite " + request);
    }
  }

  /** A successor of the holder has outwaited the read lease, or has had it released. */
  private static boolean isReleased(Promise promise, @Nullable Ledger resigned) {
    return resigned != null
        && (resigned.leadership.equals(promise.holder())
            || resigned.leadership.epoch() > promise.holder().epoch());
  }
}
