package io.quorate.replication.watch;

import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.data.Plural;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.view.LeaderStatus;
import io.quorate.error.ErrorCode;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.WatchStart;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The open watches of a node, whatever its role. Owned by the node's loop. */
public final class Watches {

  /** Watches are notified that a write waits for its quorum only after this time. */
  private static final long HELD_BACK_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Time for all watches together in one turn of the loop; the last step may exceed it. */
  private static final long TURN_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

  private static final String REMOVED = "this node was removed from its cluster";

  /** A watch on a node without a leader still gets this long to read what the node has. */
  private static final long MIN_AGE_TO_CUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final String NO_LEADER = "this node has lost contact with a working leader";

  /** How long a watch of new writes waits for a leader before it uses {@link #lastKnownStart}. */
  private static final long FRESH_START_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Bounds the wait on a node that is not cut off, such as one that receives a snapshot. */
  private static final long MAX_START_WAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

  /**
   * A watch of new writes that waits to learn its start.
   *
   * @param begin opens the watch after a revision
   */
  private record Starting(
      long sinceNanos,
      Function<Revision, WatchStart> begin,
      CompletableFuture<WatchStart> result) {}

  private final EventLoop loop;
  private final Node core;
  private final Set<Watch> open = new LinkedHashSet<>();

  /** Bounded, because each of them has a permit for a watch. */
  private final List<Starting> starting = new ArrayList<>();

  /** Watches that wait for their turn, in order. */
  private final Set<Watch> ready = new LinkedHashSet<>();

  /** Whether their turn is already scheduled. */
  private boolean turnScheduled;

  /** Shared by all watches; null before the first one. */
  private @Nullable EventTexts texts;

  /** How far the feed was at the last tick. */
  private Revision lastFeedEnd = Revision.NONE;

  /** Since when the feed has not moved although there are newer writes. */
  private long heldSinceNanos;

  /** Where new writes began when this node last had a leader; null if this process has had none. */
  private @Nullable Revision lastKnownStart;

  private boolean stopped;

  public Watches(EventLoop loop, Node core) {
    this.loop = loop;
    this.core = core;
  }

  /**
   * Opens a watch.
   *
   * @param after newer events are sent; null for new writes only
   * @param keys whose writes are sent
   * @param heartbeatNanos how long to be silent before a heartbeat is sent
   * @param shared the encoded events, shared by all watches of this node
   */
  public CompletionStage<WatchStart> begin(
      @Nullable Revision after, WatchedKeys keys, long heartbeatNanos, EventTexts shared) {
    Function<Revision, WatchStart> begin = start -> beginNow(start, keys, heartbeatNanos, shared);
    if (after != null) {
      return CompletableFuture.supplyAsync(
          () -> core.failStop().call(() -> begin.apply(after)), loop);
    }
    return CompletableFuture.supplyAsync(() -> beginWithNewWrites(begin), loop)
        .thenCompose(Function.identity());
  }

  private CompletableFuture<WatchStart> beginWithNewWrites(Function<Revision, WatchStart> begin) {
    long nowNanos = System.nanoTime();
    var watch = new Starting(nowNanos, begin, new CompletableFuture<>());
    if (!core.failStop().call(() -> tryToStart(watch, nowNanos))) {
      starting.add(watch);
    }
    return watch.result();
  }

  private void resumeStarting(long nowNanos) {
    starting.removeIf(watch -> tryToStart(watch, nowNanos));
  }

  /**
   * Returns whether the watch has begun or was refused. Only a process that has never had a leader
   * refuses, and not before it would cut an open watch.
   */
  private boolean tryToStart(Starting watch, long nowNanos) {
    long waitedNanos = nowNanos - watch.sinceNanos();
    boolean ending = stopped || core.view().removed();
    Revision after = core.newWritesAfter(nowNanos);
    Revision known = lastKnownStart;
    if (after == null && known != null && (ending || waitedNanos > FRESH_START_WAIT_NANOS)) {
      Revision published = core.feed().latest();
      after = published.compareTo(known) > 0 ? published : known;
    }
    long limitNanos = core.isCutOff(nowNanos) ? MIN_AGE_TO_CUT_NANOS : MAX_START_WAIT_NANOS;
    if (after != null) {
      watch.result().complete(watch.begin().apply(after));
    } else if (ending || waitedNanos > limitNanos) {
      watch.result().complete(new WatchStart.NoLeader());
    }
    return watch.result().isDone();
  }

  private WatchStart beginNow(
      Revision requested, WatchedKeys keys, long heartbeatNanos, EventTexts shared) {
    Feed feed = core.feed();
    Revision after = inTermsOfHistory(requested);
    if (!feed.reachesBackTo(after) || isLost(requested)) {
      return new WatchStart.Gone(feed.oldest());
    }
    texts = shared;
    Watch watch = new Watch(loop, this, feed, shared, after, keys, heartbeatNanos);
    open.add(watch);
    if (stopped) {
      watch.end(ErrorCode.STOPPING, "this node is stopping");
    } else if (core.view().removed()) {
      watch.end(ErrorCode.REMOVED, REMOVED);
    }
    // A client takes a later start than it has requested for a gap.
    return new WatchStart.Started(watch, requested, feed.batchBoundary(requested));
  }

