package io.quorate.core.sim.checks;

/** Thrown when the oracle finds a violated invariant. */
public final class InvariantViolation extends AssertionError {

  private static final long serialVersionUID = 1;

  /** The invariants that the simulator checks. */
  public enum Invariant {
    /** A write confirmed with quorum w is on w followers, and stays there. */
    CONFIRMED_IS_HELD,
    /** A write confirmed with zones=N is on voters in N zones. */
    ZONES_REACHED,
    /** Such a write outlives any one zone, even if that takes a forced promotion. */
    ZONE_LOSS_SURVIVED,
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
     * A conditional write is applied only if its condition holds, and fails only if it does not.
     */
    CONDITIONS,
    /** A waiting write is applied as soon as its conditions hold, and in order of arrival. */
    WAIT_ORDER,
    /** The writes of one connection are applied in its order, except that renewals overtake. */
    CONNECTION_ORDER,
    /** A waiting write whose client has disconnected leaves no key behind. */
    ABANDONED_WAITS,
    /** A value expires after its time to live and not before, regardless of wall clocks. */
    EXPIRY,
    /** A value with a grace period outlasts an outage by that period. */
    GRACE_OUTLASTS_OUTAGE,
    /** Only the first few outages after its write extend a value, each by its grace period. */
    GRACE_IS_BOUNDED,
    /** No key outlives the lease to which it is attached. */
    LEASE_ENDS_KEYS,
    /** No key is deleted without a request while its lease lasts. */
    LEASE_KEEPS_KEYS,
    /** A batch is visible completely or not at all. */
    BATCH_ATOMICITY,
    /** The order in which writes become visible is that of a serial execution. */
    SERIALIZABLE,
    /** No write survives an election without the writes that it has read. */
    SOURCES_SURVIVE,
    /** Checks, gets and adds return what a serial execution does, and retries the same. */
    RESULTS,
    /** Transfers never change the total of the accounts. */
    TOTAL_OF_TRANSFERS,
    /** Two transactions that each check what the other writes do not both take effect. */
    NO_WRITE_SKEW,
    /** A counter includes no add twice. */
    COUNTED_ONCE,
    /** A write with an idempotency key is applied once. */
    IDEMPOTENCY,
    /** A sequenced write is applied at most once, even after its slot is dropped. */
    SEQUENCES,
    /** A list applies its items in order, and skips one only for a reason of its own. */
    LISTS,
    /** A node that has waited for a write's revision returns that write or a newer one. */
    READ_YOUR_WRITES,
    /** A watch gets every confirmed write once, in order, and nothing else. */
    WATCHED,
    /**
     * A watch is cut only if it is behind by more than the history, or its node never had the
     * writes.
     */
    WATCH_RESUMES,
    /**
     * Each write gets one response, and "unconfirmed" before the deadline only if it is visible but
     * lacks copies.
     */
    RESPONSES,
    /** Exactly the follower that completed a quorum is counted for it. */
    COMPLETIONS,
    /** All nodes catch up when faults are over. */
    CONVERGENCE,
    /** Data of another leadership is never merged, wiped or ignored by a new leader. */
    OTHER_LEADERSHIP,
    /** A listing shows exactly the keys that have a value, in byte order. */
    LISTED,
    /** The backlog, windows and sets of versions are bounded. */
    LIMITS,
    /**
     * A confirmed write is in the state of every later leadership, unless a forced promotion took
     * place without the nodes that hold it.
     */
    LEADER_COMPLETENESS,
    /** Nodes report {@code unclean} exactly if the operator may have caused a loss. */
    UNCLEAN_FLAG,
    /** A node reports an incomplete state only while a snapshot that it was sent explains that. */
    INCOMPLETE_ONLY_BY_SNAPSHOT,
    /** A node replies only with what its disk has persisted. */
    PERSISTED_FIRST,
    /** A disk returns what it has persisted. */
    RECOVERY,
    /** No node begins to lead while another leader may serve confirmed reads. */
    READ_LEASE,
    /** A node that has voted in an epoch acknowledges nothing of an older one. */
    OLDER_REFUSED,
    /** A node votes once per epoch. */
    ONE_VOTE_PER_EPOCH,
    /** A leadership needs the votes of a quorum of nodes that have lost no data. */
    ELECTION_QUORUM,
    /** After faults, a leader is elected without an operator if enough nodes have lost no data. */
    ELECTED,
    /** No election timeout leads to a vote request while a quorum still follows a leader. */
    LEADER_STABILITY,
    /** Writes satisfy the highest minimum write quorum that any election could use. */
    MINIMUM_HOLDS,
    /** Every later leadership begins with a committed change of the settings, or a newer one. */
    SETTINGS_INHERITED,
    /** With default settings, service continues while a majority of the nodes is left. */
    AVAILABLE,
    /**
     * While a leader and the default quorum are connected, default writes, renewals, watches,
     * switchovers and membership changes succeed within a bound, whatever other clients have
     * requested.
     */
    LIVENESS,
    /** A leader is ready if and only if enough followers keep up for a default write. */
    READINESS,
    /** An epoch has only one leadership. */
    ONE_LEADERSHIP,
    /** A node that knows of its removal neither serves nor starts an election. */
    REMOVED,
    /**
     * Between two leaderships that serve, at most one voter is added and one removed, and only at
     * the operator's request.
     */
    ONE_CHANGE,
    /** Once a new configuration serves, no node with an older one can be elected. */
    CHANGE_STAYS,
    /** A leadership begins above all versions that it inherits. */
    VERSIONS_RISE,
    /** A node that has entered an epoch holds nothing that the epoch's leader did not. */
    ENTERED_EXACTLY,
    /** A leader serves nothing before enough followers have entered its epoch. */
    ENTERED_BEFORE_SERVICE,
    /** A node that has lost its disk enters no epoch before its earlier votes have expired. */
    FORGOTTEN_VOTE,
    /** The core follows the contract of its outbox. */
    OUTBOX,

