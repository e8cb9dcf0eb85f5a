package io.quorate.http.exchange;

import org.jspecify.annotations.Nullable;

/**
 * The activity of one connection, for idle detection and to detect a leader's failure. Owned by its
 * event loop.
 */
public final class ConnectionActivity {

  private long parts;
  private boolean usedByLeader;

  /** Any thread may write. */
  private volatile @Nullable Runnable closeListener;

  /** Counts a request head, or a body part that was received or is about to be sent. */
  public void countPart() {
    parts++;
  }

  public long parts() {
    return parts;
  }

  /** Marks the connection as a leader's. Leaders use some of their connections rarely. */
  public void markUsedByLeader() {
    usedByLeader = true;
  }

  public boolean isUsedByLeader() {
    return usedByLeader;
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
