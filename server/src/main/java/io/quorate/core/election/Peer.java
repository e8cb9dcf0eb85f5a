package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Reply;
import io.quorate.core.state.RequestNumbers;
import org.jspecify.annotations.Nullable;

/** Another node, as a candidate knows it. Owned by {@link Election}. */
final class Peer {

  final int follower;
  final String name;

  /** Its latest reply to a heartbeat; null before it has answered. */
  @Nullable Reply lastReply;

  /** Its latest reply to a request for its grant; null before it has answered. */
  @Nullable Reply grant;

  /** Whether the last request was not answered. */
  boolean failed;

  /** Number of the latest request; an answer to an earlier one is ignored. */
  long number;

  long nextNanos;

  /** When it was last asked. */
  long sentNanos;

  /** How long its latest reply to a heartbeat took. */
  long replyNanos;

  /** When it was asked for the grant that it gave. */
  long grantSentNanos;

  private boolean underWay;
  private boolean tried;

  private final RequestNumbers numbers;

  Peer(int follower, String name, RequestNumbers numbers) {
    this.follower = follower;
    this.name = name;
    this.numbers = numbers;
  }

  boolean isIdle(long nowNanos) {
    return !underWay && (!tried || nowNanos >= nextNanos);
  }

  void asks(long nowNanos, long againNanos) {
    underWay = true;
    tried = true;
    number = numbers.next();
    sentNanos = nowNanos;
    nextNanos = nowNanos + againNanos;
  }

  /** If a leader still holds a lease from it, asks again when that ends at the latest. */
  void retryWhenLeaseEnds(Reply reply, long nowNanos) {
    if (reply.leaseLeftNanos() > 0) {
      nextNanos = Math.min(nextNanos, nowNanos + reply.leaseLeftNanos());
    }
  }

  /** Whether the answer is to the latest request, and the first to it. */
  boolean hears(long answered) {
    if (!underWay || answered != number) {
      return false;
    }
    underWay = false;
    failed = false;
    return true;
  }

  void lost() {
    underWay = false;
    failed = true;
  }

  /** Makes it ready for other requests, once the one under way has ended. */
  void restart() {
    failed = false;
    tried = false;
  }

  boolean hasGranted(Leadership candidate) {
    return grant != null
        && grant.verdict() == Reply.Verdict.ACCEPTED
        && grant.votedFor().equals(candidate);
  }

  boolean isUninitialised() {
    return lastReply != null
        && lastReply.verdict() == Reply.Verdict.ACCEPTED
        && lastReply.isUninitialised()
        && lastReply.isEmpty();
  }

  /** Why it has not answered, in words. */
  String silence() {
    return failed ? "does not answer" : "has not answered yet";
  }

  /** Why its answer does not count, in words. */
  static String refusal(Reply reply) {
    return switch (reply.verdict()) {
      case ACCEPTED -> "holds nothing that counts";
      case LEASED -> "still owes a lease to a leader";
      case OTHER_MIN_WRITE_QUORUM -> "has another MIN_WRITE_QUORUM";
      case OTHER_LEASE -> "has another LEASE_MS than this node, or no DATA_DIR";
      case OTHER_LEADERSHIP -> "has granted epoch " + reply.votedFor().epoch() + " to another";
      case OTHER_PROCESS, OTHER_SNAPSHOT -> "has restarted";
      case FULL -> Reply.NO_ROOM;
      case OTHER_MEMBERS -> "knows of a later change of the cluster's nodes";
    };
  }
}