    // The rules on which the promises rest; see docs/internals/rules.md.

    /** A node reports each read lease that it has given until that ends, even after a restart. */
    PROMISE_REMEMBERED,
    /** A node does not vote during such a read lease, unless its holder has stepped down. */
    NO_VOTE_IN_PROMISE,
    /** A leader relies only on read leases that enough voters have given it. */
    READ_LEASE_WAS_GIVEN,
    /** A leader refills an empty node only once a successor with that node's vote has failed. */
    REFILLED_AFTER_ITS_VOTES,
    /** A candidate counts only votes that are persisted, have reached it, and have not expired. */
    VOTES_ARE_VALID,
    /** A leadership begins with the writes, versions and policy of each of its voters. */
    VOTERS_ARE_MERGED,
    /** A node stops leading, or running for, an epoch once it knows of a later one. */
    SUPERSEDED_STOPS,
    /** Only the process that a request names accepts it, and only from its latest vote. */
    ONLY_THE_ADDRESSEE,
    /** A leader counts only the acknowledgements of its voters' current processes. */
    COPIES_ARE_CURRENT,
    /** A leader invites a follower to take over only once that has acknowledged every write. */
    TARGET_IS_CAUGHT_UP,
    /**
     * A leader acts on its epoch, members, policy and settings only once enough nodes have them.
     */
    COMMITTED_BY_REPLIES,
    /** A follower gets a write only with the writes that it has read, while those can be lost. */
    SENT_WITH_SOURCES,
    /** A grace period runs only through a time after which the default quorum has responded. */
    WRITABLE_BY_EVIDENCE,
    /** The receipt of a sequenced write is no older than the time in its request. */
    RECEIPT_COVERS_REQUEST,
    /**
     * A leadership claims no more of its predecessor's writes than its voters had without a gap.
     */
    ANCESTRY_IS_TRUE,
    /** The versions and quorum marks that a leader announces are true. */
    ANNOUNCED_TRULY,
    /** A node offers to watches only what the leader of its epoch has confirmed. */
    PUBLISHED_AS_ANNOUNCED,
    /** A process serves local reads only once it has what its leader had at their first contact. */
    READS_AFTER_CATCH_UP,
    /** A node counts as cut off once it has known no working leader for a while. */
    CUT_OFF_IS_NOTICED,
    /** The log holds all that its process does, and a checkpoint all that the log did. */
    STATE_IS_JOURNALED,
    /** A heartbeat and its reply leave only once their epoch, members and policy are persisted. */
    PROMISED_AFTER_PERSISTED,
    /** The counts and indexes of a store match its entries. */
    INDEXES_MATCH,
    /** A node drops a tombstone only below its floor, and not over a pending write. */
    FLOOR_COVERS_DELETES,
    /** A history has each write from its first version on, and none that was lost. */
    HISTORY_IS_WHOLE,
    /** A node keeps no receipt of a write that was lost. */
    NO_RECEIPT_WITHOUT_WRITE,
    /** The cluster time continues across restarts, and follows only the node's leader. */
    CLOCK_CONTINUES,
    /** A write gets its response when its timeout ends. */
    RESPONSE_IN_TIME,
    /** A page shows its keys as they are when its reader ends, whatever was written meanwhile. */
    PAGE_IS_CURRENT,
    /** A comparison of the replicas finds a planted difference, and no other. */
    COMPARED_TRULY,
    /** A copy of a store shows the moment at which it began. */
    COPY_IS_OF_ITS_START,
    /** A snapshot has the batches and the sources of the writes that came while it was sent. */
    SNAPSHOT_KEEPS_UP,
    /** Every later leader of a branch inherits the prefix through each commit point. */
    COMMIT_POINT_IS_INHERITED,
    /**
     * No node reports a rollback without a forced promotion, nor a reverted follower without a
     * wipe.
     */
    NO_FALSE_ROLLBACK,
    /** A leader counts its own pause as an outage. */
    PAUSE_IS_AN_OUTAGE,
    /** The revocation of a lock needs no lost follower. */
    REVOCATION_IS_ADMITTED,
    /** A membership change holds writes only briefly, whatever becomes of its node and request. */
    HOLD_ENDS,
    /** A running voter is removed only once the others have its writes in a second zone. */
    REMOVAL_LEAVES_ZONES,
    /** A leader puts few writes on links that deliver none, except renewals and releases. */
    FLOOD_IS_BOUNDED,
    /** A request that would succeed with a node dead succeeds while that node is degraded. */
    NO_WORSE_THAN_DEAD,
    /** Load alone does not end a leadership. */
    LOAD_KEEPS_LEADER,
    /** Under any load, renewals are confirmed within the default timeout, and their lock stays. */
    LOAD_KEEPS_LOCK,
    /** Below the limits, load fails no write that could be confirmed well within its timeout. */
    LOAD_FAILS_NO_TIMELY_WRITE,
    /** Default writes succeed beside any load of smaller quorums or short timeouts. */
    DEFAULT_WRITES_FIRST,
    /** The clients that overload a cluster still get a part of its capacity. */
    LOAD_IS_SERVED,
    /** A leader that too few follow does not end a pre-vote. */
    UNHEARD_LEADER_YIELDS
  }

  private final Invariant invariant;

  public InvariantViolation(Invariant violated, String message) {
    super(violated + ": " + message);
    this.invariant = violated;
  }

  public Invariant invariant() {
    return invariant;
  }
}
