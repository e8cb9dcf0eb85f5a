package io.quorate.admin.backup.cluster;

import io.quorate.admin.backup.folder.Mark;
import io.quorate.client.cluster.NodeReport;
import io.quorate.core.data.Revision;

/**
 * The status of a leader that holds its read lease.
 *
 * @param contact the node that has responded: the leader, or a follower that has forwarded the
 *     request
 * @param clusterId empty until the nodes have agreed on one
 * @param nodes how many the cluster has, the leader included
 */
public record LeaderStatus(
    NodeReport contact,
    String clusterId,
    String incarnation,
    long epoch,
    Mark mark,
    long lastVersion,
    int nodes,
    long storeBytes) {

  /** All writes through this revision are confirmed. */
  public Revision confirmed() {
    return new Revision(epoch, mark.version());
  }

  /** No reader has seen a write after this revision. */
  public Revision last() {
    return new Revision(epoch, lastVersion);
  }

  public boolean isSameLeadership(LeaderStatus other) {
    return clusterId.equals(other.clusterId)
        && incarnation.equals(other.incarnation)
        && epoch == other.epoch;
  }
}
