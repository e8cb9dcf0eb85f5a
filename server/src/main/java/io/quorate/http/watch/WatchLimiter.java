package io.quorate.http.watch;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Places for watches. A client that sends no more may still read, or may be gone: this node knows
 * only when the connection rejects what is sent next. Such a client keeps its place until another
 * client wants one, so clients that reconnect together find room, however many they are. Any
 * thread.
 */
public final class WatchLimiter {

  /**
   * How long a client waits for a place: this node may not have read yet that its last connection
   * ended.
   */
  private static final long WAIT_MILLIS = 1000;

  /** A place that is taken. */
  public final class Place {

    private boolean left;

    /** Ends the watch that has the place; does nothing until the place is offered. */
    private Runnable end = () -> {};

    /** Gives it back; later calls do nothing. */
    public void leave() {
      synchronized (WatchLimiter.this) {
        if (left) {
          return;
        }
        left = true;
        offered.remove(this);
        taken--;
      }
      give();
    }

    /** Lets another client take the place, which then ends this watch by {@code endOfWatch}. */
    public void offer(Runnable endOfWatch) {
      synchronized (WatchLimiter.this) {
        if (left) {
          return;
        }
        end = endOfWatch;
        offered.add(this);
      }
      give();
    }
  }

  /** A client that waits for a place. */
  private static final class Newcomer {
    final CompletableFuture<Optional<Place>> place = new CompletableFuture<>();
  }

  private final int most;

  /** Invariant: at most {@link #most}. This field and the next two are guarded by this object. */
  private int taken;

  private final Set<Place> offered = new LinkedHashSet<>();
  private final Set<Newcomer> newcomers = new LinkedHashSet<>();

  public WatchLimiter(int most) {
    this.most = most;
  }

  /** Takes a place as soon as there is one; empty if there is none for a second. */
  public CompletionStage<Optional<Place>> take() {
    if (most == 0) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Newcomer newcomer = new Newcomer();
    synchronized (this) {
      newcomers.add(newcomer);
    }
    give();
    if (!newcomer.place.isDone()) {
      newcomer
          .place
          .completeOnTimeout(Optional.empty(), WAIT_MILLIS, TimeUnit.MILLISECONDS)
          .thenRun(() -> forget(newcomer));
    }
    return newcomer.place;
  }

  private synchronized void forget(Newcomer newcomer) {
    newcomers.remove(newcomer);
  }

  /** Gives places to waiting clients, while there are both. */
  private void give() {
    while (true) {
      Newcomer newcomer;
      Runnable end = () -> {};
      synchronized (this) {
        if (newcomers.isEmpty() || (taken == most && offered.isEmpty())) {
          return;
        }
        newcomer = newcomers.iterator().next();
        newcomers.remove(newcomer);
        if (taken < most) {
          taken++;
        } else {
          Place oldest = offered.iterator().next();
          offered.remove(oldest);
          oldest.left = true;
          end = oldest.end;
        }
      }
      end.run();
      Place place = new Place();
      if (!newcomer.place.complete(Optional.of(place))) {
        place.leave();
      }
    }
  }
}
