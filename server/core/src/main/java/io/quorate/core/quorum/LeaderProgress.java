package io.quorate.core.quorum;

/** How far a leader itself has come: what it has persisted, and whether it serves. */
public final class LeaderProgress {

  private long persistedPosition;
  private boolean serving;

  /** This node's log is persisted through this position. */
  public void onPersisted(long position) {
    persistedPosition = position;
  }

  public boolean isPersisted(long position) {
    return position <= persistedPosition;
  }

  /** Enough followers hold the inherited writes, which are confirmed from now on. */
  public void startServing() {
    serving = true;
  }

  public boolean isServing() {
    return serving;
  }
}
