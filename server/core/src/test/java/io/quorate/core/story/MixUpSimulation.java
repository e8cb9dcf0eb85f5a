package io.quorate.core.story;

import io.quorate.core.data.Membership;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.story.MixUpOracle.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * One seed of operators' mistakes: wrong disks, partial restores and wrong lists of nodes. Each
 * mistake lasts through writes, crashes and partitions, and is then repaired.
 */
final class MixUpSimulation {

  private static final int MISTAKES = 3;
  private static final long STEP_MILLIS = 20;
  private static final int STORM_STEPS = 250;
  private static final int MAX_CALM_STEPS = 2_000;

  private final Random random;
  private final List<String> names;
  private final Story story;
  private final List<StoryNode> nodes;
  private final MixUpOracle oracle;

  MixUpSimulation(long seed) throws ReflectiveOperationException {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.names = IntStream.range(0, 3 + random.nextInt(3)).mapToObj(node -> "n" + node).toList();
    this.story = Story.ofCluster(names, random::nextLong);
    this.nodes = names.stream().map(story::node).toList();
    this.oracle = new MixUpOracle(story, nodes);
  }

  /** Throws {@link MixUpOracle.Violation} if an invariant is violated. */
  void run() throws ReflectiveOperationException {
    calm();
    for (int mistake = 0; mistake < MISTAKES; mistake++) {
      List<StoryNode> shuffled = new ArrayList<>(nodes);
      Collections.shuffle(shuffled, random);
      StoryNode node = shuffled.get(0);
      switch (random.nextInt(7)) {
        case 0 -> mountForeignDisk(node);
        case 1 -> restoreAllBut(node);
        case 2 -> restoreOnly(node);
        case 3 -> swapDisks(node, shuffled.get(1));
        case 4 -> cloneDisk(shuffled.get(1), node);
        case 5 -> changeFirstList();
        default -> upgrade();
      }
      calm();
    }
  }

  private void mountForeignDisk(StoryNode node) throws ReflectiveOperationException {
    Story foreign = Story.ofCluster(names, random::nextLong);
    for (int elections = random.nextInt(12); elections > 0; elections--) {
      foreign.node(names.get(elections % names.size())).promote(false);
      foreign.run(2_000);
    }
    StoryDisk own = node.disk;
    intrude(node, foreign.node(names.get(random.nextInt(names.size()))).disk);
    storm();
    mount(node, own);
  }

  /** The node misses the restore, or is restored from a later backup. */
  private void restoreAllBut(StoryNode node) throws ReflectiveOperationException {
    StoryDisk backup = oracle.backUp();
    storm();
    calm();
    StoryDisk before = node.disk;
    StoryDisk missed = random.nextInt(3) == 0 ? oracle.backUp() : before;
    if (random.nextBoolean()) {
      missed.cluster = ClusterIdentity.NONE; // as an earlier release left it
    }
    nodes.forEach(StoryNode::crash);
    oracle.restored(backup);
    for (StoryNode other : nodes) {
      if (!other.equals(node)) {
        mount(other, backup.copy(story.nextId()));
      }
    }
    story.run(random.nextInt(2) * 2_000L);
    intrude(node, missed);
    storm();
    mount(node, new StoryDisk(story.nextId()));
  }

  /** The node loses the writes that it acknowledged since the backup. */
  private void restoreOnly(StoryNode node) throws ReflectiveOperationException {
    StoryDisk backup = oracle.backUp();
    storm();
    calm();
    mount(node, backup);
    storm();
  }

  /** Neither node knows its own URL, so both start. */
  private void swapDisks(StoryNode one, StoryNode other) throws ReflectiveOperationException {
    StoryDisk first = one.disk;
    StoryDisk second = other.disk;
    other.crash();
    mount(one, second);
    mount(other, first);
    storm();
    other.crash();
    mount(one, first);
    mount(other, second);
  }

