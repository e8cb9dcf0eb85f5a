package io.quorate.core.compare;

import io.quorate.core.data.ProcessIdentity;
import org.jspecify.annotations.Nullable;

/** What a {@link Comparison} has found out about one node. */
public final class NodeFindings {

  final boolean voter;
  final Digest digest = new Digest();
  ProcessIdentity process = ProcessIdentity.NONE;
  boolean trusted = true;
  long appliedVersion;
  @Nullable String skipped;
  DifferingKeys unlikeLeader = DifferingKeys.NONE;
  DifferingKeys unlikeMajority = DifferingKeys.NONE;

  NodeFindings(boolean voter) {
    this.voter = voter;
  }

  /**
   * The digest of the node's data. A range without a difference counts as the leader has read it,
   * so that concurrent writes do not give equal replicas different digests.
   */
  public Digest digest() {
    return digest;
  }

  /** The process that has replied; {@link ProcessIdentity#NONE} if none has. */
  public ProcessIdentity process() {
    return process;
  }

  /** As in the node's latest reply. */
  public long appliedVersion() {
    return appliedVersion;
  }

  /** Why some ranges were not compared, worded to follow the node's name; null if all were. */
  public @Nullable String skipped() {
    return skipped;
  }

  public DifferingKeys unlikeLeader() {
    return unlikeLeader;
  }

  /** The keys for which a majority of the voters holds something else. */
  public DifferingKeys unlikeMajority() {
    return unlikeMajority;
  }
}
