package io.quorate.http.exchange;

/** The activity of one connection, for idle detection. Owned by its event loop. */
public final class ConnectionActivity {

  private long parts;
  private boolean usedByLeader;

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
}
