package io.quorate.core.state;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.VersionRanges;
import org.jspecify.annotations.Nullable;

/**
 * A node's state without the entries of its store.
 *
 * @param epochState the epoch that it has entered
 * @param votedFor it refuses every epoch below this one
 * @param lastVersion newest version seen
 * @param appliedVersion all versions through it are applied
 * @param appliedAbove further versions applied
 * @param tombstoneFloor tombstones at or below it are gone
 * @param complete false if a snapshot had begun to be installed in place and did not finish
 * @param membership null if no leader has sent it
 */
public record StateHead(
    EpochState epochState,
    Leadership votedFor,
    long lastVersion,
    long appliedVersion,
    VersionRanges appliedAbove,
    long tombstoneFloor,
    boolean complete,
    @Nullable Membership membership) {

  /** The head of a backup, which belongs to no cluster and has never led. */
  public StateHead ofBackup() {
    var notOwn =
        new EpochState(
            epochState.leadership(),
            epochState.base(),
            false,
            epochState.unclean(),
            epochState.ancestors());
    return new StateHead(
        notOwn, votedFor, lastVersion, appliedVersion, appliedAbove, tombstoneFloor, complete, null);
  }
}
