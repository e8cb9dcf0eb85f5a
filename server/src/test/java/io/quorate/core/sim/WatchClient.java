package io.quorate.core.sim;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.Feed;
import io.quorate.core.state.FeedPart;
import io.quorate.core.state.FeedWaits;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A client that watches at changing nodes, and continues at each one where it was. It must get
 * every confirmed write of its keys once, in order, and nothing else.
 */
final class WatchClient {

  private final SimWorld world;
  private final SplittableRandom random;

  /** Index of the key that it watches; all keys if negative. */
  private final int only;

  private final Key prefix;
  private final WatchCheck check;
  private SimNode node;
  private int boot;

  /** It has seen all writes that it wants through this token. */
  private Revision after = Revision.NONE;

  /** Not null while it waits for the node to have more. */
  private FeedWaits.@Nullable Waiting waiting;

  WatchClient(SimWorld world, SplittableRandom random, WatchCheck check, int only) {
    this.world = world;
    this.random = random;
    this.check = check;
    this.only = only;
    this.prefix = only < 0 ? Key.of("key") : world.oracle.keys.get(only);
    this.node = world.anyNode(random);
    later();
  }

  private void later() {
    world.timeline.after(1 + random.nextLong(3 * Plan.MILLI), this::step);
  }

  private void step() {
    if (!isConnected() || random.nextInt(30) == 0) {
      connect(world.anyNode(random));
    }
    SimNode at = node;
    at.run(
        () -> {
          if (node == at && isConnected() && waiting == null) {
            ask();
          }
        });
    later();
  }

  private boolean isConnected() {
    return node.isRunning() && node.boot() == boot;
  }

  private void connect(SimNode to) {
    FeedWaits.Waiting was = waiting;
    if (was != null && isConnected()) {
      was.cancel();
    }
    waiting = null;
    node = to;
    boot = to.boot();
  }

  private void ask() {
    Feed feed = node.node().feed();
    FeedPart part = feed.next(after, prefix, 1 + random.nextInt(600));
    switch (part.kind()) {
      case LOST -> {
        world.tally.note(Happening.WATCH_LOST);
        after = feed.now();
      }
      case MORE -> take(part);
      case CAUGHT_UP -> {
        pass(part.reached());
        SimNode at = node;
        waiting = feed.await(after, prefix, reached -> woken(at, reached));
      }
    }
  }

  private void woken(SimNode at, Revision reached) {
    if (node == at && isConnected()) {
      waiting = null;
      pass(reached);
    }
  }

  private void take(FeedPart part) {
    for (Revision token : part.events()) {
      Mutation event = Objects.requireNonNull(node.node().feed().read(token));
      check.received(
          node + ", to " + this, node.node().state().epochState().leadership(), event, after);
      if (!event.key().toString().startsWith(prefix.toString())) {
        throw new PromiseBroken(Promise.WATCHED, this + " got " + event);
      }
      skip(event.revision());
      after = event.revision();
      world.tally.note(
          node.node().leader() != null
              ? Happening.WATCHED_AT_LEADER
              : Happening.WATCHED_AT_FOLLOWER);
    }
    pass(part.reached());
  }

  private void pass(Revision reached) {
    if (reached.compareTo(after) > 0) {
      skip(new Revision(reached.epoch(), reached.version() + 1));
      after = reached;
    }
  }

  /** It wants none of the writes between its position and this token. */
  private void skip(Revision next) {
    ClientWrite missed = check.missedBetween(after, next, only);
    if (missed != null) {
      throw new PromiseBroken(
          Promise.WATCHED, this + " at " + node + " came to " + next + " without " + missed);
    }
    if (next.epoch() > after.epoch() && after.epoch() > 0) {
      world.tally.note(Happening.WATCHED_IN_LATER_EPOCH);
    }
  }

  /**
   * Whether it has seen everything through this version. If it waits, there must be nothing for it.
   */
  boolean hasReached(long newest) {
    FeedWaits.Waiting present = waiting;
    if (present != null && isConnected()) {
      Feed feed = node.node().feed();
      pass(feed.reached(present));
      FeedPart part = feed.next(after, prefix, 1);
      if (!part.events().isEmpty()) {
        throw new PromiseBroken(
            Promise.WATCHED, this + " waits at " + node + " for " + part.events());
      }
    }
    return after.version() >= newest || !world.plan.durable();
  }

  @Override
  public String toString() {
    return "the watch of " + prefix + " after " + after;
  }
}
