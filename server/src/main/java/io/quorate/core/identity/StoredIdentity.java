package io.quorate.core.identity;

import java.util.function.Predicate;

/** A node's cluster identity, which changes only once the change is on the disk. */
public final class StoredIdentity {

  /** Any thread may read it. */
  private volatile ClusterIdentity identity = ClusterIdentity.NONE;

  /** The preferred identity among the nodes that responded during this node's latest election. */
  private ClusterIdentity observed = ClusterIdentity.NONE;

  private Predicate<ClusterIdentity> store = any -> true;

  /**
   * Continues from what the disk holds.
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

  public void beginElection() {
    observed = ClusterIdentity.NONE;
  }

  public void observe(ClusterIdentity ofPeer) {
    observed = observed.orPreferred(ofPeer);
  }

  /** The identity that this node continues with if it wins its election. */
  public ClusterIdentity preferred() {
    return identity.orPreferred(observed);
  }

  /** This node has won the epoch; {@code newId} is used if no voter knows an ID. */
  public void propose(long epoch, long newId) {
    set(preferred().proposedIn(epoch, newId));
  }
}
