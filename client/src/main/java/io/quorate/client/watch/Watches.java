package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.Page;
import io.quorate.client.QuorateException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Failures;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.FailureLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one client, and the streams that they share. This object's lock guards them all,
 * and is never held during a request or a listener's call.
 *
 * <pre>
 *  node --- WatchReader ---&gt; WatchStream ---&gt; Subscription --- Callbacks ---&gt; listener
 *                                 ^                |
 *                           WatchScheduler &lt;--- pending
 * </pre>
 */
public final class Watches {
  private static final long MAX_QUEUED_BYTES =
      Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

  private static final int RELOAD_THREADS = 4;
  private static final long LOAD_POLL_MILLIS = 100;

  /** Resumes live copies. Its queue has at most one task for each. */
  final Executor reloads;

  final ClientThreads threads;
  final FailureLog lostStreams;
  final Caller caller;
  private final Duration timeout;
  private final LeaderPositions leaders;
  private final LeaderPoller poller;
  private final WatchConnector connector;
  private final WatchScheduler scheduler;
  private final Set<Subscription> all = new HashSet<>();

  /** The active subscriptions that have no stream. */
  private final Set<Subscription> pending = new LinkedHashSet<>();

  /** Invariant: each has a member. */
  private final Set<WatchStream> streams = new LinkedHashSet<>();

  /** The calls of {@link #open} in progress. */
  private int opening;

  private long queuedBytes;
  private boolean closed;

  public Watches(Caller caller, Duration timeout) {
    this.caller = caller;
    this.timeout = timeout;
    threads = caller.threads();
    leaders = new LeaderPositions(caller, timeout);
    poller = new LeaderPoller(this, leaders);
    reloads = threads.newPool("cache", RELOAD_THREADS);
    lostStreams = new FailureLog(threads.callbacks(), "a request has failed:");
    connector = new WatchConnector(caller, timeout);
    scheduler = new WatchScheduler(this, connector);
  }

  static System.Logger log() {
    return System.getLogger("io.quorate.client");
  }

  /**
   * Fixes the watch's start on the calling thread, so that no later write is missed. The first few
   * watches get a stream at once, and the others with the scheduler's next round.
   */
  public Subscription open(
      WatchFilter filter, @Nullable Revision after, Consumer<List<Event>> listener) {
    return open(filter, after, Objects.requireNonNull(listener, "listener"), null);
  }

  private Subscription open(
      WatchFilter filter,
      @Nullable Revision after,
      Consumer<List<Event>> listener,
      @Nullable LiveCopy copy) {
    if (!threads.reserve()) {
      throw Failures.noThread();
    }
    boolean ownStream;
    synchronized (this) {
      ownStream = all.size() + opening++ < WatchScheduler.UNMERGED_STREAMS;
    }
    try {
      WatchConnector.Source source = ownStream ? connector.open(Set.of(filter), after) : null;
      WatchConnector.Start start = source != null ? source.start() : connector.check(filter, after);
      return register(new Subscription(this, filter, start.after(), listener, copy), source);
    } finally {
      synchronized (this) {
        opening--;
      }
    }
  }

  /**
   * Fills the entries with the keys of the filter, and keeps them current.
   *
   * @param pages returns the page of those keys that follows a key
   */
  public Subscription openCopy(
      WatchFilter filter, Function<String, Page> pages, CopyEntries entries) {
    for (int attempt = 0; attempt < 2; attempt++) {
      Load load = Load.read(pages, leaders);
      LiveCopy copy = new LiveCopy(entries, pages, leaders, load);
      copy.advance(load.start());
      try {
        return awaitLoaded(copy, open(filter, load.start(), copy::apply, copy));
      } catch (HistoryGoneException overtaken) {
        // The history has moved on during the load.
      }
    }
    throw new UnavailableException(
        "writes arrive faster than the keys can be loaded; raise BACKLOG_BYTES");
  }

  /**
   * Fails once the watch has not advanced for the timeout. Without a matching write, the watch
   * learns its position only from a heartbeat, so the time for one is added.
   */
  private Subscription awaitLoaded(LiveCopy copy, Subscription subscription) {
    if (copy.loaded.isDone()) {
      return subscription;
    }
    subscription
        .done
        .newFuture()
        .whenComplete(
            (ignored, cause) ->
                copy.loaded.completeExceptionally(cause == null ? Failures.closed() : cause));
    QuorateException failure;
    try {
      long limitNanos = timeout.plus(WatchConnector.MAX_SILENCE).toNanos();
      long advancedNanos = System.nanoTime();
      Revision cursor = cursorOf(subscription);
      while (System.nanoTime() - advancedNanos < limitNanos) {
        if (completesSoon(copy.loaded)) {
          return subscription;
        }
        Revision latest = cursorOf(subscription);
        if (!latest.equals(cursor)) {
          cursor = latest;
          advancedNanos = System.nanoTime();
        }
      }
      failure =
          new UnavailableException(
              "the watch has not passed the writes made during the load in time: it has no stream,"
                  + " its node lags, or an unconfirmed write holds it back");
    } catch (ExecutionException ended) {
      if (ended.getCause() instanceof QuorateException refusal) {
        throw refusal;
      }
      throw new IllegalStateException(ended);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      failure = Failures.interrupted();
    }
    subscription.end(null);
    throw failure;
  }

