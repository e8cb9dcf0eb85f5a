package io.quorate.cluster;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Whether failover is automatic, that is, whether the nodes elect a new leader without an operator.
 * A node without an explicit setting adopts its cluster's: from the leader, or from any other node
 * while it has none. The first leader of a new cluster with disks turns automatic failover on. In a
 * cluster that release 0.1 created, no node has a setting, and all wait for an operator. Any thread
 * may read; the node's loop writes.
 */
public final class Failover {

  private final boolean configured;
  private final Consumer<Boolean> store;
  private volatile @Nullable Boolean automatic;

  private Failover(boolean configured, @Nullable Boolean automatic, Consumer<Boolean> store) {
    this.configured = configured;
    this.automatic = automatic;
    this.store = store;
  }

  /** For a node without a disk, which waits for an operator and sends no setting to its peers. */
  public static Failover inMemory() {
    return new Failover(true, null, ignored -> {});
  }

  /** An explicit setting, which peers cannot change. */
  public static Failover configured(boolean automatic) {
    return new Failover(true, automatic, ignored -> {});
  }

  /**
   * A setting that is adopted from the cluster.
   *
   * @param automatic the setting that this node last adopted; null if there is none
   * @param store persists an adopted setting across restarts
   */
  public static Failover inherited(@Nullable Boolean automatic, Consumer<Boolean> store) {
    return new Failover(false, automatic, store);
  }

  public boolean isAutomatic() {
    return Boolean.TRUE.equals(automatic);
  }

  /** The setting that this node sends to its peers; null if it has none. */
  public @Nullable Boolean known() {
    return automatic;
  }

  /** Adopts the leader's setting, unless that is null or this node has an explicit one. */
  public void adoptFromLeader(@Nullable Boolean leaderSetting) {
    if (!configured && leaderSetting != null && !leaderSetting.equals(automatic)) {
      automatic = leaderSetting;
      store.accept(leaderSetting);
    }
  }

  /** Adopts a peer's setting or the first leader's default, only if this node has none. */
  public void adoptIfUnset(@Nullable Boolean peerSetting) {
    if (automatic == null) {
      adoptFromLeader(peerSetting);
    }
  }
}
