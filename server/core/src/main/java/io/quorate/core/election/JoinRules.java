package io.quorate.core.election;

import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/** Decides from a node's reply to a pre-vote request whether that node may join the cluster. */
public final class JoinRules {
  private JoinRules() {}

  /**
   * Why the node cannot join, worded to follow its name; null if it can.
   *
   * @param state the state of a node of the cluster
   * @param isMember whether a member has the data directory of the joining node
   */
  public static @Nullable String rejection(
      HeartbeatReply reply, NodeState state, boolean isMember) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      return Peer.describeRefusal(reply);
    } else if (isMember) {
      return "is in this cluster already, under another name";
    } else if (reply.leading()) {
      return "is the leader of another cluster";
    }
    // A removed node's data is expendable, and may be older than any remembered ancestor.
    return reply.isUninitialised() || reply.removed() || state.descendsFrom(reply.leadership())
        ? null
        : "holds data of another cluster: empty its DATA_DIR first";
  }
}
