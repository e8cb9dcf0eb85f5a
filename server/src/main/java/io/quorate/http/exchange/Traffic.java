package io.quorate.http.exchange;

/** The activity of one connection, for idle detection. Owned by its event loop. */
public final class Traffic {

  private long parts;
  private boolean usedByLeader;

  /** Counts a request head, or a body part that was received or is about to be sent. */
  public void notePart() {
    parts++;
  }

  public long parts() {
    return parts;
  }

  /** Marks the connection as a leader's. Leaders use some of their connections rarely. */
  public void noteLeader() {
    usedByLeader = true;
  }

  public boolean isOfLeader() {
    return usedByLeader;
  }
}
