package io.quorate.client.watch;

import io.quorate.client.HistoryGoneException;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Decides which subscriptions share a stream, on a thread that runs only while there is work.
 *
 * <p>A round opens a stream for the pending subscriptions, and then merges streams of similar size,
 * as a log-structured merge tree does with its runs. So n watches need O(log n) streams, and each
 * key is sent O(log n) times. Streams that replay history are merged only with each other, so they
 * delay no live watch.
 */
final class WatchScheduler {
  /** Up to this many streams are not worth merging. */
  static final int UNMERGED_STREAMS = 3;

  static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The same where merged streams would have to be widened. */
  private static final int UNMERGED_STREAMS_WITHOUT_LISTS = 256;

  /** A stream is merged with one of at most this many times its weight. */
  private static final int MERGE_RATIO = 8;

  /** The pause between rounds, in which a burst of new watches collects. */
  private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long MERGE_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Watches watches;
  private final WatchConnector connector;

  /** Guarded by the lock of the watches, like the next two fields. */
  private boolean running;

  private boolean woken;
  private boolean backingOff;

  /** Only the scheduler's thread uses this field. */
  private long nextMergeNanos = System.nanoTime();

  WatchScheduler(Watches watches, WatchConnector connector) {
    this.watches = watches;
    this.connector = connector;
  }

  /** Requests a round. The caller holds the lock. */
  void wake() {
    woken = true;
    if (!running) {
      watches.threads.start("watch-scheduler", this::run);
      running = true;
    }
  }

  /** Delays the next round. The caller holds the lock. */
  void backOff() {
    backingOff = true;
  }

  private void run() {
    while (awaitRound()) {
      try {
        pendingGroups().forEach(this::connect);
        merge();
      } catch (UnavailableException notYet) {
        retryPending();
      } catch (RuntimeException | Error bug) {
        Watches.log().log(Level.ERROR, "watches cannot be connected", bug);
        refuse(watches.pending(), bug);
      }
      LockSupport.parkNanos(ROUND_NANOS);
    }
  }

  private boolean awaitRound() {
    long delayNanos;
    synchronized (watches) {
      running = woken;
      if (!running) {
        return false;
      }
      delayNanos = backingOff ? RETRY_NANOS : 0;
      woken = false;
      backingOff = false;
    }
    LockSupport.parkNanos(delayNanos);
    return true;
  }

  /** A watch waits for its cluster without a deadline. */
  private void retryPending() {
    synchronized (watches) {
      backOff();
      watches.pending().forEach(Subscription::disconnect);
    }
  }

  private int unmergedStreams() {
    return connector.listsRefused() ? UNMERGED_STREAMS_WITHOUT_LISTS : UNMERGED_STREAMS;
  }

  /** The pending subscriptions by future stream, newest cursor first. */
  private List<List<Subscription>> pendingGroups() {
    synchronized (watches) {
      List<Subscription> pending = new ArrayList<>(watches.pending());
      pending.sort(Comparator.comparing(Subscription::cursor).reversed());
      boolean few = pending.size() + watches.streams().size() <= unmergedStreams();
      Revision live = watches.livePosition();
      List<List<Subscription>> groups = new ArrayList<>();
      long freeWeight = 0;
      boolean replaying = false;
      for (Subscription next : pending) {
        if (few || next.weight > freeWeight || replaying != live.isAfter(next.cursor())) {
          groups.add(new ArrayList<>());
          freeWeight = WatchFilter.MAX_WEIGHT;
          replaying = live.isAfter(next.cursor());
        }
        groups.get(groups.size() - 1).add(next);
        freeWeight -= next.weight;
      }
      return groups;
    }
  }

  /** Connects a pending group. After a refusal, bisection finds the members that it concerns. */
  private void connect(List<Subscription> group) {
    try {
      openStream(group);
    } catch (HistoryGoneException | RejectedException refusal) {
      if (concernsAll(refusal, group)) {
        refuse(group, refusal);
      } else {
        connect(group.subList(0, group.size() / 2));
        connect(group.subList(group.size() / 2, group.size()));
      }
    } catch (UnavailableException notYet) {
      if (notYet.getCause() instanceof HistoryGoneException gone) {
        // A copy need not wait for the full leader: after a reload, a follower can serve it.
        refuse(group.stream().filter(Subscription::isCopy).toList(), gone);
      }
      throw notYet;
    }
  }

  private boolean concernsAll(QuorateException refusal, List<Subscription> group) {
    if (refusal instanceof RejectedException rejected) {
      return rejected.status() != 403 || group.size() == 1;
    }
    synchronized (watches) {
      return group.stream().map(Subscription::cursor).distinct().count() == 1;
    }
  }

  private void refuse(List<Subscription> group, Throwable cause) {
    synchronized (watches) {
      group.forEach(member -> member.onRefusal(cause));
    }
  }

  private void openStream(List<Subscription> group) {
    Revision oldest;
    synchronized (watches) {
      oldest = Collections.min(group, Comparator.comparing(Subscription::cursor)).cursor();
    }
    Set<WatchFilter> filters =
        group.stream().map(member -> member.filter).collect(Collectors.toSet());
    watches.startStream(connector.open(filters, oldest), group);
  }

  private void merge() {
    // The bound keeps pending subscriptions from waiting behind merges.
    for (int left = watches.streams().size(); left > 0; left--) {
      List<Subscription> group = nextMerge();
      if (group.isEmpty() || System.nanoTime() - nextMergeNanos < 0) {
        return;
      }
      try {
        openStream(group);
      } catch (QuorateException failed) {
        // The old streams go on.
        nextMergeNanos = System.nanoTime() + MERGE_RETRY_NANOS;
        Watches.log().log(Level.DEBUG, "watch streams could not be merged", failed);
      }
    }
  }

  /** The members of the streams to replace by one. If there are any, another round follows. */
  private List<Subscription> nextMerge() {
    synchronized (watches) {
      List<WatchStream> replaced =
          similarPair(false)
              .or(() -> similarPair(true))
              .or(
                  () ->
                      watches.streams().stream()
                          .filter(WatchStream::isWasteful)
                          .findFirst()
                          .map(List::of))
              .orElse(List.of());
      woken |= !replaced.isEmpty();
      return replaced.stream().flatMap(stream -> stream.members().stream()).toList();
    }
  }

  private Optional<List<WatchStream>> similarPair(boolean replaying) {
    List<WatchStream> streams =
        watches.streams().stream()
            .filter(stream -> stream.isReplaying() == replaying)
            .sorted(Comparator.comparingLong(WatchStream::weight))
            .toList();
    for (int i = 1; streams.size() > unmergedStreams() && i < streams.size(); i++) {
      long smaller = streams.get(i - 1).weight();
      long larger = streams.get(i).weight();
      if (larger <= MERGE_RATIO * smaller && smaller + larger <= WatchFilter.MAX_WEIGHT) {
        return Optional.of(streams.subList(i - 1, i + 1));
      }
    }
    return Optional.empty();
  }
}
