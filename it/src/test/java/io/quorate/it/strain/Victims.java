package io.quorate.it.strain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Draws and records the nodes whose disk, links or process a round strains. A load of clients has
 * no victim, because no client may cost another its lock. Only the round's thread draws.
 */
final class Victims {

  /** One draw in this many ignores {@link #preferred}. */
  private static final int STRAY_ODDS = 8;

  private final List<NodeMonitor> nodes;
  private final SplittableRandom random;

  /** Gets most strains, so that most rounds leave a majority healthy. Never reserved. */
  private final NodeMonitor preferred;

  private final List<NodeMonitor> unreserved;
  private final Set<NodeMonitor> strained = ConcurrentHashMap.newKeySet();

  private volatile boolean allLinksStrained;

  /**
   * @param nodes with the leader first
   */
  Victims(List<NodeMonitor> nodes, SplittableRandom random) {
    this.nodes = nodes;
    this.random = random;
    this.preferred = nodes.get(random.nextBoolean() ? 0 : random.nextInt(1, nodes.size()));
    this.unreserved = new ArrayList<>(nodes);
  }

  /** Draws the leader or a follower, but not a reserved one. */
  NodeMonitor draw() {
    return strainOneOf(random.nextInt(STRAY_ODDS) == 0 ? unreserved : List.of(preferred));
  }

  /**
   * As {@link #draw}, for a strain on all links of the node. Those of the leader are the links over
   * which each follower gets its writes, so all followers fall behind. That is listed under "Not
   * promised".
   */
  NodeMonitor drawWithLinks() {
    NodeMonitor victim = draw();
    if (victim.equals(nodes.get(0))) {
      allLinksStrained = true;
    }
    return victim;
  }

  /** Draws a follower that no later strain gets: a node cannot restart on a hung disk. */
  NodeMonitor reserveFollower() {
    List<NodeMonitor> followers = new ArrayList<>(unreserved.subList(1, unreserved.size()));
    followers.remove(preferred);
    NodeMonitor victim = strainOneOf(followers);
    unreserved.remove(victim);
    return victim;
  }

  private NodeMonitor strainOneOf(List<NodeMonitor> candidates) {
    NodeMonitor victim = candidates.get(random.nextInt(candidates.size()));
    strained.add(victim);
    return victim;
  }

  boolean areMinority() {
    return !allLinksStrained && 2 * strained.size() < nodes.size();
  }

  /** The nodes that have not been drawn, with the likeliest next victim last. */
  List<NodeMonitor> spared() {
    return nodes.stream()
        .filter(node -> !strained.contains(node))
        .sorted(Comparator.comparing(preferred::equals))
        .toList();
  }
}
