package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.Page;
import io.quorate.client.Revision;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link CopyEntries} equal to some keys of the cluster. A {@link Load} is staged out of
 * sight until the watch has made it exact, so the entries never show half a batch, or a key whose
 * delete they have already shown.
 *
 * <p>Only the one task of its {@link Subscription} changes it. Any thread may read it.
 */
final class LiveCopy {
  /** Completes when the entries first show the cluster's keys. */
  final CompletableFuture<Void> loaded = new CompletableFuture<>();

  private final CopyEntries entries;
  private final Function<String, Page> pages;
  private final LeaderPositions leaders;

  /** Its position at the last load, or after the last interruption. */
  private volatile LeaderPositions.Position leader;

  /** Null once the last load is exact. Events then go straight to the entries. */
  private volatile @Nullable Load staged;

  /** Whether the staged load is a single page that the entries have yet to show. */
  private volatile boolean pageDue;

  /** While a load is staged: the entries reflect every write through this revision. */
  private volatile Revision shownAt = Revision.NONE;

  LiveCopy(CopyEntries entries, Function<String, Page> pages, LeaderPositions leaders, Load first) {
    this.entries = entries;
    this.pages = pages;
    this.leaders = leaders;
    this.leader = first.leader();
    this.staged = first;
    this.pageDue = first.singlePage();
  }

  LeaderPositions.Position leader() {
    return leader;
  }

  /** The position of the entries, when the watch has delivered everything through this one. */
  Revision position(Revision delivered) {
    return staged == null ? delivered : shownAt;
  }

  /** Whether a stream at this position has caught up with the leader, and the entries with it. */
  boolean isCaughtUpAt(Revision position) {
    return staged == null && position.version() >= leader.lastVersion();
  }

  /** The version at which {@link #advance} is due at the latest; negative if it is not needed. */
  long awaitedVersion() {
    Load load = staged;
    return load == null ? -1 : load.leader().lastVersion();
  }

  boolean canAdvance(Revision delivered) {
    Load load = staged;
    return load != null && (pageDue || load.isExactAt(delivered));
  }

  /** Shows as much of a staged load as is safe, with all events through this revision applied. */
  void advance(Revision delivered) {
    Load load = staged;
    if (load == null || !canAdvance(delivered)) {
      return;
    }
    if (load.isExactAt(delivered)) {
      entries.replace(load.entries(), delivered);
      staged = null;
    } else {
      // No reader has to wait for a heartbeat, or for a write that holds the watch back.
      entries.replace(new TreeMap<>(load.entries()), load.start());
      shownAt = load.start();
    }
    pageDue = false;
    loaded.complete(null);
  }

  /** Takes the events of the next write or batch. */
  void apply(List<Event> events) {
    Revision first = events.get(0).entry().revision();
    advance(new Revision(first.epoch(), first.version() - 1));
    Load load = staged;
    if (load == null) {
      entries.apply(events);
    } else {
      CopyEntries.write(load.entries(), events);
    }
  }

  /**
   * Prepares to go on after an interruption, and returns the revision after which to watch. Another
   * leader may lack writes that the copy has, such as with w=0. That means another load, unless its
   * lineage shows that it has them all. A staged load may reflect writes after its position.
   */
  Revision resume(Revision delivered, long interruptedNanos, boolean historyGone) {
    LeaderPositions.Position current = leaders.since(interruptedNanos);
    boolean continues =
        current.hasSameLeader(leader)
            || (staged == null && current.inherits(leader, delivered.version()));
    if (!historyGone && continues) {
      leader = current;
      return delivered;
    }
    Load load = Load.read(pages, leaders);
    shownAt = position(delivered);
    leader = load.leader();
    pageDue = load.singlePage();
    staged = load;
    return load.start();
  }
}
