package io.quorate.http.exchange;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The activity of one connection, for idle detection, for backpressure on a leader, and to detect a
 * leader's failure, and the memory that it retains. Owned by its event loop.
 */
public final class ConnectionActivity {

  /**
   * Pipelined replication is read no further ahead of the disk than this, and one request. A burst
   * that flow control admits at once fits, and so shares an fsync.
   */
  private static final int MAX_UNPERSISTED_BYTES = 2 << 20;

  /** Bytes of a peer's requests whose replies wait for the disk. Any thread may write. */
  private final AtomicInteger unpersistedBytes = new AtomicInteger();

  /** What the node's accounts are charged for this connection's requests. Any thread may write. */
  private final AtomicLong retainedBytes = new AtomicLong();

  private long parts;

  /** How many requests for values a follower may forward at once. Invariant: at least 1. */
  private long forwardWindow = 4;

  /** Any thread may read. */
  private volatile boolean usedByLeader;

  private boolean draining;
  private boolean writeInDoubt;

  /** Any thread may write. */
  private volatile @Nullable Runnable closeListener;

  /** Counts a request head, or a body part that was received or is about to be sent. */
  public void countPart() {
    parts++;
  }

  public long parts() {
    return parts;
  }

  public long forwardWindow() {
    return forwardWindow;
  }

  public void setForwardWindow(long requests) {
    forwardWindow = requests;
  }

  /** Marks the connection as a leader's. Leaders use some of their connections rarely. */
  public void markUsedByLeader() {
    if (!usedByLeader) {
      usedByLeader = true;
    }
  }

  public boolean isUsedByLeader() {
    return usedByLeader;
  }

  /**
   * Makes the client reconnect, so that its load balancer selects another node. Closing an idle
   * connection would race with the next request, so a response announces the close.
   */
  public void startDraining() {
    draining = true;
  }

  public boolean isDraining() {
    return draining && !usedByLeader;
  }

  /**
   * Records that a leader may still apply a write of this connection, at any later time. No further
   * write can then be sure to follow it, so the client has to reconnect.
   */
  public void markWriteInDoubt() {
    writeInDoubt = true;
    startDraining();
  }

  public boolean hasWriteInDoubt() {
    return writeInDoubt;
  }

  /** Adds the size of a peer's request, or subtracts it before the reply. Any thread may call. */
  public void addUnpersisted(int bytes) {
    unpersistedBytes.addAndGet(bytes);
  }

  /**
   * Whether reading must pause, because more requests could overrun the log, which would refuse
   * them.
   */
  public boolean awaitsDisk() {
    return unpersistedBytes.get() >= MAX_UNPERSISTED_BYTES;
  }

  /**
   * Records memory that closing the connection would free; negative once it is free. Any thread.
   */
  public void addRetained(long bytes) {
    retainedBytes.addAndGet(bytes);
  }

  /** Any thread may call. */
  public long retainedBytes() {
    return retainedBytes.get();
  }

  /** Sets what runs when the connection closes. Any thread may call. */
  public void whenClosed(Runnable listener) {
    closeListener = listener;
  }

  /** The connection has closed. */
  public void onClosed() {
    Runnable listener = closeListener;
    if (listener != null) {
      listener.run();
    }
  }
}
