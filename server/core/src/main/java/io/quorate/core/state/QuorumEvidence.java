package io.quorate.core.state;

import io.quorate.core.data.Leadership;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.QuorumMarks;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers across epochs about the copies of its writes, so that a later leader can
 * complete retries. Kept in memory only: without it, a retry waits for its quorum.
 */
public final class QuorumEvidence {
  /** A leadership of another node, and that node's peer URL. */
  public record Followed(Leadership leadership, String url) {}

  private QuorumMarks marks = QuorumMarks.NONE;
  private @Nullable Followed followed;

  /** Records a heartbeat of the leadership whose epoch this node has entered. */
  public void onHeartbeat(LeaderHeartbeat heartbeat, @Nullable String leaderUrl) {
    if (!heartbeat.marks().isEmpty()) {
      marks = heartbeat.marks();
    }
    if (leaderUrl != null) {
      followed = new Followed(heartbeat.leadership(), leaderUrl);
    }
  }

  public QuorumMarks marks() {
    return marks;
  }

  public void setMarks(QuorumMarks newer) {
    marks = newer;
  }

  /** The last leader that this process followed; null if there is none. */
  public @Nullable Followed followed() {
    return followed;
  }
}
