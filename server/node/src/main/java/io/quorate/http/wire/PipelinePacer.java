package io.quorate.http.wire;

import io.quorate.http.exchange.TurnQueue;

/**
 * Makes a deep pipeline take turns. Each of its requests may be cheap, but a hundred on each of
 * thousands of connections would hold up the heartbeats. Owned by the connection's event loop.
 */
final class PipelinePacer {

  /** A read with no more requests than this takes no turn. */
  static final int FREE_REQUESTS = 16;

  private enum State {
    /** Decodes the free requests. */
    FREE,
    /** Decodes further ones at once, and charges the queue when the read ends. */
    METERED,
    /** Has paused, and joins the queue when the read ends. */
    PAUSED,
    QUEUED,
    IN_TURN
  }

  private final TurnQueue queue;
  private final Runnable resumeReading;

  private State state = State.FREE;
  private int requests;

  /** Invariant: valid while {@link State#METERED}. */
  private long startNanos;

  PipelinePacer(TurnQueue queue, Runnable resumeReading) {
    this.queue = queue;
    this.resumeReading = resumeReading;
  }

  boolean mustPause() {
    return state == State.PAUSED || state == State.QUEUED;
  }

  /** Counts a request that was decoded. */
  void onRequest() {
    if (state != State.FREE || ++requests <= FREE_REQUESTS) {
      return;
    }
    if (queue.isFree()) {
      state = State.METERED;
      startNanos = queue.nowNanos();
    } else {
      state = State.PAUSED;
    }
  }

  void onReadEnded() {
    requests = 0;
    if (state == State.METERED) {
      state = State.FREE;
      queue.chargeSince(startNanos);
    } else if (state == State.PAUSED) {
      state = State.QUEUED;
      queue.submit(0, this::takeTurn);
    }
  }

  private void takeTurn() {
    state = State.IN_TURN;
    try {
      resumeReading.run();
    } finally {
      state = State.FREE;
    }
  }
}
