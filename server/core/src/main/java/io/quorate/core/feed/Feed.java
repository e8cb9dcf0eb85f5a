package io.quorate.core.feed;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.History;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's confirmed writes in revision order, which watches read incrementally. The feed works in
 * every role, and keeps no state per watch except for an index of their keys. Owned by {@code
 * Node}.
 *
 * <pre>
 *  history   | confirmed, as far as this node knows | applied, not known to be confirmed |
 *            first        ^ a watch's position      published
 * </pre>
 */
public final class Feed {

  /** The maximum number of versions that one call examines. */
  private static final int MAX_SCANNED = 4_096;

  /** A watch is at risk once its headroom is less than the history's limit divided by this. */
  private static final int MIN_HEADROOM_DIVISOR = 4;

  private final History history;
  private final Store store;
  private final FeedWaits waits = new FeedWaits();

  /**
   * All writes through this version are confirmed and applied. Never decreases until the history
   * restarts.
   */
  private long published;

  private Revision publishedRevision = Revision.NONE;

  /** The value of {@code History#restarts} for which {@link #published} is valid. */
  private long restarts;

  /**
   * @param store the store that these writes produced
   */
  public Feed(History history, Store store) {
    this.history = history;
    this.store = store;
    this.restarts = history.restarts();
    moveTo(history.backlog().first() - 1);
  }

  /** Publishes all writes through this version, which must be applied and confirmed. */
  public void publish(long version) {
    handleHistoryRestart();
    if (version > published) {
      long before = published;
      Revision beforeRevision = publishedRevision;
      moveTo(version);
      if (!waits.isEmpty()) {
        wake(before, beforeRevision);
      }
    }
  }

  private void moveTo(long version) {
    published = version;
    publishedRevision = history.revisionAt(version);
    store.setConfirmedThrough(publishedRevision);
  }

  /** After a restart of the history, every waiting watch may have missed something. */
  private void handleHistoryRestart() {
    if (restarts != history.restarts()) {
      restarts = history.restarts();
      waits.wakeAll(publishedRevision);
      moveTo(history.backlog().first() - 1);
    }
  }

  private void wake(long before, Revision beforeRevision) {
    if (published - before > MAX_SCANNED || !history.holdsAllAfter(before)) {
      waits.wakeAll(beforeRevision);
      return;
    }
    Revision previous = beforeRevision;
    for (long version = before + 1; version <= published && !waits.isEmpty(); version++) {
      Revision revision = history.revisionAt(version);
      Key key = history.backlog().key(version);
      if (key != null) {
        waits.wake(key, revision, previous);
      }
      previous = revision;
    }
  }

  /** The revision after which a new watch starts: all published writes are at or before it. */
  public Revision latest() {
    handleHistoryRestart();
    return later(publishedRevision, history.beginning());
  }

  /** How often the history was restarted. A restart invalidates a watch's earlier headroom. */
  public long restarts() {
    return history.restarts();
  }

  /** Whether this node holds, or will hold, every write newer than this revision. */
  public boolean reachesBackTo(Revision after) {
    return history.reachesBackTo(after);
  }

  /** The revision of the oldest retained write, or of the next write if none is retained. */
  public Revision oldest() {
    Backlog writes = history.backlog();
    for (long version = writes.first(); version <= writes.last(); version++) {
      if (writes.key(version) != null) {
        return history.revisionAt(version);
      }
    }
    return new Revision(history.revisionAt(writes.last()).epoch(), writes.last() + 1);
  }