  /**
   * The history of a node that has joined a quiet cluster begins with an older revision's state,
   * under the name of a later epoch.
   */
  private Revision inTermsOfHistory(Revision after) {
    Revision beginning = core.state().history().beginning();
    boolean isSameState =
        after.version() == beginning.version()
            && after.epoch() < beginning.epoch()
            && isInherited(after)
            && hasSeenLeaderServe(beginning.epoch());
    return isSameState ? beginning : after;
  }

  /** If a failover has lost the revision, another write has its version. A watch would miss it. */
  private boolean isInherited(Revision revision) {
    return core.state().epochState().ancestors().stream()
        .filter(ancestor -> !ancestor.leadership().isAbandoned())
        .filter(ancestor -> ancestor.leadership().epoch() == revision.epoch())
        .anyMatch(ancestor -> ancestor.through() >= revision.version());
  }

  /**
   * Whether a leader has served in this epoch or a later one. Until then, the next election may
   * still confirm more writes of an earlier epoch. A watch that has moved to this one would miss
   * them.
   */
  private boolean hasSeenLeaderServe(long epoch) {
    Revision current = core.newWritesAfter(System.nanoTime());
    Revision start = current != null ? current : lastKnownStart;
    return start != null && start.epoch() >= epoch;
  }

  /** Whether this revision is known to be lost in a restore. */
  boolean isLost(Revision revision) {
    return core.state().clusterIdentity().get().hasLost(revision);
  }

  void closed(Watch watch) {
    open.remove(watch);
    ready.remove(watch);
    EventTexts shared = texts;
    if (open.isEmpty() && shared != null) {
      shared.clear();
    }
  }

  /**
   * Gives the watch a turn, after all others that are ready. A task scheduled without delay runs in
   * the next turn of the loop, after everything that clients and nodes have sent by then. A task
   * that is merely queued would run in this turn.
   */
  void ready(Watch watch) {
    ready.add(watch);
    if (!turnScheduled) {
      scheduleTurn();
    }
  }

  private void scheduleTurn() {
    turnScheduled = true;
    loop.schedule(this::turn, 0, TimeUnit.NANOSECONDS);
  }

  /** Runs one step of each watch after the other, while there is time. */
  private void turn() {
    long startNanos = System.nanoTime();
    while (!ready.isEmpty() && System.nanoTime() - startNanos < TURN_NANOS) {
      Watch watch = ready.iterator().next();
      ready.remove(watch);
      step(watch);
    }
    turnScheduled = false;
    if (!ready.isEmpty()) {
      scheduleTurn();
    }
  }

  /** A watch handles its own encoding failures, so any other exception is the feed's. */
  private void step(Watch watch) {
    try {
      watch.step();
    } catch (Throwable bug) {
      core.failStop().fail(bug);
      watch.fail(bug);
    }
  }

  public int size() {
    return open.size();
  }

  public void tick(long nowNanos) {
    Revision start = core.newWritesAfter(nowNanos);
    if (start != null) {
      lastKnownStart = start;
    }
    resumeStarting(nowNanos);
    if (core.view().removed()) {
      List.copyOf(open).forEach(watch -> watch.end(ErrorCode.REMOVED, REMOVED));
      return;
    }
    Revision now = core.feed().latest();
    if (!now.equals(lastFeedEnd) || core.state().lastVersion() <= now.version()) {
      lastFeedEnd = now;
      heldSinceNanos = nowNanos;
    }
    if (!open.isEmpty() && core.isCutOff(nowNanos)) {
      open.stream()
          .filter(watch -> watch.ageNanos(nowNanos) > MIN_AGE_TO_CUT_NANOS)
          .toList()
          .forEach(watch -> watch.end(ErrorCode.NOT_LEADING, NO_LEADER));
    }
    if (!open.isEmpty()) {
      String held = nowNanos - heldSinceNanos < HELD_BACK_NOTICE_NANOS ? null : heldBack();
      List.copyOf(open).forEach(watch -> watch.tick(held, nowNanos));
    }
  }

  private String heldBack() {
    LeaderStatus.Pending write =
        core.role() instanceof LeaderRole leading && leading.handle().servingState().isServing()
            ? leading.handle().writes().status().heldBackBy()
            : null;
    return write == null
        ? "held back: confirmed through "
            + lastFeedEnd
            + " as far as this node knows, applied through "
            + core.state().appliedVersion()
        : "held back by "
            + write.last().revision()
            + ", "
            + write.acknowledgements()
            + " of "
            + Plural.of(write.required(), "follower");
  }

  public void stop() {
    stopped = true;
    resumeStarting(System.nanoTime());
    List.copyOf(open).forEach(watch -> watch.end(ErrorCode.STOPPING, "this node is stopping"));
  }
}
