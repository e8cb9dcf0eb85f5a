package io.quorate.peer.link;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many requests a link keeps in flight. A near link has one batch in flight, so that
 * batches grow with the load. A distant one sends a batch at once as long as that averages one for
 * every {@link #BATCH_INTERVAL_NANOS} of its round trip. Further batches are paced, because a burst
 * that used up the window would make the next write wait a round trip. Owned by the core's loop.
 */
public final class SendWindow {

  /** The next batch has to wait for a reply. */
  static final long FULL = Long.MAX_VALUE;

  private static final long BATCH_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
  private static final int MAX_UNPACED_BATCHES = 512;

  private static final int MAX_OVERFLOW_BATCHES = 64;

  /** About how long a follower takes to receive a chunk at best. */
  private static final long CHUNK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The leader reads one chunk while the follower applies another and fsyncs a third. */
  private static final int MIN_CHUNKS = 3;

  private static final int MAX_CHUNKS = 32;

  /** Replies closer together than this may just come from a busy follower. */
  private static final long MIN_SERIAL_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A batch up to this size fits one packet, so bandwidth does not explain a late reply. */
  private static final int SMALL_BATCH_BYTES = 1 << 10;

  private static final int SERIAL_REPLIES = 4;

  private final NetworkRoundTrip roundTrip;
  private final InjectedDelay delay;
  private final int connections;

  private boolean proxied;

  /** When the batch with the latest reply was sent, and when that reply arrived. */
  private long lastSentNanos;

  private long lastReplyNanos;

  /** How many replies in a row came a round trip apart, to batches that were sent together. */
  private int serialReplies;

  /**
   * @param connections the batches in flight through a proxy, and their minimum with injected delay
   */
  public SendWindow(NetworkRoundTrip roundTrip, InjectedDelay delay, int connections) {
    this.roundTrip = roundTrip;
    this.delay = delay;
    this.connections = connections;
  }

  /** Whether the link has neither real nor injected delay. */
  boolean isNear() {
    return !roundTrip.isDistant() && !delay.isOn();
  }

  /** How long after the latest batch the next one may leave; 0 for at once, or {@link #FULL}. */
  long spacingNanos(int batchesInFlight) {
    if (batchesInFlight < (delay.isOn() ? connections : 1)) {
      return 0;
    }
    if (!roundTrip.isDistant()) {
      return FULL;
    }
    if (proxied) {
      return batchesInFlight < connections ? roundTrip.nanos() / connections : FULL;
    }
    long unpaced = Math.min(roundTrip.nanos() / BATCH_INTERVAL_NANOS, MAX_UNPACED_BATCHES);
    if (batchesInFlight < unpaced) {
      return 0;
    }
    return batchesInFlight < 2 * unpaced ? roundTrip.nanos() / unpaced : FULL;
  }

  /**
   * Whether writes that overflow one batch may leave without waiting for a reply. On a near link,
   * each further batch would otherwise cost an fsync of its own.
   */
  boolean admitsOverflow(int batchesInFlight) {
    return isNear() && !proxied && batchesInFlight < MAX_OVERFLOW_BATCHES;
  }

  int maxChunks() {
    long onTheLink = roundTrip.nanos() / CHUNK_INTERVAL_NANOS;
    return proxied ? 1 : (int) Math.min(MIN_CHUNKS + onTheLink, MAX_CHUNKS);
  }

  /**
   * Whether an HTTP proxy is in between. Proxies forward pipelined requests one at a time, so each
   * batch needs a connection of its own.
   */
  boolean isProxied() {
    return proxied;
  }

  void setProxied(boolean nowProxied) {
    proxied = nowProxied;
    serialReplies = 0;
  }

  /** Records the reply to a batch, to detect a proxy that does not name itself. */
  void onReply(int batchBytes, long sentNanos, long nowNanos) {
    long sentGapNanos = sentNanos - lastSentNanos;
    long addedGapNanos = nowNanos - lastReplyNanos - sentGapNanos;
    boolean serial =
        roundTrip.isDistant()
            && batchBytes <= SMALL_BATCH_BYTES
            && addedGapNanos >= sentGapNanos // a slow disk would have persisted several together
            && addedGapNanos >= Math.max(roundTrip.nanos() / 2, MIN_SERIAL_GAP_NANOS);
    serialReplies = serial ? serialReplies + 1 : 0;
    proxied |= serialReplies >= SERIAL_REPLIES;
    lastSentNanos = sentNanos;
    lastReplyNanos = nowNanos;
  }
}
