package io.quorate.core.story;

import io.quorate.core.Cores;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Refusal;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes to the cluster of a {@link MixUpSimulation} and checks its invariants. Each write has its
 * own key.
 */
final class MixUpOracle {

  enum Invariant {
    /** Every leader that serves has all confirmed writes. */
    WRITES_STAY,
    /** A disk that does not belong in the cluster is not changed by it, and does not change it. */
    KEPT_APART,
    /** The copy of a disk does not count as another follower. */
    COUNTED_ONCE,
    /** All nodes bind the same ID, and a restore draws a new one. */
    ONE_ID,
    /** A restored cluster has none of the writes that came after its backup. */
    RESTORED_EXACTLY,
    /** No epoch from before a restore is used again. */
    NEW_REVISIONS,
    /** Once a mistake is repaired, all nodes have the ID and every write. */
    REPAIRED
  }

  static final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    final Invariant invariant;

    Violation(Invariant violated, String detail) {
      super(violated + ": " + detail);
      this.invariant = violated;
    }
  }

  private static final long WRITE_TIMEOUT_NANOS = 1_000_000_000;

  private final Story story;
  private final List<StoryNode> nodes;
  private final Set<Key> confirmed = new HashSet<>();

  /** The keys that restores have undone. */
  private final Set<Key> undone = new HashSet<>();

  /** The keys of each backup. */
  private final Map<StoryDisk, Set<Key>> backups = new HashMap<>();

  /** The nodes that do not belong in the cluster, and the leadership whose data each has. */
  private final Map<StoryNode, Leadership> intruders = new HashMap<>();

  private final Set<Long> earlierIds = new HashSet<>();
  private long id;
  private long highestEpoch;
  private long highestEpochBeforeRestore;
  private int writes;

  MixUpOracle(Story story, List<StoryNode> nodes) {
    this.story = story;
    this.nodes = nodes;
  }

  void isolate(StoryNode node) {
    intruders.put(node, node.node().state().epochState().leadership());
  }

  void trust(StoryNode node) {
    intruders.remove(node);
  }

  /** A backup of the leader, as a restored disk. */
  StoryDisk backUp() {
    StoryDisk backup = StoryDisk.restoredFrom(leaders().get(0).node().state(), story.nextId());
    Set<Key> keys = new HashSet<>();
    leaders()
        .get(0)
        .node()
        .store()
        .copy(Long.MAX_VALUE)
        .forEachRemaining(entry -> keys.add(entry.key()));
    require(keys.containsAll(confirmed), Invariant.WRITES_STAY, "a backup lacks a confirmed write");
    backups.put(backup, keys);
    return backup;
  }

  void restored(StoryDisk backup) {
    undone.addAll(confirmed);
    confirmed.retainAll(backups.getOrDefault(backup, Set.of()));
    undone.removeAll(confirmed);
    highestEpochBeforeRestore = highestEpoch;
    forgetId();
  }

  void forgetId() {
    earlierIds.add(id);
    id = 0;
  }

  /** Writes a new key at every node that serves. */
  void write(int quorum) {
    for (StoryNode node : leaders()) {
      Key key = Key.of("k" + writes++);
      var change = new Change(key, new byte[1], Condition.NONE, 0);
      int required = Math.min(quorum, followers(node));
      node.put(
          TestRequests.write(
              List.of(change),
              null,
              required,
              story.nowNanos() + WRITE_TIMEOUT_NANOS,
              new Client(key)));
    }
  }

  private static int followers(StoryNode node) {
    Leader leader = Cores.leaderOrNull(node.node());
    return leader == null ? 0 : leader.followers().size();
  }

  /** Checks that a write for all followers is not confirmed while one of them is a clone. */
  void expectUnconfirmedOnAll(Runnable wait) {
    wait.run();
    int before = confirmed.size();
    write(nodes.size());
    wait.run();
    require(confirmed.size() == before, Invariant.COUNTED_ONCE, "a clone completed a quorum");
  }

  private List<StoryNode> members() {
    return nodes.stream().filter(node -> node.isRunning() && !intruders.containsKey(node)).toList();
  }

  private List<StoryNode> leaders() {
    return members().stream().filter(this::serves).toList();
  }

  private boolean serves(StoryNode node) {
    Leader leader = Cores.leaderOrNull(node.node());
    return leader != null
        && leader.servingState().isServing()
        && leader.contact().readableUntilNanos() > story.nowNanos();
  }

  void check() {
    intruders.forEach(this::checkIntruder);
    for (StoryNode node : members()) {
      ClusterIdentity cluster = node.node().state().clusterIdentity().get();
      if (cluster.isBinding()) {
        if (id == 0) {
          id = cluster.id();
        }
        require(
            cluster.id() == id && !earlierIds.contains(id),
            Invariant.ONE_ID,
            node.name + " has " + cluster);
      }
    }
    for (StoryNode leader : leaders()) {
      long epoch = leader.node().state().epochState().leadership().epoch();
      highestEpoch = Math.max(highestEpoch, epoch);
      require(
          epoch > highestEpochBeforeRestore, Invariant.NEW_REVISIONS, "epoch " + epoch + " again");
      require(
          hasAllWrites(leader), Invariant.WRITES_STAY, leader.name + " lacks a confirmed write");
      require(
          undone.stream().allMatch(key -> leader.node().store().newest(key) == null),
          Invariant.RESTORED_EXACTLY,
          leader.name + " has a write from after the backup");
    }
  }

  /** A freshly restored node counts as empty, so the cluster may adopt it. */
  private void checkIntruder(StoryNode node, Leadership own) {
    if (node.isRunning() && !backups.containsKey(node.disk)) {
      Leadership entered = node.node().state().epochState().leadership();
      require(entered.equals(own), Invariant.KEPT_APART, node.name + " has entered " + entered);
    }
  }

  private boolean hasAllWrites(StoryNode node) {
    return confirmed.stream().allMatch(key -> node.node().store().newest(key) != null);
  }

  /** Whether a new write reaches all nodes, and all have bound the ID. */
  boolean hasConverged() {
    int before = confirmed.size();
    write(nodes.size());
    story.run(100);
    return confirmed.size() > before
        && leaders().size() == 1
        && nodes.stream().allMatch(node -> hasAllWrites(node) && node.disk.cluster.isBinding());
  }

  private void require(boolean holds, Invariant invariant, String detail) {
    if (!holds) {
      throw new Violation(invariant, detail + "; " + this);
    }
  }

  @Override
  public String toString() {
    return nodes.stream()
        .filter(StoryNode::isRunning)
        .map(MixUpOracle::describe)
        .collect(Collectors.joining("; "));
  }

  private static String describe(StoryNode node) {
    NodeState state = node.node().state();
    return node.name
        + ": "
        + state.epochState().leadership()
        + ", "
        + state.clusterIdentity().get()
        + ", "
        + node.node().servingState().describe();
  }

  private final class Client implements Waiter {
    private final Key key;

    Client(Key key) {
      this.key = key;
    }

    @Override
    public void completed(WriteResult write, Outcome outcome) {
      if (outcome == Outcome.CONFIRMED) {
        confirmed.add(key);
      }
    }

    @Override
    public void refused(Refusal refusal) {}
  }
}