  private synchronized Revision cursorOf(Subscription subscription) {
    return subscription.cursor();
  }

  private static boolean completesSoon(Future<?> future)
      throws ExecutionException, InterruptedException {
    try {
      future.get(LOAD_POLL_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    }
  }

  private synchronized Subscription register(
      Subscription added, WatchConnector.@Nullable Source source) {
    if (closed) {
      if (source != null) {
        source.response().close();
      }
      throw new UnavailableException("the client is closed");
    }
    all.add(added);
    if (added.isCopy()) {
      poller.start();
    }
    if (source == null) {
      streams.stream()
          .filter(stream -> stream.canServe(added))
          .findFirst()
          .ifPresentOrElse(added::moveTo, () -> addPending(added));
    } else {
      startStream(source, List.of(added));
    }
    return added;
  }

  synchronized void remove(Subscription ended) {
    all.remove(ended);
  }

  synchronized void addPending(Subscription subscription) {
    pending.add(subscription);
    scheduler.wake();
  }

  synchronized void removePending(Subscription subscription) {
    pending.remove(subscription);
  }

  synchronized List<Subscription> pending() {
    return List.copyOf(pending);
  }

  synchronized List<Subscription> copies() {
    return all.stream().filter(Subscription::isCopy).toList();
  }

  synchronized List<WatchStream> streams() {
    return List.copyOf(streams);
  }

  /** A revision that all streams have reached, except for those that replay history. */
  synchronized Revision livePosition() {
    return streams.stream()
        .filter(stream -> !stream.isReplaying())
        .map(WatchStream::position)
        .min(Comparator.naturalOrder())
        .orElse(Revision.NONE);
  }

  /** Moves the subscriptions to a new stream. Streams that this leaves empty are closed. */
  synchronized void startStream(WatchConnector.Source source, List<Subscription> members) {
    WatchStream stream = new WatchStream(this, source, livePosition());
    for (Subscription member : members) {
      member.onEpoch(source.start().epoch());
      member.moveTo(stream);
    }
    if (stream.isEmpty()) {
      closeStream(stream);
    } else {
      streams.add(stream);
      threads.start("watch", new WatchReader(this, connector, stream));
    }
  }

  synchronized void closeStream(WatchStream stream) {
    streams.remove(stream);
    stream.source.response().close();
  }

  /** Returns false if the stream was closed on purpose. */
  synchronized boolean onStreamLost(WatchStream stream) {
    if (stream.isEmpty()) {
      return false;
    }
    connector.onLost(stream.source);
    scheduler.backOff();
    stream.members().forEach(Subscription::disconnect);
    return true;
  }

  /** Moves all members away from a follower that is too far behind the leader. */
  synchronized void leaveLagging(WatchStream stream) {
    connector.onLag(stream.source);
    onStreamLost(stream);
    lostStreams.add(stream.source.attempt().route().url() + " lags, so its watches will move");
  }

  synchronized void dispatch(WatchStream stream, EventReader.Step step) {
    // Before the dispatch, so that a write of any size can reach its listeners.
    if (queuedBytes > MAX_QUEUED_BYTES) {
      shedLongestQueues();
    }
    boolean wasReplaying = stream.isReplaying();
    stream.dispatch(step);
    if (stream.isWasteful() || wasReplaying != stream.isReplaying()) {
      scheduler.wake();
    }
  }

  synchronized void account(long bytes) {
    queuedBytes += bytes;
  }

  private void shedLongestQueues() {
    Queue<Subscription> longestFirst =
        new PriorityQueue<>(Comparator.comparingLong(Subscription::queuedBytes).reversed());
    longestFirst.addAll(all);
    while (queuedBytes > MAX_QUEUED_BYTES / 4 * 3) {
      Subscription longest = longestFirst.remove();
      longest.shed();
      longestFirst.add(longest);
    }
  }

  public void close() {
    List<Subscription> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(all);
    }
    open.forEach(subscription -> subscription.end(null));
  }
}
