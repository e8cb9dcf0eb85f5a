package io.quorate.core.story;

import io.quorate.core.Cores;
import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** A cluster with a node's default settings, whose messages and fsyncs take virtual time. */
final class SlowCluster {
  private static final long MILLI = 1_000_000;
  private static final long STEP_MILLIS = 10;

  private final Story story =
      new Story(
          new TestLimits()
              .heartbeatNanos(250 * MILLI, 500 * MILLI)
              .linkTimeoutNanos(2_000 * MILLI)
              .make());
  final List<StoryNode> nodes;
  private final Random random;
  private final Map<Long, List<Runnable>> actionsByStep = new HashMap<>();
  private final Set<StoryNode> syncing = new HashSet<>();
  private long step;

  long roundTripMillis;
  long fsyncMillis;

  /** Each delay is shorter by a random share of at most this. */
  double variation;

  SlowCluster(int size, long seed) throws ReflectiveOperationException {
    random = new Random(seed);
    List<String> names = IntStream.range(0, size).mapToObj(node -> "n" + node).toList();
    story.availability = new AvailabilitySettings(true, true, 0, 500 * MILLI);
    story.startCluster(names, random::nextLong);
    story.run(3_000);
    nodes = names.stream().map(story::node).toList();
    nodes.forEach(node -> node.stallDisk(true));
  }

  /** Runs for this long, and for a random part of a second. */
  void run(long millis) {
    for (long left = millis + random.nextInt(1_000); left > 0; left -= STEP_MILLIS) {
      step();
    }
  }

  /** Stops the first leader while a write is in flight. */
  void crashLeader(boolean closesConnections) {
    StoryNode leader = nodes.get(0);
    Leadership leadership = Cores.leaderOf(leader.node()).leadership();
    put(leader, new Writes.RecordingWaiter());
    step();
    leader.crash();
    if (closesConnections) {
      after(
          roundTripMillis / 2 + STEP_MILLIS,
          () -> running().forEach(node -> node.node().peers().onDisconnected(leadership)));
    }
  }

  /** Writes to each node that begins to serve, and returns the time until one confirms. */
  long millisUntilConfirmedWrite() {
    Writes.RecordingWaiter waiter = new Writes.RecordingWaiter();
    Set<Leadership> tried = new HashSet<>();
    for (long millis = 0; millis < 60_000; millis += STEP_MILLIS) {
      if (waiter.outcomes.contains(Waiter.Outcome.CONFIRMED)) {
        return millis;
      }
      for (StoryNode node : running()) {
        if (node.node().role().isServing() && tried.add(node.node().state().votedFor())) {
          put(node, waiter);
        }
      }
      step();
    }
    return Long.MAX_VALUE;
  }

  long latestEpoch() {
    return running().stream()
        .mapToLong(node -> node.node().state().votedFor().epoch())
        .max()
        .orElseThrow();
  }

  private List<StoryNode> running() {
    return nodes.stream().filter(StoryNode::isRunning).toList();
  }

  private void put(StoryNode node, Waiter waiter) {
    Change change = new Change(Key.of("k"), new byte[1], Condition.NONE, 0);
    node.put(TestRequests.write(List.of(change), null, nodes.size() / 2, Long.MAX_VALUE, waiter));
  }

  private void step() {
    for (Network.Message message : story.network.takeAll()) {
      after(vary(roundTripMillis / 2), () -> story.network.deliver(message));
    }
    for (StoryNode node : running()) {
      int position = node.disk.position();
      if (node.disk.persisted() < position && syncing.add(node)) {
        after(vary(fsyncMillis), () -> completeFsync(node, position));
      }
    }
    story.tick(STEP_MILLIS);
    actionsByStep.getOrDefault(++step, List.of()).forEach(Runnable::run);
  }

  private void completeFsync(StoryNode node, int position) {
    syncing.remove(node);
    if (node.isRunning()) {
      node.disk.persistThrough(position);
      node.run(() -> node.node().onPersisted(position, story.nowNanos()));
    }
  }

  private long vary(long millis) {
    return Math.round(millis * (1 - variation * random.nextDouble()));
  }

  private void after(long millis, Runnable action) {
    actionsByStep
        .computeIfAbsent(step + Math.max(1, millis / STEP_MILLIS), due -> new ArrayList<>())
        .add(action);
  }
}
