package io.quorate.core.compare;

import io.quorate.core.data.Invariants;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/** The result of a {@link Comparison}. The leader is node 0, and follower f is node f + 1. */
public final class Findings {

  public static final int LEADER = 0;

  private static final int MAX_DIFFERENCES = 20;

  private final List<NodeFindings> nodes = new ArrayList<>();
  private final List<Difference> differences = new ArrayList<>();

  /** Whether a key differs on which no majority agrees. */
  private boolean undecided;

  /** Whether the last range was compared. Invariant: no range is added after that. */
  private boolean complete;

  Findings(int followers, long voterMask) {
    nodes.add(new NodeFindings(true));
    for (int follower = 0; follower < followers; follower++) {
      nodes.add(new NodeFindings((voterMask & (1L << follower)) != 0));
    }
  }

  public List<NodeFindings> nodes() {
    return nodes;
  }

  /** The first few differences. */
  public List<Difference> differences() {
    return differences;
  }

  /** Whether all nodes were compared completely, and are equal. */
  public boolean allAgree() {
    return differences.isEmpty() && nodes.stream().allMatch(node -> node.skipped == null);
  }

  public Standing standingOf(int node) {
    NodeFindings found = nodes.get(node);
    if (!found.unlikeMajority.isEmpty()) {
      // If most nodes were taken out of service, a few wrong keys would become an outage.
      boolean othersSuffice = isMajority(other -> nodes.get(other).unlikeMajority.isEmpty());
      if (othersSuffice) {
        return Standing.DIVERGED;
      }
      return complete ? Standing.CLEARED : Standing.UNCHANGED;
    }
    boolean proven =
        found.skipped == null
            && !undecided
            && isMajority(other -> nodes.get(other).skipped == null);
    return complete && proven ? Standing.CLEARED : Standing.UNCHANGED;
  }

  void markComplete() {
    complete = true;
  }

  void addRange(Digest ofLeader, Map<Integer, RangeReply> replies, List<Difference> found) {
    Invariants.check(!complete, "complete findings are final");
    Set<Integer> unequal = new HashSet<>();
    for (Difference difference : found) {
      Invariants.check(
          !nodesUnlike(LEADER, difference).isEmpty(), "a difference has unequal copies");
      if (differences.size() < MAX_DIFFERENCES) {
        differences.add(difference);
      }
      for (int node : nodesUnlike(LEADER, difference)) {
        nodes.get(node).unlikeLeader = nodes.get(node).unlikeLeader.with(difference.key());
        unequal.add(node);
      }
      countVotes(difference);
    }
    nodes.get(LEADER).digest.add(ofLeader);
    replies.forEach(
        (node, reply) ->
            nodes.get(node).digest.add(unequal.contains(node) ? reply.digest() : ofLeader));
  }

  /** The leader's copy counts like any other, because it can be the corrupt one. */
  private void countVotes(Difference difference) {
    for (int holder : difference.held().keySet()) {
      List<Integer> others = nodesUnlike(holder, difference);
      if (isMajority(
          node ->
              nodes.get(node).trusted
                  && difference.held().containsKey(node)
                  && !others.contains(node))) {
        for (int node : others) {
          nodes.get(node).unlikeMajority = nodes.get(node).unlikeMajority.with(difference.key());
        }
        return;
      }
    }
    undecided = true;
  }

  private static List<Integer> nodesUnlike(int holder, Difference difference) {
    Map<Integer, Optional<Fingerprint>> held = difference.held();
    return held.keySet().stream()
        .filter(node -> !Objects.equals(held.get(node), held.get(holder)))
        .toList();
  }

  /** Whether these nodes are more than half of all voters, reachable or not. */
  private boolean isMajority(IntPredicate included) {
    int margin = 0;
    for (int node = 0; node < nodes.size(); node++) {
      if (nodes.get(node).voter) {
        margin += included.test(node) ? 1 : -1;
      }
    }
    return margin > 0;
  }
}
