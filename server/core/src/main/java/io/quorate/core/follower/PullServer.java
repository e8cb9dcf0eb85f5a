package io.quorate.core.follower;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.SnapshotReader;
import org.jspecify.annotations.Nullable;

/** Sends this node's state, chunk by chunk, to the candidate that it voted for. */
public final class PullServer {

  private final NodeState state;
  private final ProcessIdentity process;
  private final int chunkBytes;
  private Leadership candidate = Leadership.NONE;
  private @Nullable SnapshotReader reader;

  public PullServer(NodeState state, ProcessIdentity process, int chunkBytes) {
    this.state = state;
    this.process = process;
    this.chunkBytes = chunkBytes;
  }

  /** The requested chunk; null when it is not available. */
  public @Nullable SnapshotChunk serve(Pull pull) {
    // The candidate has planned the pull from this process's vote. After a restart or another vote,
    // the state may lack writes that the vote reported.
    if (!pull.process().equals(process) || !pull.leadership().equals(state.votedFor())) {
      return null;
    }
    SnapshotReader current = reader;
    boolean isNewAttempt =
        current == null
            || !candidate.equals(pull.leadership())
            || current.head().attempt() != pull.attempt();
    if (isNewAttempt) {
      if (pull.number() != 0) {
        return null;
      }
      current = new SnapshotReader(state, head(pull), chunkBytes);
      candidate = pull.leadership();
      reader = current;
    }
    if (current == null) {
      return null;
    }
    if (pull.number() == current.number()) {
      return current.rebuildLatest(process);
    }
    // If memory is short, the history may drop writes meanwhile. The candidate must not lead
    // without
    // them.
    boolean available = pull.number() == current.number() + 1 && !current.hasFallenBehind();
    return available ? current.nextChunk(process) : null;
  }

  private SnapshotHead head(Pull pull) {
    // The history has the deletes, even if their tombstones are gone.
    boolean hasDeletes =
        state.tombstoneFloor() <= pull.since()
            || (pull.takesWrites() && state.holdsEveryWriteAfter(pull.since()));
    long since = hasDeletes ? pull.since() : 0;
    boolean fitsInSnapshot = since > 0 && state.lastVersion() == state.applied().through();
    boolean everyWrite =
        (fitsInSnapshot || pull.takesWrites()) && state.holdsEveryWriteAfter(since);
    return new SnapshotHead(
        state.epochState().leadership(),
        pull.attempt(),
        state.applied().through(),
        since,
        state.tombstoneFloor(),
        state.epochState(),
        everyWrite);
  }
}
