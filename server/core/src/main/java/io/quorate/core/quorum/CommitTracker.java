package io.quorate.core.quorum;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.Leadership;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.NodeState;

/** Advances a leader's {@link CommitPoint}. */
public final class CommitTracker {
  private final NodeState state;
  private final LeaderProgress progress;
  private final Followers followers;
  private final MinimumQuorum minimum;

  /** The leader's log has persisted all versions through this one. */
  private long persistedVersion;

  /** The next value of {@link #persistedVersion}, and the log position that it waits for. */
  private long sampledVersion;

  private long sampledPosition;

  public CommitTracker(
      NodeState state, LeaderProgress progress, Followers followers, MinimumQuorum minimum) {
    this.state = state;
    this.progress = progress;
    this.followers = followers;
    this.minimum = minimum;
  }

  /** Counts the current copies, and publishes the commit point in the node's state. */
  public void update(Leadership leadership) {
    if (!progress.isServing()) {
      return;
    }
    sampleLog();
    int quorum = Math.min(minimum.enforced(), followers.size());
    long held = quorum == 0 ? persistedVersion : heldBy(quorum);
    state.rollbackGuard().onCommitted(leadership, Math.min(held, persistedVersion));
  }

  private void sampleLog() {
    if (progress.isPersisted(sampledPosition)) {
      persistedVersion = sampledVersion;
      sampledVersion = state.lastVersion();
      sampledPosition = state.disk().position();
    }
    if (progress.isPersisted(sampledPosition)) {
      persistedVersion = sampledVersion;
    }
  }

  /** The longest prefix that this many voters have acknowledged. */
  private long heldBy(int quorum) {
    long longest = 0;
    for (Followers.Position voter : followers.positions()) {
      if (voter.through() > longest && followers.holding(voter.through()) >= quorum) {
        longest = voter.through();
      }
    }
    return longest;
  }
}
