package io.quorate.core.sim.checks.rules;

import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.message.Reply;
import io.quorate.core.replicate.Followers;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.view.LeaderStatus;
import io.quorate.core.view.WriteView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader counts only the acknowledgements that have reached it, from the current
 * processes of its voters.
 */
final class AcknowledgementRules implements Observer {

  private final SimWorld world;
  private final DeliveredReplies replies;

  /** The node that handles a reply in the current step; null if none does. */
  private @Nullable SimNode receiver;

  /** The visible writes whose quorum has never been acknowledged at one time. */
  private final List<ClientWrite> stuck = new ArrayList<>();

  AcknowledgementRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {
    receiver = request.sender();
  }

  @Override
  public void onStep(SimNode node) {
    LeaderRecord leader = node == receiver ? replies.ofLeader(node) : null;
    receiver = null;
    if (leader == null) {
      return;
    }
    Followers believed = node.leader().followers();
    for (int index = 0; index < leader.followers.size(); index++) {
      FollowerRecord follower = leader.followers.get(index);
      for (long version : new long[] {follower.firstMissing(), leader.ledger.appended()}) {
        if (version > 0
            && believed.hasAcknowledged(index, version)
            && !follower.hasAcknowledged(version)) {
          throw violation(node + " believes that " + follower + " has version " + version);
        }
      }
    }
    if (believed.entered() > leader.countVoters(voter -> voter.entered)) {
      throw violation(node + " believes that " + believed.entered() + " voters are in its epoch");
    }
    LeaderStatus.Pending oldest = node.leader().writes().status().heldBackBy();
    if (oldest != null && oldest.acknowledgements() > leader.holders(oldest.version()).size()) {
      throw violation(node + " counts too many copies of " + oldest);
    }
    checkStuck(leader);
  }

  private void checkStuck(LeaderRecord leader) {
    stuck.removeIf(
        last -> world.oracle.ledgerOf(last.ledger.leader) != last.ledger || hasQuorum(last));
    for (ClientWrite last : stuck) {
      WriteView view =
          last.ledger == leader.ledger
              ? last.ledger.leader.leader().findWrite(last.revision)
              : null;
      if (view != null && view.confirmed()) {
        throw violation(
            last + " counts as confirmed by " + leader.holders(last.revision.version()));
      }
    }
  }

  private boolean hasQuorum(ClientWrite last) {
    return replies.of(last.ledger).holders(last.revision.version()).size() >= last.required;
  }

  /** Whether the write may be visible without its own quorum is for {@code Oracle.mayBeVisible}. */
  @Override
  public void onVisible(ClientWrite last) {
    if (last.required == 0) {
      return;
    }
    LeaderRecord leader = replies.of(last.ledger);
    int holders = leader.holders(last.revision.version()).size();
    int minimum = Math.min(leader.voters.size(), leader.lowestMinimumSince(last.appendedAtNanos));
    if (holders < minimum) {
      throw violation(last + " is visible with " + holders + " copies, at a minimum of " + minimum);
    }
    if (holders < last.required) {
      stuck.add(last);
    }
    if (!last.ledger.leader.monitor().coversAll(last)) {
      throw violation(last + " is visible before its leader has persisted it");
    }
  }

  @Override
  public void onCompleted(ClientRequest request, WriteResult result) {
    ClientWrite last = Objects.requireNonNull(request.appended);
    Ledger ledger = request.replayed ? world.oracle.ledgerOf(request.node) : last.ledger;
    if (ledger == null) {
      return;
    }
    List<SimNode> holders = replies.of(ledger).holders(last.revision.version());
    if (!request.replayed && result.acknowledgements() > holders.size()) {
      throw violation(request + " reports " + result.acknowledgements() + " copies of " + holders);
    }
    holders.add(request.node);
    if (request.outcome == Waiter.Outcome.CONFIRMED
        && ZonePlan.spannedBy(holders) < request.zones) {
      throw violation(request + " is confirmed in " + request.zones + " zones by " + holders);
    }
  }

  /** Without the writes, the target could win only by pulling them from a leader that may fail. */
  @Override
  public void onRequestSent(PeerRequest request) {
    if (request.message() instanceof PeerRequest.TimeoutNow) {
      LeaderRecord leader = Objects.requireNonNull(replies.ofLeader(request.sender()));
      FollowerRecord target = Objects.requireNonNull(leader.of(request.receiver()));
      if (target.firstMissing() <= leader.ledger.appended()) {
        throw new InvariantViolation(
            Invariant.TARGET_IS_CAUGHT_UP,
            target + " is invited without version " + target.firstMissing());
      }
    }
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.COPIES_ARE_CURRENT, what);
  }
}
