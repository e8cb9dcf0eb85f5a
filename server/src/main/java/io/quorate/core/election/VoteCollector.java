package io.quorate.core.election;
import io.quorate.core.follower.Follower;

import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.Reply;
import io.quorate.core.state.PersistenceWaits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects grants for a candidate's epoch: first from the present leader, so that its leases no
 * longer matter; then from the candidate itself; then, once that grant is persisted, from the
 * others. Owned by {@link Election}.
 */
final class VoteCollector {

  private final ElectionSettings settings;
  private final Leadership candidate;
  private final Electorate electorate;
  private final Follower self;
  private final PersistenceWaits persisting;
  private final Outbox outbox;
  private final long againNanos;

  /** A leadership whose leader has granted this epoch, which ends its leases. */
  private Leadership released;

  private boolean selfGranted;
  private boolean selfPersisted;
  private boolean leased;
  private boolean ignoredLease;

  /** Why it failed; null as long as it has not. */
  private @Nullable String failure;

  /**
   * @param againNanos how long until a node that refused is asked again
   */
  VoteCollector(
      ElectionSettings settings,
      Leadership candidate,
      Electorate electorate,
      Follower self,
      PersistenceWaits persisting,
      Outbox outbox,
      long againNanos) {
    this.settings = settings;
    this.candidate = candidate;
    this.released = settings.released();
    this.electorate = electorate;
    this.self = self;
    this.persisting = persisting;
    this.outbox = outbox;
    this.againNanos = againNanos;
  }

  /** Sends the requests that are due. */
  void request(long nowNanos) {
    Peer leader = electorate.leader();
    if (leader != null && isAwaited(leader)) {
      request(leader, nowNanos);
      return;
    }
    if (!selfGranted) {
      grantSelf(nowNanos);
    }
    if (selfPersisted) {
      electorate.peers().forEach(peer -> request(peer, nowNanos));
    }
  }

  /**
   * Whether its grant may still come: it has not answered, or waits for a lease that it gave to
   * end.
   */
  private static boolean isAwaited(Peer peer) {
    boolean open = peer.grant == null || peer.grant.verdict() == Reply.Verdict.LEASED;
    return open && !peer.failed;
  }

  private VoteRequest request() {
    return new VoteRequest(
        candidate,
        released,
        settings.force(),
        settings.minWriteQuorum(),
        settings.leaseNanos(),
        electorate.membersEpoch());
  }

  private void request(Peer peer, long nowNanos) {
    if (peer.lastReply != null && !isFresh(peer, nowNanos, 2) && peer.isIdle(nowNanos)) {
      peer.asks(nowNanos, againNanos);
      outbox.requestVote(peer.follower, peer.number, request());
    }
  }

  /** Whether it has granted, and was asked no longer ago than a lease divided by {@code part}. */
  private boolean isFresh(Peer peer, long nowNanos, int part) {
    return peer.hasGranted(candidate)
        && (settings.leaseNanos() == 0
            || nowNanos - peer.grantSentNanos <= settings.leaseNanos() / part);
  }

  private void grantSelf(long nowNanos) {
    Reply reply = self.onVoteRequest(request(), nowNanos);
    leased = reply.verdict() == Reply.Verdict.LEASED;
    if (reply.verdict() == Reply.Verdict.OTHER_LEADERSHIP) {
      failure = "this node has granted epoch " + reply.votedFor().epoch() + " to another";
    } else if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      selfGranted = true;
      ignoredLease |= isIgnoring(reply);
      persisting.then(() -> selfPersisted = true);
    }
  }

  private boolean isIgnoring(Reply reply) {
    return settings.force() && released.equals(Leadership.NONE) && reply.leaseLeftNanos() > 0;
  }

  /** A node has answered a request for its grant. */
  void onReply(Peer from, Reply reply, long nowNanos) {
    from.grant = reply;
    from.grantSentNanos = from.sentNanos;
    from.retryWhenLeaseEnds(reply, nowNanos);
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      ignoredLease |= isIgnoring(reply);
      if (from.lastReply != null && from.lastReply.leading()) {
        released = from.lastReply.leadership();
      }
    } else if (reply.verdict() == Reply.Verdict.OTHER_LEADERSHIP
        && reply.votedFor().epoch() >= candidate.epoch()) {
      failure = from.name + " has granted epoch " + reply.votedFor().epoch() + " to another";
    } else if (reply.verdict() == Reply.Verdict.OTHER_MEMBERS && electorate.votes(from)) {
      failure = from.name + " " + Peer.refusal(reply);
    }
    if (failure == null) {
      request(nowNanos);
    }
  }

  /** The other nodes whose grants count, each process once. */
  List<Peer> counted(long nowNanos) {
    return electorate.counting(
        peer -> isFresh(peer, nowNanos, 1) ? peer.grant : null, grant -> true);
  }

  /** Whether all others have granted. */
  boolean allGranted(long nowNanos) {
    return electorate.peers().stream().allMatch(peer -> isFresh(peer, nowNanos, 1));
  }

  /** Whether all nodes that could be reached have granted. */
  boolean allReachedGranted(long nowNanos) {
    return electorate.peers().stream()
        .allMatch(peer -> isFresh(peer, nowNanos, 1) || peer.lastReply == null);
  }

  /** Whether this node's own grant is persisted. */
  boolean isSelfPersisted() {
    return selfPersisted;
  }

  /** Whether this node has not granted because a leader still holds a lease from it. */
  boolean isLeased() {
    return leased;
  }

  /** Whether a node was made to grant while a leader may still hold a lease from it. */
  boolean ignoredLease() {
    return ignoredLease;
  }

  @Nullable String failure() {
    return failure;
  }
}
