package io.quorate.core.data;

import java.util.List;

/**
 * Which nodes of a cluster count in elections and for writes. A node is a bit or an index, by its
 * place among the cluster's URLs.
 *
 * <pre>
 *  member    counts now, and did before
 *  learns    counts neither now nor before; it will once it has caught up
 *  comes     counts now, and did not before
 *  leaves    does not count now, and did before
 *  gone      neither of all that: it is only told so
 * </pre>
 *
 * As long as {@code before} differs from {@code now}, the change could still be undone by nodes
 * that have not heard of it. Until then, elections need enough nodes of both.
 *
 * @param epoch of the leadership that last confirmed this; 0 for the nodes with which a cluster
 *     began
 * @param incoming bit i is set if node i counts
 * @param outgoing the same before the latest change; equal to {@code now} once that is settled
 * @param learner the node that learns; {@link #NOBODY} if none does
 * @param replaced the node that leaves when the learner comes; {@link #NOBODY} if none does
 */
public record JointConfig(long epoch, long incoming, long outgoing, int learner, int replaced) {

  /** Stands for a node where there is none. */
  public static final int NOBODY = -1;

  /** The nodes with which a cluster begins: all count. */
  public static JointConfig ofFirst(int nodes) {
    long all = nodes == Long.SIZE ? -1 : (1L << nodes) - 1;
    return new JointConfig(0, all, all, NOBODY, NOBODY);
  }

  /** Whether the node is in this set of nodes. */
  public static boolean has(long nodes, int node) {
    return node != NOBODY && (nodes >> node & 1) != 0;
  }

  /** How many nodes count. */
  public int size() {
    return Long.bitCount(incoming);
  }

  /** Whether the latest change can no longer be undone. */
  public boolean isSettled() {
    return incoming == outgoing;
  }

  /** Whether a node comes, leaves or is to do so. */
  public boolean isChanging() {
    return !isSettled() || learner != NOBODY;
  }

  /** Whether the node counts now, or learns to. */
  public boolean stays(int node) {
    return has(incoming, node) || (node != NOBODY && node == learner);
  }

  /** Whether the node has left, and only has to be told. */
  boolean isGone(int node) {
    return !stays(node) && !has(outgoing, node);
  }

  /** The same, confirmed by the leadership of this epoch. */
  JointConfig at(long newEpoch) {
    return new JointConfig(newEpoch, incoming, outgoing, learner, replaced);
  }

  JointConfig settled() {
    return new JointConfig(epoch, incoming, incoming, learner, replaced);
  }

  /** The same for nodes in another order. Those that are missing there are no longer known. */
  JointConfig ordered(List<Integer> nodes) {
    long newNow = 0;
    long newBefore = 0;
    for (int place = 0; place < nodes.size(); place++) {
      newNow |= has(incoming, nodes.get(place)) ? 1L << place : 0;
      newBefore |= has(outgoing, nodes.get(place)) ? 1L << place : 0;
    }
    return new JointConfig(epoch, newNow, newBefore, nodes.indexOf(learner), nodes.indexOf(replaced));
  }
}
