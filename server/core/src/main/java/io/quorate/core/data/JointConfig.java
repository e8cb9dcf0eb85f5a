package io.quorate.core.data;

import java.util.List;

/**
 * The voters and the learner of a cluster. A node is identified by its index among the cluster's
 * URLs, and a set of nodes is a bit mask.
 *
 * <pre>
 *  node      in incoming   in outgoing
 *  voter         yes           yes
 *  joining       yes           no
 *  leaving       no            yes
 *  learner       no            no         becomes a voter once it has caught up
 *  removed       no            no         listed only to be notified of its removal
 * </pre>
 *
 * While the two sets differ, nodes that missed the change could still undo it. An election then
 * needs a quorum in each set, as in joint consensus (Ongaro's dissertation, section 4.3). Unlike
 * there, writes need only the incoming set, because the leader serves none before the change is
 * settled.
 *
 * @param epoch of the leadership that last confirmed this configuration; 0 for a cluster's initial
 *     one
 * @param incoming the voters: bit i is set for node i
 * @param outgoing the voters before the latest change; equal to {@code incoming} once the change is
 *     settled
 * @param learner index of the learner; {@link #NO_NODE} if there is none
 * @param replaced the node to remove when the learner is promoted; {@link #NO_NODE} if there is
 *     none
 */
public record JointConfig(long epoch, long incoming, long outgoing, int learner, int replaced) {

  /** The index that means "no node". */
  public static final int NO_NODE = -1;

  /** A cluster's initial configuration, in which every node is a voter. */
  public static JointConfig initial(int nodes) {
    long all = nodes == Long.SIZE ? -1 : (1L << nodes) - 1;
    return new JointConfig(0, all, all, NO_NODE, NO_NODE);
  }

  /** Whether the bit mask contains the node. */
  public static boolean contains(long nodes, int node) {
    return node != NO_NODE && (nodes >> node & 1) != 0;
  }

  /** The number of voters. */
  public int size() {
    return Long.bitCount(incoming);
  }

  /** Whether the latest change can no longer be undone. */
  public boolean isSettled() {
    return incoming == outgoing;
  }

  /** Whether a change is unsettled, or a learner awaits its promotion. */
  public boolean isChanging() {
    return !isSettled() || learner != NO_NODE;
  }

  /** Whether the node is an incoming voter or the learner. */
  public boolean isVoterOrLearner(int node) {
    return contains(incoming, node) || (node != NO_NODE && node == learner);
  }

  /** Whether the node has been removed, and only remains to be notified. */
  boolean isRemoved(int node) {
    return !isVoterOrLearner(node) && !contains(outgoing, node);
  }

  /** A copy that is confirmed by the leadership of this epoch. */
  JointConfig atEpoch(long newEpoch) {
    return new JointConfig(newEpoch, incoming, outgoing, learner, replaced);
  }

  JointConfig settled() {
    return new JointConfig(epoch, incoming, incoming, learner, replaced);
  }

  /** A copy with the nodes renumbered in this order. Nodes that are not listed are dropped. */
  JointConfig reordered(List<Integer> nodes) {
    long newIncoming = 0;
    long newOutgoing = 0;
    for (int index = 0; index < nodes.size(); index++) {
      newIncoming |= contains(incoming, nodes.get(index)) ? 1L << index : 0;
      newOutgoing |= contains(outgoing, nodes.get(index)) ? 1L << index : 0;
    }
    return new JointConfig(
        epoch, newIncoming, newOutgoing, nodes.indexOf(learner), nodes.indexOf(replaced));
  }
}