  /**
   * The clone only responds: one that knows its URL does not start, and any other is undetectable
   * as a candidate.
   */
  private void cloneDisk(StoryNode original, StoryNode clone) throws ReflectiveOperationException {
    StoryDisk own = clone.disk;
    clone.pause();
    story.namesReceivers = random.nextBoolean();
    if (story.namesReceivers && !original.node().state().epochState().ledBySelf()) {
      intrude(clone, original.disk.copy(original.disk.incarnation));
      storm();
    } else if (!clone.node().role().isLeader() && !original.node().role().isLeader()) {
      mount(clone, original.disk.copy(original.disk.incarnation));
      oracle.expectUnconfirmedOnAll(() -> story.run(2_000));
    }
    story.namesReceivers = true;
    clone.resume();
    mount(clone, own);
  }

  /**
   * The first node starts with a shorter list, or one with a wrong address, and perhaps without its
   * data.
   */
  private void changeFirstList() throws ReflectiveOperationException {
    StoryNode first = nodes.get(0);
    first.promote(false);
    story.run(2_000);
    calm();
    List<String> urls = new ArrayList<>(story.initialMembers(first.name).urls());
    urls.remove(urls.size() - 1);
    boolean wiped = random.nextInt(3) == 0;
    if (random.nextBoolean()) {
      urls.add(Story.SCHEME + Story.GONE);
    } else if (!wiped) {
      urls.subList(1 + random.nextInt(2), urls.size()).clear();
    }
    nodes.forEach(StoryNode::crash);
    if (wiped) {
      first.wipe();
    }
    first.start(new Membership(urls, 0, 0, 0, 0));
    storm();
    first.crash();
  }

  /** All nodes start without an ID, and some cannot store one for a while. */
  private void upgrade() throws ReflectiveOperationException {
    nodes.forEach(StoryNode::crash);
    oracle.forgetId();
    for (StoryNode node : nodes) {
      node.disk.cluster = ClusterIdentity.NONE;
      node.disk.refusesIdentity = random.nextInt(3) > 0;
      node.start();
    }
    storm();
    nodes.forEach(StoryNode::crash);
    for (StoryNode node : nodes) {
      node.disk.refusesIdentity = false;
      node.start();
    }
    nodes.stream()
        .filter(node -> node.disk.cluster.id() == 0)
        .findFirst()
        .ifPresent(MixUpSimulation::promote);
    storm();
  }

  private void mount(StoryNode node, StoryDisk disk) throws ReflectiveOperationException {
    oracle.trust(node);
    node.crash();
    node.disk = disk;
    node.start();
  }

  private void intrude(StoryNode node, StoryDisk disk) throws ReflectiveOperationException {
    mount(node, disk);
    oracle.isolate(node);
  }

  private void storm() throws ReflectiveOperationException {
    for (int step = 0; step < STORM_STEPS; step++) {
      StoryNode node = nodes.get(random.nextInt(nodes.size()));
      String peer = names.get(random.nextInt(names.size()));
      switch (random.nextInt(150)) {
        case 0, 1 -> node.crash();
        case 2 -> story.network.cut((from, to) -> from.equals(node.name));
        case 3 -> story.network.cut((from, to) -> from.equals(node.name) && to.equals(peer));
        case 4, 5 -> story.network.heal();
        case 6, 7 -> promote(node);
        default -> {
          if (!node.isRunning() && random.nextInt(8) == 0) {
            node.start();
          }
        }
      }
      if (step % 10 == 0) {
        oracle.write(1);
      }
      story.tick(STEP_MILLIS);
      for (int round = 0; round < 3; round++) {
        String slow = names.get(random.nextInt(names.size()));
        story.network.deliver((from, to) -> !from.equals(slow));
      }
      oracle.check();
    }
  }

  private static void promote(StoryNode node) {
    if (node.isRunning() && !node.isPaused()) {
      node.promote(false);
    }
  }

  /** Ends all faults, and waits until the nodes agree. */
  private void calm() throws ReflectiveOperationException {
    story.network.heal();
    for (StoryNode node : nodes) {
      if (!node.isRunning()) {
        node.start();
      }
    }
    for (int step = 0; step < MAX_CALM_STEPS; step += 10) {
      story.run(10 * STEP_MILLIS);
      oracle.check();
      if (oracle.hasConverged()) {
        return;
      }
    }
    throw new MixUpOracle.Violation(Invariant.REPAIRED, oracle.toString());
  }
}
