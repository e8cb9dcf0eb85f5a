package io.quorate.admin.backup.past;

import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.core.data.Revision;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.UnsecuredStart;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's members and its mark at a revision. A folder has both only in the heads of its bases.
 * Neither changes within an epoch, so a base of the revision's epoch is exact, even a later one.
 *
 * @param unsecuredStart without a base of that epoch, the stricter mark of the bases around it
 * @param lastKnownAt the revision of the base that names these members, if they may have changed
 *     since; otherwise null
 */
public record PastCluster(
    List<String> members, UnsecuredStart unsecuredStart, @Nullable Revision lastKnownAt) {

  /** The cluster of a state that was read from a folder. */
  public static PastCluster of(PastState state) {
    RecordedRun run = Objects.requireNonNull(state.run().recorded());
    Revision at = state.revision();
    // The members can have changed after the last write.
    long epoch =
        at.version() == run.end().version() ? run.origin().lineage().current().epoch() : at.epoch();
    SnapshotFile.Head before = null;
    SnapshotFile.Head after = null;
    for (BaseFile base : run.bases()) {
      try {
        SnapshotFile.Head head = BaseFile.headOf(base.path());
        if (epochOf(head) <= epoch) {
          before = head;
        } else if (after == null) {
          after = head;
        }
      } catch (DamagedFileException unusable) {
        // The state was read from another base.
      }
    }
    if (before == null) {
      before = Objects.requireNonNull(state.baseHead());
    }
    return epochOf(before) >= epoch
        ? new PastCluster(before.members(), before.unsecuredStart(), null)
        : between(before, after);
  }

  private static PastCluster between(SnapshotFile.Head before, SnapshotFile.@Nullable Head after) {
    Revision known = new Revision(epochOf(before), before.state().lastVersion());
    if (after == null) {
      return new PastCluster(before.members(), before.unsecuredStart(), known);
    }
    boolean unchanged = Set.copyOf(before.members()).equals(Set.copyOf(after.members()));
    return new PastCluster(
        before.members(),
        before.unsecuredStart().atLeast(after.unsecuredStart()),
        unchanged ? null : known);
  }

  private static long epochOf(SnapshotFile.Head head) {
    return head.state().epochState().leadership().epoch();
  }
}
