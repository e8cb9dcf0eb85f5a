package io.quorate.core.identity;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A node's cluster identity. A change takes effect only once it is persisted. */
public final class StoredIdentity {

  /** Any thread may read it. */
  private volatile ClusterIdentity identity = ClusterIdentity.NONE;

  /** What each peer last reported during this node's latest election. */
  private final Map<Integer, ClusterIdentity> observed = new TreeMap<>();

  private final ExistingCluster existing = new ExistingCluster();

  private Predicate<ClusterIdentity> store = any -> true;

  /**
   * Attaches the disk, and loads the identity stored there.
   *
   * @param newStore writes and fsyncs an identity, and returns whether that succeeded
   */
  public void attach(ClusterIdentity stored, Predicate<ClusterIdentity> newStore) {
    identity = stored;
    store = newStore;
  }

  public ClusterIdentity get() {
    return identity;
  }

  /** Changes the identity, unless it cannot be stored. Callers try again with a later message. */
  public void set(ClusterIdentity next) {
    if (!next.equals(identity) && store.test(next)) {
      identity = next;
    }
  }

  /** Changes the identity even if it cannot be stored, because every start derives it again. */
  public void derive(ClusterIdentity next) {
    set(next);
    identity = next;
  }

  /** The cluster that this node may have belonged to before it lost its disk. Not persisted. */
  public ExistingCluster existingCluster() {
    return existing;
  }

  public void beginElection() {
    observed.clear();
  }

  public void observe(int peer, ClusterIdentity ofPeer) {
    observed.put(peer, ofPeer);
  }

  /** The identity that this node adopts if it wins its election. */
  public ClusterIdentity preferred() {
    return observed.values().stream().reduce(identity, ClusterIdentity::orPreferred);
  }

  /** This node has won the epoch; {@code newId} is used if no voter knows an ID. */
  public void propose(long epoch, long newId) {
    set(preferred().proposedIn(epoch, newId));
  }
}
