package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The confirmed writes of a node, in the order of their tokens, for watches that read them piece by
 * piece. It works in every role, and stores nothing per watch except who waits. Owned by {@code
 * Node}.
 *
 * <pre>
 *  history   | confirmed, as far as this node knows | applied, not known to be |
 *            first           ^ place of a watch     shown
 * </pre>
 */
public final class Feed {

  /** Most versions examined in one call. */
  private static final int MOST_LOOKED_AT = 4_096;

  /** A watch is late if its margin is less than the history's limit divided by this. */
  private static final int LATE_PART = 4;

  private final History history;
  private final Store store;
  private final FeedWaits waits = new FeedWaits();

  /**
   * All writes through it are confirmed and applied. Never decreases until the history restarts.
   */
  private long shown;

  private Revision shownToken;

  /** The value of {@link History#restarts} for which {@link #shown} is valid. */
  private long restarts;

  /**
   * @param store the store that these writes produced
   */
  public Feed(History history, Store store) {
    this.history = history;
    this.store = store;
    this.restarts = history.restarts();
    this.shown = history.backlog().first() - 1;
    this.shownToken = history.tokenAt(shown);
  }

  /** All writes through this version are applied here and known to be confirmed. */
  public void show(long version) {
    follow();
    if (version > shown) {
      long before = shown;
      Revision beforeToken = shownToken;
      shown = version;
      shownToken = history.tokenAt(version);
      if (!waits.isEmpty()) {
        wake(before, beforeToken);
      }
    }
  }

  /** After a restart of the history, every waiting watch may have missed something. */
  private void follow() {
    if (restarts != history.restarts()) {
      restarts = history.restarts();
      waits.tellAll(shownToken);
      shown = history.backlog().first() - 1;
      shownToken = history.tokenAt(shown);
    }
  }

  private void wake(long before, Revision beforeToken) {
    if (shown - before > MOST_LOOKED_AT || !history.holdsAllAfter(before)) {
      waits.tellAll(beforeToken);
      return;
    }
    Revision behind = beforeToken;
    for (long version = before + 1; version <= shown && !waits.isEmpty(); version++) {
      Revision token = history.tokenAt(version);
      Key key = history.backlog().key(version);
      if (key != null) {
        waits.tell(key, token, behind);
      }
      behind = token;
    }
  }

  /** A watch that begins here has missed nothing: all writes shown so far are at or before it. */
  public Revision now() {
    follow();
    return later(shownToken, history.beginning());
  }

  /**
   * How often the history was restarted. A restart makes earlier margins of a watch meaningless.
   */
  public long restarts() {
    return history.restarts();
  }

  /** Whether this node holds, or will hold, every write newer than this. */
  public boolean reachesBackTo(Revision after) {
    return history.reachesBackTo(after);
  }

  /** The oldest write held, or the next one if none is held. */
  public Revision oldest() {
    Backlog writes = history.backlog();
    for (long version = writes.first(); version <= writes.last(); version++) {
      if (writes.key(version) != null) {
        return history.tokenAt(version);
      }
    }
    return new Revision(history.tokenAt(writes.last()).epoch(), writes.last() + 1);
  }

  /**
   * The next writes after this token whose keys have this prefix. Both the result and the time to
   * find it are bounded.
   *
   * @param mostBytes limit for the bytes of all events but the last
   */
  public FeedPart next(Revision after, Key prefix, int mostBytes) {
    follow();
    if (!history.reachesBackTo(after)) {
      return new FeedPart(FeedPart.Kind.LOST, List.of(), after);
    }
    long version = history.placeOf(after);
    if (version >= shown) {
      return new FeedPart(FeedPart.Kind.CAUGHT_UP, List.of(), later(after, shownToken));
    }
    long end = Math.min(shown, version + MOST_LOOKED_AT);
    List<Revision> events = new ArrayList<>();
    long bytes = 0;
    while (version < end && bytes < mostBytes) {
      version++;
      if (history.backlog().begins(version, prefix)) {
        events.add(history.tokenAt(version));
        bytes += history.backlog().bytesBetween(version - 1, version);
      }
    }
    boolean caughtUp = events.isEmpty() && version == shown;
    return new FeedPart(
        caughtUp ? FeedPart.Kind.CAUGHT_UP : FeedPart.Kind.MORE,
        events,
        later(after, history.tokenAt(version)));
  }

  /**
   * The write with this token, its expiry converted to the machine's wall clock; null if it is no
   * longer held.
   */
  public @Nullable Mutation read(Revision token) {
    Mutation write =
        history.tokenAt(token.version()).equals(token)
            ? history.backlog().get(token.version())
            : null;
    return write == null ? null : store.inWallTime(write);
  }

  static Revision later(Revision one, Revision other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  /**
   * Waits until there may be a write after this token whose key has this prefix. Call it only right
   * after {@link #next} has returned {@link FeedPart.Kind#CAUGHT_UP}.
   *
   * @param callback called once, with the token to continue after; it must not call this feed
   */
  public FeedWaits.Waiting await(Revision after, Key prefix, Consumer<Revision> callback) {
    return waits.add(after, prefix, callback);
  }

  /** The token through which a waiting watch has seen all writes it wants. */
  public Revision reached(FeedWaits.Waiting waiting) {
    return later(waiting.after(), shownToken);
  }

  /** How many bytes of history may still be dropped before a watch at this token misses a write. */
  public long margin(Revision after) {
    Backlog writes = history.backlog();
    return writes.bytesBetween(writes.first() - 1, history.placeOf(after));
  }

  /**
   * Whether a watch will soon miss writes because it reads more slowly than the history grows.
   *
   * @param best the largest margin that it had
   */
  public boolean isLate(Revision after, long best) {
    long margin = margin(after);
    return history.placeOf(after) < shown
        && margin < history.limitBytes() / LATE_PART
        && margin < best / 2;
  }
}
