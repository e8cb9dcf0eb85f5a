package io.quorate.it.strain;

import java.util.function.BooleanSupplier;

/**
 * One node writes snapshots while its disk reports little free space. The space stays the same, as
 * if other files took whatever the node frees, so no write to a file fails. DiskFaultsIT has full
 * disks.
 */
final class NearlyFullDisk implements Strain {

  /** Enough for a snapshot of a full store or for a segment, but not for two segments. */
  private static final int FREE_MEBIBYTES = 120;

  /**
   * A snapshot has at least eight fsyncs, so it outlasts {@link LockHolder#TTL}, as that of a large
   * store would.
   */
  private static final int SNAPSHOT_FSYNC_MILLIS = 4_000;

  private final Round round;
  private final NodeMonitor victim;
  private BooleanSupplier spaceQueried = () -> false;
  private BooleanSupplier snapshotBegun = () -> false;

  NearlyFullDisk(Round round) {
    this.round = round;
    this.victim = round.victims().draw();
  }

  @Override
  public String start() {
    Throttles throttles = round.cluster().throttles();
    spaceQueried = throttles.limitFreeSpace(victim.node(), FREE_MEBIBYTES);
    snapshotBegun = throttles.slowSnapshots(victim.node(), SNAPSHOT_FSYNC_MILLIS);
    round.repeat(2, () -> round.succeeded(round.cluster().largeValues().overwrite("")));
    return FREE_MEBIBYTES + " MiB free on " + round.describe(victim);
  }

  @Override
  public boolean hasTakenEffect() {
    return spaceQueried.getAsBoolean() && snapshotBegun.getAsBoolean();
  }
}
