package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import java.util.List;

/**
 * How far each write quorum is known to have been reached. Unlike the confirmed version, the marks
 * exclude writes that became visible without their quorum.
 *
 * @param leadership the marks hold for its state, and for every state that descends from it
 * @param through at index w - 1: each write through this revision has been on w nodes besides the
 *     leader that appended it
 */
public record QuorumMarks(Leadership leadership, List<Revision> through) {
  public static final QuorumMarks NONE = new QuorumMarks(Leadership.NONE, List.of());

  public QuorumMarks {
    through = List.copyOf(through);
  }

  public boolean isEmpty() {
    return through.isEmpty();
  }

  /** Whether the write is known to have reached this quorum. */
  public boolean hasReached(Revision write, int quorum) {
    return quorum == 0
        || (quorum <= through.size() && write.compareTo(through.get(quorum - 1)) <= 0);
  }
}
