package io.quorate.core.sim.faults;

import io.quorate.core.data.Membership;
import io.quorate.core.message.Append;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Lets faults follow events at once, such as a restart after a promise, a wipe after an
 * acknowledgement, or a cut in the middle of a handover. Each swarm repeats two such pairs, and
 * tries many others once.
 */
public final class Reactions implements Observer {

  public enum Trigger {
    PROMISE,
    ACKNOWLEDGEMENT,
    CONFIRMATION,
    EXPIRY,
    PRE_VOTE,
    VOTE_REQUEST,
    VOTE,
    PULL,
    ELECTION,
    SERVICE,
    HANDOVER,
    NEW_POLICY_OR_MEMBERS,
    CHUNK,
    LAST_CHUNK,
    CHECKPOINT,
    START;

    /** Whether a healthy cluster has such events all the time. */
    boolean isConstant() {
      return this == PROMISE || this == ACKNOWLEDGEMENT || this == CONFIRMATION || this == EXPIRY;
    }
  }

  private enum Victim {
    /** The node at which the event happens. */
    SUBJECT,
    /** The other end of the message, if there is one. */
    PEER,
    ANY
  }

  private record Blow(AimedFaults.Kind kind, Victim victim) {}

  private static final class Reaction {
    /**
     * Whether the trigger and the blows are drawn again after each use, and after a while without
     * one.
     */
    final boolean varies;

    Trigger trigger = Trigger.START;

    /** The first comes at once, and a second soon after it. */
    List<Blow> blows = List.of();

    /** The cluster gets some time to recover. */
    long notBeforeNanos;

    Reaction(boolean varies) {
      this.varies = varies;
    }
  }

  private static final int FIXED_REACTIONS = 2;
  private static final int VARYING_REACTIONS = 4;

  /** A varying reaction waits this long for its trigger. */
  private static final long PATIENCE_NANOS = 250 * Plan.MILLI;

  private final SimWorld world;
  private final AimedFaults faults;
  private final SplittableRandom random;
  private final List<Reaction> reactions = new ArrayList<>();

  Reactions(SimWorld world, AimedFaults faults) {
    this.world = world;
    this.faults = faults;
    this.random = world.randomFor("reactions");
    for (int i = 0; i < FIXED_REACTIONS + VARYING_REACTIONS; i++) {
      var reaction = new Reaction(/* varies= */ i >= FIXED_REACTIONS);
      draw(reaction);
      reactions.add(reaction);
    }
  }

  private void draw(Reaction reaction) {
    reaction.trigger = Trigger.values()[random.nextInt(Trigger.values().length)];
    reaction.blows = random.nextInt(3) > 0 ? List.of(drawBlow()) : List.of(drawBlow(), drawBlow());
  }

  private Blow drawBlow() {
    Victim victim =
        switch (random.nextInt(6)) {
          case 0, 1, 2 -> Victim.SUBJECT;
          case 3, 4 -> Victim.PEER;
          default -> Victim.ANY;
        };
    return new Blow(AimedFaults.Kind.draw(random), victim);
  }

  private void react(Trigger trigger, SimNode subject, SimNode peer) {
    long nowNanos = world.timeline.nowNanos();
    for (Reaction reaction : reactions) {
      // Events come in runs, and not only the first of a run is of interest.
      if (reaction.trigger == trigger
          && nowNanos >= reaction.notBeforeNanos
          && random.nextBoolean()) {
        world.trace(() -> trigger + " at " + subject + " is followed by " + reaction.blows);
        strike(trigger, reaction.blows, subject, peer);
        reaction.notBeforeNanos =
            nowNanos + random.nextLong((trigger.isConstant() ? 600 : 300) * Plan.MILLI);
        if (reaction.varies) {
          draw(reaction);
        }
      } else if (reaction.varies && nowNanos > reaction.notBeforeNanos + PATIENCE_NANOS) {
        reaction.notBeforeNanos = nowNanos;
        draw(reaction);
      }
    }
  }

  private void strike(Trigger trigger, List<Blow> blows, SimNode subject, SimNode peer) {
    long delayNanos = random.nextLong(Plan.MILLI / 4);
    for (Blow blow : blows) {
      SimNode victim =
          switch (blow.victim()) {
            case SUBJECT -> subject;
            case PEER -> peer;
            case ANY -> world.anyNode(random);
          };
      SimNode other = victim == subject ? peer : subject;
      world.timeline.after(
          delayNanos,
          () -> {
            if (faults.inject(blow.kind(), victim, other)) {
              world.events.recordReaction(trigger, blow.kind());
            }
          });
      delayNanos += random.nextLong(15 * Plan.MILLI);
    }
  }

  @Override
  public void onRequestSent(PeerRequest request) {
    if (request.message() instanceof VoteRequest) {
      react(Trigger.VOTE_REQUEST, request.sender(), request.receiver());
    } else if (request.message() instanceof Pull) {
      react(Trigger.PULL, request.sender(), request.receiver());
    } else if (request.message() instanceof PeerRequest.TimeoutNow) {
      react(Trigger.HANDOVER, request.sender(), request.receiver());
    }
  }

  @Override
  public void onRequestArrived(Arrival arrival) {
    Membership sent = arrival.request().members();
    Membership own = arrival.receiver().node().state().membership();
    if (arrival.message() instanceof LeaderHeartbeat
        && own != null
        && (sent.policy().isNewerThan(own.policy())
            || sent.config().epoch() > own.config().epoch())) {
      react(Trigger.NEW_POLICY_OR_MEMBERS, arrival.receiver(), arrival.request().sender());
    }
  }

  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      return;
    }
    SimNode sender = arrival.request().sender();
    if (arrival.message() instanceof LeaderHeartbeat) {
      react(Trigger.PROMISE, arrival.receiver(), sender);
    } else if (arrival.message() instanceof Probe) {
      react(Trigger.PRE_VOTE, arrival.receiver(), sender);
    } else if (arrival.message() instanceof Append) {
      react(Trigger.ACKNOWLEDGEMENT, arrival.receiver(), sender);
    } else if (arrival.message() instanceof VoteRequest) {
      react(Trigger.VOTE, arrival.receiver(), sender);
    } else if (arrival.message() instanceof SnapshotChunk chunk) {
      react(chunk.last() ? Trigger.LAST_CHUNK : Trigger.CHUNK, arrival.receiver(), sender);
    }
  }

  @Override
  public void onVisible(ClientWrite last) {
    reactAt(last.isExpiry ? Trigger.EXPIRY : Trigger.CONFIRMATION, last.ledger.leader);
  }

  @Override
  public void onBegun(Ledger ledger) {
    reactAt(Trigger.ELECTION, ledger.leader);
  }

  @Override
  public void onServing(Ledger ledger) {
    reactAt(Trigger.SERVICE, ledger.leader);
  }

  @Override
  public void onCheckpoint(SimNode node, SimDisk disk) {
    reactAt(Trigger.CHECKPOINT, node);
  }

  @Override
  public void onStarted(SimNode node) {
    reactAt(Trigger.START, node);
  }

  private void reactAt(Trigger trigger, SimNode node) {
    react(trigger, node, world.anyNode(random));
  }
}
