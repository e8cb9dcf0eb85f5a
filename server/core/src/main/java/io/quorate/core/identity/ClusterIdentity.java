package io.quorate.core.identity;

import io.quorate.core.data.Revision;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a node's data belongs to.
 *
 * <p>The ID is agreed like a value in Paxos (Lamport, Paxos Made Simple, section 2.2). A new leader
 * proposes the ID with the highest epoch among its voters, or else a random one. The ID becomes
 * binding once so many nodes have stored it that every later election includes one of them.
 *
 * @param id random; 0 if the node has none
 * @param proposedEpoch the epoch whose leader proposed the ID; 0 if it is binding, or there is none
 * @param backup what the cluster was restored from; null if it began empty
 * @param firstEpoch the first epoch after the restore; 0 before that, and without a backup
 */
public record ClusterIdentity(
    long id, long proposedEpoch, @Nullable Backup backup, long firstEpoch) {

  /** The identity of a new node, and of data that release 0.1 or 0.2 stored. */
  public static final ClusterIdentity NONE = new ClusterIdentity(0, 0, null, 0);

  /** Identifies a backup by its contents: the state of one leadership through one revision. */
  public record Backup(long leadershipId, Revision revision) {}

  /** The identity of a restored directory that has not joined a cluster yet. */
  public static ClusterIdentity restoredFrom(Backup backup) {
    return new ClusterIdentity(0, 0, backup, 0);
  }

  public boolean isBinding() {
    return id != 0 && proposedEpoch == 0;
  }

  /** Whether the data was restored, and no leader has proposed an ID for it yet. */
  public boolean isFreshlyRestored() {
    return id == 0 && backup != null;
  }

  /** What the leader of this epoch proposes; {@code newId} is used if there is no ID yet. */
  public ClusterIdentity proposedIn(long epoch, long newId) {
    if (isBinding()) {
      return this;
    }
    return new ClusterIdentity(
        id == 0 ? newId : id, epoch, backup, isFreshlyRestored() ? epoch : firstEpoch);
  }

  public ClusterIdentity bound() {
    return new ClusterIdentity(id, 0, backup, firstEpoch);
  }

  /** Which of the two identities a new leader must adopt. */
  public ClusterIdentity orPreferred(ClusterIdentity other) {
    return other.rank() > rank() ? other : this;
  }

  private long rank() {
    return isBinding() ? Long.MAX_VALUE : id != 0 ? proposedEpoch : backup != null ? 0 : -1;
  }

  /** Whether the revision is newer than the backup and older than the restore, and so is lost. */
  public boolean hasLost(Revision revision) {
    return backup != null
        && revision.compareTo(backup.revision()) > 0
        && revision.epoch() < firstEpoch;
  }

  /** The ID as operators see it: 16 hexadecimal digits. */
  public String hex() {
    return HexFormat.of().toHexDigits(id);
  }
}
