package io.quorate.core.sim.checks.rules;

import io.quorate.core.message.Append;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps a {@link LeaderRecord} for each leadership. Observes before the checks that read it. */
final class DeliveredReplies implements Observer {

  private final SimWorld world;
  private final Map<Ledger, LeaderRecord> records = new HashMap<>();

  DeliveredReplies(SimWorld world) {
    this.world = world;
  }

  LeaderRecord of(Ledger ledger) {
    return records.computeIfAbsent(ledger, LeaderRecord::new);
  }

  /** Null unless the node leads an epoch. */
  @Nullable LeaderRecord ofLeader(SimNode node) {
    Ledger ledger = world.oracle.ledgerOf(node);
    return ledger == null ? null : of(ledger);
  }

  @Override
  public void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {
    LeaderRecord leader = ofLeader(request.sender());
    FollowerRecord follower = leader == null ? null : leader.of(request.receiver());
    if (leader == null || follower == null) {
      return;
    }
    if (request.message() instanceof LeaderHeartbeat heartbeat && awaited) {
      follower.onHeartbeatReply(request, heartbeat, reply);
      leader.updateMinimum();
    } else if (request.message() instanceof Append || request.message() instanceof SnapshotChunk) {
      follower.onReply(reply);
    }
  }

  @Override
  public void onPersisted(SimNode node, SimDisk disk) {
    onStep(node);
  }

  @Override
  public void onStep(SimNode node) {
    LeaderRecord leader = ofLeader(node);
    if (leader != null) {
      leader.updateMinimum();
    }
  }
}
