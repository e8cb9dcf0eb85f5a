package io.quorate.client.watch;

import io.quorate.client.CallReport;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.call.Caller;
import io.quorate.client.call.DecodedResponse;
import io.quorate.client.call.ErrorCodes;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.call.Results;
import io.quorate.client.call.WatchLimitException;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.cluster.WatchHosts;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node that has capacity for a watch, and its history. The leader comes first, because a
 * follower's events are later. Blocking and thread-safe.
 */
final class WatchPlacement {
  /** A full node takes a second to refuse, so it is left alone for a while. */
  private static final long OVERFLOW_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * How long a 410 waits for a node that neither accepts nor refuses. Less than the timeout,
   * because some clients never reach the followers.
   */
  private static final long UNDECIDED_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Makes a watch's request at one node. */
  interface Opener<T> {
    /** Returns null if another attempt may succeed. */
    @Nullable T open(Caller.Attempt attempt, @Nullable Revision after) throws IOException;
  }

  /** A node that has taken a watch in place of the full leader. */
  private record Overflow(Route host, long sinceNanos) {}

  private final Caller caller;
  private final Duration timeout;
  private final LaggingNodes lagging = new LaggingNodes();
  private volatile @Nullable Overflow overflow;

  WatchPlacement(Caller caller, Duration timeout) {
    this.caller = caller;
    this.timeout = timeout;
  }

  /**
   * Tries the nodes until one accepts, or the timeout has passed. If the leader is full, and
   * another node lacks only the history, that 410 is the cause of the {@link UnavailableException}.
   *
   * @param filter any of the watch's
   * @param after null for new writes only
   */
  <T> T place(WatchFilter filter, @Nullable Revision after, Opener<T> opener) {
    Search<T> search = new Search<>(filter, after, opener);
    try {
      return caller.call(timeout, caller.observeInBackground(CallReport.Kind.WATCH), search);
    } catch (UnavailableException timedOut) {
      if (caller.isClosed() || Thread.currentThread().isInterrupted()) {
        throw timedOut;
      } else if (search.gone != null && !search.leaderIsFull) {
        throw search.gone;
      } else if (search.full == null) {
        throw timedOut;
      }
      UnavailableException noCapacity =
          new UnavailableException(
              "no node has capacity for the watch; raise MAX_WATCHES, or add nodes: "
                  + search.full.getMessage(),
              Diagnosis.OTHER,
              ErrorCodes.TOO_MANY_WATCHES);
      noCapacity.initCause(search.gone);
      throw noCapacity;
    }
  }

  /** A node that is cut off would accept the watch again. */
  void onStreamLost() {
    overflow = null;
  }

  void onLag(Route follower) {
    lagging.add(follower);
  }

  /** One call of {@link #place}. Each attempt at the leader may turn to all other nodes. */
  private final class Search<T> implements Caller.Sender<T> {
    private final WatchFilter filter;
    private final @Nullable Revision after;
    private final Opener<T> opener;

    /** The refusals since the last one by the leader, including that. */
    private @Nullable WatchLimitException full;

    private @Nullable HistoryGoneException gone;
    private boolean leaderIsFull;

    /** Whether a node has neither accepted nor refused since the leader's last refusal. */
    private boolean undecided;

    private @Nullable Long undecidedSinceNanos;

    Search(WatchFilter filter, @Nullable Revision after, Opener<T> opener) {
      this.filter = filter;
      this.after = after;
      this.opener = opener;
    }

    @Override
    public @Nullable T send(Caller.Attempt leader) throws IOException {
      T opened = lagging.contains(leader.route()) ? avoid(leader) : tryOverflow(leader);
      if (opened != null) {
        return opened;
      }
      try {
        return opener.open(leader, after);
      } catch (WatchLimitException refusal) {
        full = refusal;
        gone = null;
      } catch (HistoryGoneException refusal) {
        // A restarted leader has less history than its followers.
        full = null;
        gone = refusal;
      }
      leaderIsFull = full != null;
      opened = tryOthers(leader);
      if (opened == null && gone != null && !mayFindHistory()) {
        throw gone;
      }
      return opened;
    }

    /**
     * If the leader is out of reach, the follower that stands in for it may be the one that lags.
     */
    private @Nullable T avoid(Caller.Attempt follower) throws IOException {
      T opened = tryOthers(follower);
      gone = null; // only the follower's own 410 can become final
      return opened;
    }

    private boolean mayFindHistory() {
      if (full != null) {
        return true;
      } else if (!undecided) {
        return false;
      }
      if (undecidedSinceNanos == null) {
        undecidedSinceNanos = System.nanoTime();
      }
      return System.nanoTime() - undecidedSinceNanos < UNDECIDED_NANOS;
    }

    private @Nullable T tryOverflow(Caller.Attempt leader) throws IOException {
      Overflow recent = overflow;
      if (recent == null || System.nanoTime() - recent.sinceNanos() > OVERFLOW_NANOS) {
        return null;
      }
      Revision start = start(leader);
      T opened = start == null ? null : tryAt(recent.host(), start);
      if (opened == null) {
        overflow = null;
      }
      return opened;
    }

    private @Nullable T tryOthers(Caller.Attempt leader) throws IOException {
      Revision start = start(leader);
      if (start == null) {
        return null;
      }
      WatchHosts hosts = leader.otherWatchHosts();
      undecided = !hosts.complete();
      for (Route host : lagging.putLast(hosts.routes())) {
        T opened = tryAt(host, start);
        if (opened != null) {
          if (leaderIsFull) {
            overflow = new Overflow(host, System.nanoTime());
          }
          return opened;
        }
      }
      return null;
    }

    private @Nullable T tryAt(Route host, Revision start) {
      try {
        T opened =
            caller.attemptAt(
                host, WatchConnector.MAX_SILENCE, attempt -> opener.open(attempt, start));
        undecided |= opened == null;
        return opened;
      } catch (WatchLimitException refusal) {
        full = refusal;
      } catch (HistoryGoneException refusal) {
        gone = after == null ? null : refusal; // a watch of new writes can start later
      } catch (IOException | RejectedException unusable) {
        // Only the leader's refusal is final: this node may not have got the token yet.
        undecided = true;
      }
      return null;
    }

    /**
     * Where the watch starts on another node; null if the leader has not said. A follower that lags
     * would take writes from before the call for new ones. A listing names the leader's position,
     * and unlike a dry run needs no free watch.
     */
    private @Nullable Revision start(Caller.Attempt leader) throws IOException {
      if (after != null) {
        return after;
      }
      Request listing =
          Request.get("/v1/kv?consistency=confirmed&limit=1")
              .withParameter("prefix", filter.text());
      DecodedResponse page = leader.send(listing, ResponseShape.KEY_PAGE);
      return page == null ? null : Results.page(page.result()).revision();
    }
  }
}
