package io.quorate.core.sim;

/** The oracle found a broken promise of the design. */
final class PromiseBroken extends AssertionError {

  private static final long serialVersionUID = 1;

  /** The promises of the design, by subject. */
  enum Promise {
    /** A write answered 200 with w is on w followers, and stays. */
    CONFIRMED_IS_HELD,
    /** The follower's store has all versions through the applied one, or newer entries. */
    APPLIED_IS_A_PREFIX,
    /** An older write never overwrites a newer one; nothing held vanishes. */
    NEWER_STAYS,
    /** Stores hold only what was written. */
    ONLY_WHAT_WAS_WRITTEN,
    /** A confirmed read returns what reached its quorum, and never an older state. */
    CONFIRMED_READS,
    /** All versions through the confirmed one reached their quorum; it never decreases. */
    CONFIRMED_IS_A_PREFIX,
    /**
     * A write is carried out only if its condition holds, and refused for it only if it does not.
     */
    CONDITIONS,
    /** A value expires when its time is over and not before, whatever the wall clocks show. */
    ENDS,
    /** A write of several keys is visible completely or not at all. */
    TOGETHER,
    /** A write with an idempotency key is carried out once. */
    ONCE,
    /** A client that lets a node wait for a write sees that write there. */
    OWN_WRITES,
    /** A watch gets every confirmed write once, in order, and nothing else. */
    WATCHED,
    /** Each write gets one answer, and "unconfirmed" not before the deadline. */
    ANSWERS,
    /** Exactly the follower that completed a quorum is counted for it. */
    COMPLETIONS,
    /** All nodes catch up when faults are over. */
    CONVERGENCE,
    /** Data of another leadership is never merged, wiped or led over. */
    OTHER_LEADERSHIP,
    /** A listing shows exactly the keys that have a value, in byte order. */
    LISTED,
    /** The backlog, windows and sets of versions are bounded. */
    LIMITS,
    /** A confirmed write is in the state of every later clean leadership. */
    CONFIRMED_STAYS,
    /** A node replies only with what its disk has persisted. */
    PERSISTED_FIRST,
    /** A disk returns what it has persisted. */
    RECOVERY,
    /** No node begins to lead while another leader may serve confirmed reads. */
    LEASE,
    /** A node that has granted an epoch acknowledges nothing of an older one. */
    OLDER_REFUSED,
    /** A node grants an epoch once. */
    GRANTED_ONCE,
    /** Enough nodes that have lost nothing grant a leadership. */
    GRANTS_NEEDED,
    /** After faults, the nodes elect a leader by themselves if enough of them have lost nothing. */
    ELECTED,
    /** No node asks for grants by itself while enough others hear a leader. */
    LEADER_STAYS,
    /** An epoch has only one leadership. */
    ONE_LEADERSHIP,
    /** A node that knows that it was removed serves nothing and does not ask to lead. */
    REMOVED,
    /** Between two leaderships that serve, at most one node comes and one leaves. */
    ONE_CHANGE,
    /** Once changed nodes serve, nobody who has missed the change can be elected. */
    CHANGE_STAYS,
    /** A leadership begins above all versions that it takes over. */
    VERSIONS_RISE,
    /** A node that has entered an epoch holds nothing that the epoch's leader did not. */
    ENTERED_EXACTLY,
    /** A leader serves nothing before enough followers have entered its epoch. */
    ENTERED_BEFORE_SERVICE,
    /** The outbox's rules for its caller. */
    OUTBOX
  }

  private final Promise promise;

  PromiseBroken(Promise promise, String message) {
    super(promise + ": " + message);
    this.promise = promise;
  }

  Promise promise() {
    return promise;
  }
}
