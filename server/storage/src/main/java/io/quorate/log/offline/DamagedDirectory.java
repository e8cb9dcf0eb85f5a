package io.quorate.log.offline;

import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.directory.ClusterFile;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.recovery.LatestRevisionFinder;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.util.function.Predicate;

/** Finds out which cluster a damaged data directory belongs to, without changing it. */
public final class DamagedDirectory {

  private DamagedDirectory() {}

  /** Returns a thread-safe test for whether a header comes from the directory's own cluster. */
  public static Predicate<ClusterHeader> ownCluster(StoredFiles files)
      throws RefusedException, IOException {
    try {
      ClusterIdentity own = ClusterFile.read(files);
      return own.id() == 0 ? byLineage(files) : sender -> sender.identity().id() == own.id();
    } catch (CorruptionException unreadable) {
      Predicate<ClusterIdentity> remains = ClusterFile.matchingRemains(files);
      return byLineage(files).or(sender -> remains.test(sender.identity()));
    }
  }

  /**
   * A cluster's ID is that of the leadership that proposed it, which the log may still name. A
   * restored cluster also descends from its source's leaderships, but has far higher epochs.
   */
  private static Predicate<ClusterHeader> byLineage(StoredFiles files)
      throws RefusedException, IOException {
    LatestRevisionFinder log = new LatestRevisionFinder();
    try {
      DirectoryIdentity identity = DataDirectory.identity(files);
      if (identity != null) {
        new Recovery(files, identity.incarnation(), log).run(/* sealed= */ 0);
      }
    } catch (CorruptionException expected) {
      // What precedes the damage has valid checksums.
    }
    return sender ->
        log.descendsFrom(sender.identity().id()) && sender.enteredEpoch() >= log.epoch();
  }
}
