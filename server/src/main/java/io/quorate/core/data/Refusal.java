package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * Why a write was refused before it got a version.
 *
 * @param reason one sentence for the client
 * @param location the new leader's URL, without a slash at the end, if that is the reason and it is
 *     known; else null
 * @param revision the key's version, if the condition does not hold and the key exists; the first
 *     write's, if a repeat asks for something else; else null
 * @param place which change has the condition that does not hold, counted from 1; else 0
 */
public record Refusal(
    Kind kind, String reason, @Nullable String location, @Nullable Revision revision, int place) {

  /** A refusal without a redirect. */
  public Refusal(Kind kind, String reason) {
    this(kind, reason, null, null, 0);
  }

  /** The leader is elsewhere. */
  public static Refusal moved(String url) {
    return new Refusal(Kind.MOVED, "the leader is at " + url, url, null, 0);
  }

  public static Refusal otherPayload(String id, Revision first) {
    return new Refusal(
        Kind.OTHER_PAYLOAD,
        "the idempotency key \""
            + id
            + "\" was given to write "
            + first
            + ", which asked for something else",
        null,
        first,
        0);
  }

  public static Refusal unmet(String reason, @Nullable Revision current) {
    return new Refusal(Kind.CONDITION_UNMET, reason, null, current, 0);
  }

  /** The same, for the condition of the change at this place. */
  public Refusal at(int changesPlace) {
    return new Refusal(kind, reason, location, revision, changesPlace);
  }

  /** The reasons for which a write is refused. */
  public enum Kind {
    /** This node does not lead, or not yet. */
    NOT_LEADING,
    /** The quorum asked for can never be reached here. */
    IMPOSSIBLE_QUORUM,
    /** Fewer followers are connected than the quorum asks for. */
    TOO_FEW_CONNECTED,
    /** A limit on writes that wait is reached. */
    TOO_MANY_WAITING,
    /** The store is full: it only accepts what takes no more room than before. */
    STORE_FULL,
    /** The disk has no room for a record of it. */
    DISK_FULL,
    /** Its condition does not hold. */
    CONDITION_UNMET,
    /**
     * Its condition does not hold because of a write that was not confirmed before the deadline.
     */
    CONDITION_UNCERTAIN,
    /** It has the idempotency key of an earlier write, but asks for something else. */
    OTHER_PAYLOAD,
    /** Too many idempotency keys are kept. */
    TOO_MANY_RECEIPTS,
    /** Another node leads now. */
    MOVED
  }
}
