package io.quorate.peer.link;

import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the messages of elections at level DEBUG: epochs and versions, never keys or values. */
public final class ElectionLog {

  private static final Logger LOG = LoggerFactory.getLogger(ElectionLog.class);

  private ElectionLog() {}

  /** A node that does not lead has got a reply to its probe. */
  static void onProbeReply(String node, Reply reply) {
    LOG.debug("{} replied to a probe: {}", node, describe(reply));
  }

  static void onVoteRequested(String node, VoteRequest request) {
    LOG.debug("requesting the vote of {} for {}", node, request.proposed());
  }

  static void onVoteReply(String node, VoteRequest request, Reply reply) {
    LOG.debug(
        "{} replied to the vote request for {}: {}", node, request.proposed(), describe(reply));
  }

  static void onInvited(String node) {
    LOG.debug("inviting {} to start an election", node);
  }

  /** This node has decided on another node's request. */
  public static void onVoteDecided(VoteRequest request, Reply reply) {
    LOG.debug(
        "this node replied to the vote request for {}: {}", request.proposed(), describe(reply));
  }

  private static String describe(Reply reply) {
    return reply.verdict()
        + "; "
        + reply.describeData()
        + (reply.intact() ? "" : ", but is not intact")
        + "; last voted for "
        + reply.votedFor()
        + "; bound by a read lease for "
        + TimeUnit.NANOSECONDS.toMillis(reply.readLeaseLeftNanos())
        + " ms";
  }
}
