package io.quorate.core.election;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteReply;
import io.quorate.core.state.RequestNumbers;
import org.jspecify.annotations.Nullable;

/** A candidate's view of one other node. Owned by {@link Election}. */
final class Peer {

  /** Delays vary, so a request is timed to arrive one part in this many of a round trip late. */
  private static final int SLACK_DIVISOR = 16;

  final int index;
  final String name;

  /** The latest reply to a pre-vote request; null if there is none. */
  @Nullable HeartbeatReply preVoteReply;

  /** The latest reply to a vote request; null if there is none. */
  @Nullable VoteReply voteReply;

  /** Whether the latest request failed or timed out. */
  boolean failed;

  /** Number of the latest request. Replies to earlier ones are ignored. */
  long requestNumber;

  long nextRequestNanos;

  /** When the latest request was sent. */
  long sentNanos;

  /** The round-trip time of the latest pre-vote request, or of the slowest vote request since. */
  long roundTripNanos;

  /** When the request was sent that {@link #voteReply} replies to. */
  long voteRequestedNanos;

  /** The process that sent the latest pre-vote reply, and when its first one arrived. */
  private ProcessIdentity process = ProcessIdentity.NONE;

  private long firstReplyNanos;

  /** How long that process had been reachable, at least, when it sent its latest pre-vote reply. */
  long reachableNanos;

  /** Invariant: at most one request is in flight, so {@link #sentNanos} belongs to each reply. */
  private boolean inFlight;

  private boolean tried;

  private final RequestNumbers numbers;

  Peer(int index, String name, RequestNumbers numbers) {
    this.index = index;
    this.name = name;
    this.numbers = numbers;
  }

  boolean isIdle(long nowNanos) {
    return !inFlight && (!tried || nowNanos >= nextRequestNanos);
  }

  void onRequestSent(long nowNanos, long retryNanos) {
    Invariants.check(!inFlight, "a candidate has one request in flight to each peer");
    inFlight = true;
    tried = true;
    requestNumber = numbers.next();
    sentNanos = nowNanos;
    nextRequestNanos = nowNanos + retryNanos;
  }

  void onPreVoteReply(HeartbeatReply reply, long nowNanos) {
    if (!reply.process().equals(process)) {
      process = reply.process();
      firstReplyNanos = nowNanos;
    }
    preVoteReply = reply;
    reachableNanos = Math.max(0, sentNanos - firstReplyNanos);
    roundTripNanos = nowNanos - sentNanos;
    retryWhenReadLeaseEnds(reply, nowNanos);
  }

  /**
   * If a read lease binds the peer, times a request to arrive when that expires. No earlier request
   * may still be in flight by then.
   */
  void retryWhenReadLeaseEnds(Reply reply, long nowNanos) {
    long tripNanos = nowNanos - sentNanos;
    long dueNanos = sentNanos + reply.readLeaseLeftNanos() + tripNanos / SLACK_DIVISOR;
    if (reply.readLeaseLeftNanos() > 0
        && dueNanos < Math.max(nowNanos, nextRequestNanos) + tripNanos) {
      nextRequestNanos = dueNanos;
    }
  }

  /** Completes the request in flight. Returns false for a stale or duplicate reply. */
  boolean acceptReply(long replyNumber) {
    if (!inFlight || replyNumber != requestNumber) {
      return false;
    }
    inFlight = false;
    failed = false;
    return true;
  }

  void onRequestFailed() {
    inFlight = false;
    failed = true;
  }

  /** Allows the next request as soon as the one in flight has completed. */
  void resetBackoff() {
    failed = false;
    tried = false;
  }

  /** The reply of a peer that has voted. */
  VoteReply vote() {
    VoteReply vote = voteReply;
    if (vote == null) {
      throw new IllegalStateException(name + " has not voted");
    }
    return vote;
  }

  boolean hasVotedFor(Leadership candidate) {
    return voteReply != null
        && voteReply.verdict() == Reply.Verdict.ACCEPTED
        && voteReply.votedFor().equals(candidate);
  }

  /** Whether the peer's vote would be late, according to its reply to the pre-vote. */
  boolean hasSlowDisk() {
    return preVoteReply != null && preVoteReply.machine().diskSpeed().isSlow();
  }

  boolean isUninitialised() {
    return preVoteReply != null
        && preVoteReply.verdict() == Reply.Verdict.ACCEPTED
        && preVoteReply.isUninitialised()
        && preVoteReply.isEmpty();
  }

  /** Why there is no reply, worded to follow the peer's name. */
  String describeSilence() {
    return failed ? "does not respond" : "has not responded yet";
  }

  /** Why the reply does not count, worded to follow the peer's name. */
  static String describeRefusal(Reply reply) {
    return switch (reply.verdict()) {
      case ACCEPTED -> "has no usable data";
      case BLOCKED_BY_READ_LEASE -> "is still bound by a leader's lease";
      case MIN_WRITE_QUORUM_MISMATCH -> "has a different MIN_WRITE_QUORUM";
      case READ_LEASE_MISMATCH ->
          "has a different LEASE_MS from this node, or only one of them has DATA_DIR=none";
      case OTHER_LEADERSHIP ->
          "has voted for another candidate in epoch " + reply.votedFor().epoch();
      case WRONG_PROCESS, SEND_AGAIN -> "has restarted";
      case FULL -> Reply.NO_CAPACITY;
      case STALE_MEMBERSHIP -> "has a newer membership";
    };
  }
}
