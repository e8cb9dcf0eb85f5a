package io.quorate.core.sim.clients;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.feed.FeedBatch;
import io.quorate.core.feed.FeedWaits;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.WatchCheck;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A watch client that reconnects to random nodes and resumes at its last revision. The client must
 * receive every confirmed write of its keys once, in order, and nothing else.
 */
public final class WatchClient {

  private final SimWorld world;
  private final SplittableRandom random;

  /** Index of the watched key; all keys if negative. */
  private final int only;

  private final Key prefix;
  private final WatchedKeys keys;
  private final WatchCheck check;
  private SimNode node;
  private int boot;

  /** The client has received all matching writes through this revision. */
  private Revision after = Revision.NONE;

  /** Null until the client first waits at its current node. */
  private FeedWaits.@Nullable Waiter waiter;

  public WatchClient(SimWorld world, SplittableRandom random, WatchCheck check, int only) {
    this.world = world;
    this.random = random;
    this.check = check;
    this.only = only;
    this.prefix = only < 0 ? Key.of("key") : world.oracle.keys.get(only);
    this.keys = WatchedKeys.withPrefix(prefix);
    this.node = world.anyNode(random);
    scheduleStep();
  }

  private void scheduleStep() {
    world.timeline.after(1 + random.nextLong(3 * Plan.MILLI), this::step);
  }

  private void step() {
    if (!isConnected() || random.nextInt(30) == 0) {
      connect(world.anyNode(random));
    }
    SimNode at = node;
    at.runReader(
        () -> {
          if (node == at && isConnected() && (waiter == null || !waiter.isWaiting())) {
            poll();
          }
        });
    scheduleStep();
  }

  private boolean isConnected() {
    return node.isRunning() && node.boot() == boot;
  }

  private void connect(SimNode to) {
    FeedWaits.Waiter was = waiter;
    if (was != null && isConnected()) {
      was.close();
    }
    waiter = null;
    node = to;
    boot = to.boot();
  }

  private void poll() {
    Feed feed = node.node().feed();
    FeedBatch part = feed.next(after, keys, 1 + random.nextInt(600));
    switch (part.kind()) {
      case LOST -> {
        WatchCheck.lost(node, after);
        world.events.record(SimEvent.WATCH_LOST);
        after = feed.latest();
      }
      case MORE -> receive(part);
      case CAUGHT_UP -> {
        advanceTo(part.reached());
        SimNode at = node;
        if (waiter == null) {
          waiter = feed.waiter(keys, reached -> onWoken(at, reached));
        }
        waiter.await(after);
      }
    }
  }

  private void onWoken(SimNode at, Revision reached) {
    if (node == at && isConnected()) {
      advanceTo(reached);
    }
  }

  private void receive(FeedBatch part) {
    for (Revision revision : part.events()) {
      Mutation event = Objects.requireNonNull(node.node().feed().read(revision));
      check.received(
          node + ", to " + this, node.node().state().epochState().leadership(), event, after);
      if (!event.key().toString().startsWith(prefix.toString())) {
        throw new InvariantViolation(Invariant.WATCHED, this + " got " + event);
      }
      if (node.node().feed().batchContinues(revision, keys)) {
        check.continued(event);
      }
      skip(event.revision());
      after = event.revision();
      world.events.record(
          node.node().role().isLeader()
              ? SimEvent.WATCHED_AT_LEADER
              : SimEvent.WATCHED_AT_FOLLOWER);
    }
    advanceTo(part.reached());
  }

  private void advanceTo(Revision reached) {
    if (reached.compareTo(after) > 0) {
      skip(new Revision(reached.epoch(), reached.version() + 1));
      after = reached;
    }
  }

  /** Checks that no matching write lies between the client's position and this revision. */
  private void skip(Revision next) {
    ClientWrite missed = check.missedBetween(after, next, only);
    if (missed != null) {
      throw new InvariantViolation(
          Invariant.WATCHED, this + " at " + node + " reached " + next + " without " + missed);
    }
    if (next.epoch() > after.epoch() && after.epoch() > 0) {
      world.events.record(SimEvent.WATCHED_IN_LATER_EPOCH);
    }
  }

  /**
   * Whether the client has received every write of this leadership. A waiting client must have no
   * undelivered events.
   */
  public boolean hasReached(Ledger ledger) {
    FeedWaits.Waiter present = waiter;
    if (present != null && present.isWaiting() && isConnected()) {
      Feed feed = node.node().feed();
      advanceTo(feed.reached(present));
      FeedBatch part = feed.next(after, keys, 1);
      if (!part.events().isEmpty()) {
        throw new InvariantViolation(
            Invariant.WATCHED, this + " waits at " + node + " for " + part.events());
      }
    }
    // Not promised: "In memory, revisions can repeat". A position may then be ahead of the feed.
    // So may a position in another branch: "The missing nodes may have a leader of their own".
    boolean isInLostBranch =
        after.epoch() > ledger.leadership.epoch() && ledger.hasRivalIn(after.epoch());
    return after.version() >= ledger.appended()
        || isInLostBranch
        || world.oracle.hasDuplicateEpochs();
  }

  @Override
  public String toString() {
    return "the watch of " + prefix + " after " + after;
  }
}
