package io.quorate.core.sim.world;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import java.util.Objects;

/**
 * A request of one node to another.
 *
 * @param message a heartbeat, an append, a snapshot chunk, a vote request, a pull or {@link
 *     TimeoutNow}
 * @param sentNanos on the sender's clock
 * @param members the sender's membership, which travels with a heartbeat
 */
public record PeerRequest(
    SimNode sender, SimNode receiver, Object message, long sentNanos, Membership members) {

  /** A leader's invitation to take over. */
  public record TimeoutNow(Leadership from) {}

  /** A request that is sent now. */
  static PeerRequest of(SimNode sender, SimNode receiver, Object message) {

    return new PeerRequest(
        sender,
        receiver,
        message,
        sender.nowNanos(),
        Objects.requireNonNull(sender.node().state().membership()));
  }

  /** The leadership that the sender leads or runs for; {@link Leadership#NONE} in a probe. */
  public Leadership leadership() {
    if (message instanceof Heartbeat heartbeat) {
      return heartbeat.leadership();
    } else if (message instanceof Append append) {
      return append.leadership();
    } else if (message instanceof SnapshotChunk chunk) {
      return chunk.head().leadership();
    } else if (message instanceof VoteRequest request) {
      return request.proposed();
    } else if (message instanceof Pull pull) {
      return pull.leadership();
    }
    return ((TimeoutNow) message).from();
  }

  /** Whether the reply to this heartbeat says that the receiver follows the sender. */
  public boolean isFollowedIn(Reply reply) {
    return message instanceof LeaderHeartbeat
        && (reply.verdict() == Reply.Verdict.ACCEPTED || reply.verdict() == Reply.Verdict.FULL);
  }
}
