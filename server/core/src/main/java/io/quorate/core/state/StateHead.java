package io.quorate.core.state;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.VersionRanges;
import org.jspecify.annotations.Nullable;

/**
 * A node's state without the entries of its store.
 *
 * @param epochState the epoch that the node has entered
 * @param votedFor the latest vote; the node refuses every lower epoch
 * @param lastVersion the newest version seen
 * @param appliedVersion all versions through this one are applied
 * @param appliedAbove further applied versions
 * @param tombstoneFloor tombstones at or below this version are gone
 * @param intact false if an in-place snapshot install did not finish
 * @param membership null if no leader has sent one
 */
public record StateHead(
    EpochState epochState,
    Leadership votedFor,
    long lastVersion,
    long appliedVersion,
    VersionRanges appliedAbove,
    long tombstoneFloor,
    boolean intact,
    @Nullable Membership membership) {

  /** The head of a backup, which belongs to no cluster and has never led. */
  public StateHead ofBackup() {
    var notOwn =
        new EpochState(
            epochState.leadership(),
            epochState.startVersion(),
            false,
            epochState.unclean(),
            epochState.ancestors());
    return new StateHead(
        notOwn, votedFor, lastVersion, appliedVersion, appliedAbove, tombstoneFloor, intact, null);
  }
}
