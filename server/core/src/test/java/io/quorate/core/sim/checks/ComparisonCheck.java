package io.quorate.core.sim.checks;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.compare.Comparison;
import io.quorate.core.compare.Difference;
import io.quorate.core.compare.Findings;
import io.quorate.core.compare.FollowerScan;
import io.quorate.core.compare.NodeFindings;
import io.quorate.core.compare.Range;
import io.quorate.core.compare.RangeContents;
import io.quorate.core.compare.RangeReply;
import io.quorate.core.compare.RangeRequest;
import io.quorate.core.compare.Standing;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas throughout a run, also from leaders that are already replaced. A comparison
 * must find a planted difference, and nothing else. Its steps run between the events of the
 * timeline, and change no node, so a seed does the same with and without this check.
 */
public final class ComparisonCheck {

  private static final int MAX_ATTEMPTS = 4;

  private final SimWorld world;
  private final SplittableRandom random;
  private @Nullable Pass pass;

  /** Reported last, because a broken rule that has made the replicas differ explains more. */
  private @Nullable String violation;

  public ComparisonCheck(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("comparisons");
  }

  public void afterEvent() {
    if (pass != null && pass.isRunning()) {
      pass.step();
      return;
    }
    pass = null;
    SimNode node = world.anyNode(random);
    Leader leader = node.isRunning() ? Cores.leaderOrNull(node.node()) : null;
    if (leader != null && leader.hasEpoch() && violation == null) {
      pass = new Pass(node, leader);
    }
  }

  public void onRunEnded() {
    if (violation != null) {
      throw new InvariantViolation(Invariant.COMPARED_TRULY, violation);
    }
  }

  private final class Pass implements Comparison.Port {

    private final SimNode node;
    private final Leader leader;
    private final Comparison comparison;
    private final @Nullable PlantedDifference planted;
    private final List<Runnable> steps = new ArrayList<>();
    private final int eventsPerStep = 2 << random.nextInt(5);

    Pass(SimNode node, Leader leader) {
      this.node = node;
      this.leader = leader;
      long version =
          random.nextBoolean() ? leader.lastVersion() : leader.followers().minAcknowledged();
      this.planted =
          random.nextBoolean() ? PlantedDifference.draw(world, leader, version, random) : null;
      this.comparison =
          new Comparison(
              node.node().state(),
              leader.followers().sizeWithLearner(),
              leader.followers().voterMask(),
              version,
              100 << random.nextInt(7),
              this);
      steps.add(comparison::start);
    }

    boolean isRunning() {
      return !steps.isEmpty() && node.isRunning() && leader.equals(Cores.leaderOrNull(node.node()));
    }

    void step() {
      if (random.nextInt(eventsPerStep) == 0) {
        steps.remove(random.nextInt(steps.size())).run();
      }
    }

    private RangeContents contentsOf(int reader, Store store, Range range) {
      return RangeContents.read(
          planted != null && planted.node() == reader ? planted.plantInCopyOf(store) : store,
          range);
    }

    @Override
    public void read(Range range) {
      steps.add(
          () -> {
            RangeContents contents = contentsOf(Findings.LEADER, leader.store(), range);
            steps.add(() -> comparison.onRead(range, contents));
          });
    }

    @Override
    public void request(int follower, RangeRequest request) {
      steps.add(() -> attempt(follower, request, 1));
    }

    private void attempt(int follower, RangeRequest request, int number) {
      SimNode peer = node.peer(follower);
      if (!peer.isRunning() || number > MAX_ATTEMPTS) {
        comparison.skip(follower, "is unavailable");
        return;
      }
      Node process = peer.node();
      FollowerScan scan = new FollowerScan(process.state(), process.process(), request);
      Runnable retry = () -> attempt(follower, request, number + 1);
      Runnable read =
          () -> {
            RangeReply reply =
                scan.reply(contentsOf(follower + 1, process.store(), request.range()));
            Runnable deliver = () -> comparison.onReply(follower, reply);
            steps.add(() -> steps.add(scan.isValid() ? deliver : retry));
          };
      steps.add(scan.isValid() ? read : retry);
    }

    @Override
    public void completed(Findings findings) {
      if (findings.allAgree()) {
        world.events.record(SimEvent.REPLICAS_AGREED);
      }
      for (Difference difference : findings.differences()) {
        if (planted == null || !difference.key().equals(planted.key())) {
          fail("reports " + difference);
        }
      }
      if (planted != null) {
        checkPlanted(planted, findings);
      }
    }

    private void checkPlanted(PlantedDifference expected, Findings findings) {
      List<NodeFindings> nodes = findings.nodes();
      for (int other = 0; other < nodes.size(); other++) {
        if (other != expected.node() && findings.standingOf(other) == Standing.DIVERGED) {
          fail("blames node " + other + " for " + expected);
        }
      }
      long compared = nodes.stream().filter(found -> found.skipped() == null).count();
      if (compared < 2
          || nodes.get(expected.node()).skipped() != null
          || !expected.isCurrentIn(leader.store())) {
        return;
      }
      boolean outvoted = compared == nodes.size() && leader.followers().size() >= 2;
      if (findings.differences().isEmpty()
          || (outvoted && findings.standingOf(expected.node()) != Standing.DIVERGED)) {
        fail("misses " + expected);
      } else {
        world.events.record(SimEvent.PLANTED_DIFFERENCE_FOUND);
      }
    }

    private void fail(String what) {
      violation = node + " " + what + " at " + world.timeline.nowNanos() / 1_000 + " us";
    }
  }
}
