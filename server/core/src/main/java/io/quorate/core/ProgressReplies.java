package io.quorate.core;

import io.quorate.core.data.Membership;
import io.quorate.core.follower.Follower;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Responder;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the replies to heartbeats and pre-vote requests. Such a reply reports the node's progress,
 * so it normally waits until that is persisted. On a slow disk it reports the progress that is
 * persisted already, and leaves at once. Otherwise the node would seem unreachable, and a leader
 * whose followers all have slow disks would lose its read lease.
 *
 * <p>A reply always waits for an unpersisted vote, epoch or membership. Its receiver counts on
 * those, and a crash must not take them back. Owned by {@link PeerRequestHandler}.
 */
final class ProgressReplies {

  /** The node's state when its log was at this position. */
  private record Sample(long position, Responder responder, @Nullable Membership members) {}

  /** A reply that waits for the disk, and the one that may replace it. */
  private record Held(HeartbeatReply substitute, Consumer<HeartbeatReply> respond) {}

  private final NodeState state;
  private final Follower follower;
  private final PersistenceWaits persistence;
  private final DiskMonitor disk;

  /** Each of these also waits in {@link #persistence}, in the same order. */
  private final ArrayDeque<Held> oldestFirst = new ArrayDeque<>();

  private @Nullable Sample persisted;
  private @Nullable Sample unpersisted;

  ProgressReplies(
      NodeState state, Follower follower, PersistenceWaits persistence, DiskMonitor disk) {
    this.state = state;
    this.follower = follower;
    this.persistence = persistence;
    this.disk = disk;
  }

  /**
   * A node that may soon run itself reports all its progress, or each candidate would rank itself
   * first. But a switchover does not wait for its leader, nor for a follower whose disk stays slow.
   */
  void sendToCandidate(HeartbeatReply reply, Consumer<HeartbeatReply> respond) {
    if (reply.leading() || (reply.readLeaseLeftNanos() > 0 && disk.staysSlow())) {
      send(reply, respond);
    } else {
      persistence.afterPersisted(() -> respond.accept(reply));
    }
  }

  @SuppressWarnings("ReferenceEquality") // two requests may get equal replies
  void send(HeartbeatReply reply, Consumer<HeartbeatReply> respond) {
    HeartbeatReply substitute = disk.isWaiting() ? withPersistedProgress(reply) : null;
    if (substitute == null) {
      persistence.afterPersisted(() -> respond.accept(reply));
    } else if (disk.speed().isSlow()) {
      respond.accept(substitute);
    } else {
      Held held = new Held(substitute, respond);
      oldestFirst.add(held);
      persistence.afterPersisted(
          () -> {
            if (oldestFirst.peek() == held) {
              oldestFirst.remove();
              respond.accept(reply);
            }
          });
    }
  }

  /** Null if the reply depends on more unpersisted records than those of its progress. */
  private @Nullable HeartbeatReply withPersistedProgress(HeartbeatReply reply) {
    Sample sample = persisted;
    boolean onlyProgressDiffers =
        sample != null
            && sample.responder().votedFor().equals(reply.votedFor())
            && sample.responder().holdings().leadership().equals(reply.leadership())
            && sample.responder().holdings().intact() == reply.intact()
            && Objects.equals(sample.members(), state.membership());
    return sample != null && onlyProgressDiffers ? reply.with(sample.responder().holdings()) : null;
  }

  void tick(long nowNanos) {
    long position = state.disk().position();
    promoteSample();
    if (unpersisted == null && (persisted == null || persisted.position() < position)) {
      unpersisted = new Sample(position, follower.responder(nowNanos), state.membership());
      promoteSample();
    }
    while (!oldestFirst.isEmpty() && disk.speed().isSlow()) {
      Held held = oldestFirst.remove();
      held.respond().accept(held.substitute());
    }
  }

  private void promoteSample() {
    if (unpersisted != null && unpersisted.position() <= persistence.persisted()) {
      persisted = unpersisted;
      unpersisted = null;
    }
  }
}
