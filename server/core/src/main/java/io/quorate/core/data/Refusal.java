package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * Why a write was refused before it got a version.
 *
 * @param reason one sentence for the client
 * @param location for {@link Kind#MOVED}, the leader's URL without a trailing slash, if known; else
 *     null
 * @param revision the key's revision if a condition failed and the key exists; the original write's
 *     if an idempotency key was reused; else null
 * @param changeNumber the number of the change whose condition failed, counted from 1; else 0
 * @param timeMillis if the time of a sequenced write was refused, one that is accepted now; else 0
 */
public record Refusal(
    Kind kind,
    String reason,
    @Nullable String location,
    @Nullable Revision revision,
    int changeNumber,
    long timeMillis) {

  /** The log has no space at the moment. A client gets this only after its write has waited. */
  public static final Refusal LOG_BUSY =
      new Refusal(
          Kind.QUEUE_TIMEOUT,
          "the leader's log has not caught up with earlier writes in time; send the write again");

  /** A refusal without a redirect. */
  public Refusal(Kind kind, String reason) {
    this(kind, reason, null, null, 0, 0);
  }

  /** A refusal of the time in a sequenced write. */
  public static Refusal ofTime(Kind kind, String reason, long acceptedMillis) {
    return new Refusal(kind, reason, null, null, 0, acceptedMillis);
  }

  /** A redirect to the leader. */
  public static Refusal moved(String url) {
    return new Refusal(Kind.MOVED, "the leader is at " + url, url, null, 0, 0);
  }

  public static Refusal payloadMismatch(RequestId id, Revision original) {
    return new Refusal(
        Kind.OTHER_PAYLOAD,
        "the idempotency key \""
            + id
            + "\" was used for write "
            + original
            + ", which had different content",
        null,
        original,
        0,
        0);
  }

  public static Refusal conditionUnmet(String reason, @Nullable Revision current) {
    return new Refusal(Kind.CONDITION_UNMET, reason, null, current, 0, 0);
  }

  /** Whether the refusal reports a key's state, as a confirmed read does. */
  public boolean reportsState() {
    return kind == Kind.CONDITION_UNMET
        || kind == Kind.NOT_A_NUMBER
        || kind == Kind.OVERFLOW
        || kind == Kind.NO_SUCH_LEASE
        || kind == Kind.LEASE_CONFLICT;
  }

  /** A copy that names the change whose condition failed, counted from 1. */
  public Refusal forChange(int number) {
    return new Refusal(kind, reason, location, revision, number, timeMillis);
  }

  /** The reasons for which a write is refused. */
  public enum Kind {
    /** This node does not lead, or not yet. */
    NOT_LEADING,
    /** The requested quorum is above the number of followers, or below the minimum. */
    IMPOSSIBLE_QUORUM,
    /** Fewer followers are connected than the quorum needs. */
    TOO_FEW_CONNECTED,
    /** A limit on pending writes is reached. */
    TOO_MANY_WAITING,
    /** The write has timed out while it waited for the log or for its turn. */
    QUEUE_TIMEOUT,
    /** The store is full, and accepts only writes that do not make it grow. */
    STORE_FULL,
    /** The disk is full. */
    DISK_FULL,
    /** The write's condition does not hold. */
    CONDITION_UNMET,
    /**
     * The condition fails because of another write, which was not confirmed in time. Also for a
     * conflict with a pending attachment to a lease.
     */
    CONDITION_UNCERTAIN,
    /** An add found a value that is not a counter. */
    NOT_A_NUMBER,
    /** The sum of an add does not fit into 64 bits. */
    OVERFLOW,
    /** The values that a batch gets exceed their limit. */
    RESULTS_TOO_LARGE,
    /** The lease to which a value is attached does not exist. */
    NO_SUCH_LEASE,
    /**
     * The write would leave keys with a lease that is full or has no time to live, or renews such a
     * key.
     */
    LEASE_CONFLICT,
    /** The leases that the write deletes have too many keys together. */
    TOO_MANY_LEASED_KEYS,
    /** The idempotency key belongs to an earlier write with different content. */
    OTHER_PAYLOAD,
    /** Too many idempotency keys are kept. */
    TOO_MANY_RECEIPTS,
    /** The slot of a sequenced write has a later write. */
    SEQUENCE_SUPERSEDED,
    /** The receipt of a sequenced write may have been dropped. */
    SEQUENCE_EXPIRED,
    /** The time of a sequenced write is too far in the future. */
    SEQUENCE_AHEAD,
    /** The leader accepts no sequenced writes. */
    SEQUENCE_UNSUPPORTED,
    /** Another node leads now. */
    MOVED
  }
}