  /**
   * The next writes of these keys after this revision. Both the result and the time to find it are
   * bounded.
   *
   * @param maxBytes limit for the bytes of all events but the last
   */
  public FeedBatch next(Revision after, WatchedKeys keys, int maxBytes) {
    handleHistoryRestart();
    if (!history.reachesBackTo(after)) {
      return new FeedBatch(FeedBatch.Kind.LOST, List.of(), after);
    }
    long version = history.positionOf(after);
    if (version >= published) {
      return new FeedBatch(FeedBatch.Kind.CAUGHT_UP, List.of(), later(after, publishedRevision));
    }
    long end = Math.min(published, version + MAX_SCANNED);
    List<Revision> events = new ArrayList<>();
    long bytes = 0;
    while (version < end && bytes < maxBytes) {
      version++;
      if (matches(version, keys)) {
        events.add(history.revisionAt(version));
        bytes += history.backlog().bytesBetween(version - 1, version);
      }
    }
    boolean caughtUp = events.isEmpty() && version == published;
    return new FeedBatch(
        caughtUp ? FeedBatch.Kind.CAUGHT_UP : FeedBatch.Kind.MORE,
        events,
        later(after, history.revisionAt(version)));
  }

  /** Decodes the write's key only if its first bytes do not decide. */
  private boolean matches(long version, WatchedKeys keys) {
    Backlog writes = history.backlog();
    return writes.keyStartsWith(version, keys.commonPrefix())
        && (keys.isOnePrefix() || keys.contains(Objects.requireNonNull(writes.key(version))));
  }

  /** Whether this event belongs to a batch that also has a later write of these keys. */
  public boolean batchContinues(Revision event, WatchedKeys keys) {
    Backlog writes = history.backlog();
    long end = event.version() + writes.restOfBatch(event.version());
    for (long version = event.version() + 1; version <= end; version++) {
      if (matches(version, keys)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The revision before this event's batch, if only writes of other keys precede the event in that
   * batch. Null if the event begins its batch, or if an earlier event does.
   */
  public @Nullable Revision beforeHiddenWrites(Revision event, WatchedKeys keys) {
    long version = event.version() - 1;
    for (; history.backlog().restOfBatch(version) > 0; version--) {
      if (matches(version, keys)) {
        return null;
      }
    }
    return version == event.version() - 1 ? null : new Revision(event.epoch(), version);
  }

  /**
   * The revision before the batch that this revision divides, or else the same revision. Null if
   * this node does not have that version yet.
   */
  public @Nullable Revision batchBoundary(Revision revision) {
    Backlog writes = history.backlog();
    long version = revision.version();
    if (version > writes.last()) {
      return null;
    }
    if (history.revisionAt(version).equals(revision)) {
      while (writes.restOfBatch(version) > 0) {
        version--;
      }
    }
    return new Revision(revision.epoch(), version);
  }

  /**
   * The write with this revision, its expiry converted to wall time; null if it is no longer
   * retained.
   */
  public @Nullable Mutation read(Revision revision) {
    Mutation write =
        history.revisionAt(revision.version()).equals(revision)
            ? history.backlog().get(revision.version())
            : null;
    return write == null ? null : store.inWallTime(write);
  }

  static Revision later(Revision one, Revision other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  /**
   * Creates what a watch waits with. The watch must close it.
   *
   * @param callback gets the revision to continue after; must not call this feed
   */
  public FeedWaits.Waiter waiter(WatchedKeys keys, Consumer<Revision> callback) {
    return waits.add(keys, callback);
  }

  /** How many watches have seen all published writes of their keys, and wait for more. */
  public int waitingWatches() {
    return waits.size();
  }

  /** The revision through which a waiting watch has seen all matching writes. */
  public Revision reached(FeedWaits.Waiter waiting) {
    return later(waiting.after(), publishedRevision);
  }

  /**
   * How many bytes of history may still be dropped before a watch at this revision misses a write.
   */
  public long headroomBytes(Revision after) {
    Backlog writes = history.backlog();
    return writes.bytesBetween(writes.first() - 1, history.positionOf(after));
  }

  /**
   * Whether a watch will soon miss writes because it reads more slowly than the history grows.
   *
   * @param maxHeadroom the largest headroom that the watch has had
   */
  public boolean isFallingBehind(Revision after, long maxHeadroom) {
    long headroom = headroomBytes(after);
    return history.positionOf(after) < published
        && headroom < history.limitBytes() / MIN_HEADROOM_DIVISOR
        && headroom < maxHeadroom / 2;
  }
}
