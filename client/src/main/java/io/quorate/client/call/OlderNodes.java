package io.quorate.client.call;

import io.quorate.client.http.JsonObject;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the responses of nodes before 1.6, which have no codes. No other class matches text.
 */
public final class OlderNodes {
  static final String TRANSACTIONS_UNSUPPORTED =
      "check, get and add in a batch need release 1.1 or later; upgrade all nodes";

  static final String ZONES_UNSUPPORTED =
      "the leader is of release 1.0 or earlier, which has no zones: upgrade all nodes";

  static final String AUTO_UNSUPPORTED =
      "the leader is of release 1.1 or earlier, which has no w=auto: upgrade all nodes, or give a number";

  /** The members of a problem that are true for one cause. A problem has at most one. */
  private static final Map<String, String> CODES_BY_FLAG =
      Map.of(
          "no_such_lease", ErrorCodes.NO_SUCH_LEASE,
          "queued", ErrorCodes.STILL_QUEUED,
          "too_many_idempotency_keys", ErrorCodes.TOO_MANY_IDEMPOTENCY_KEYS,
          "unsupported", ErrorCodes.FEATURE_UNAVAILABLE);

  private OlderNodes() {}

  /** The code that a later node would have sent; null if the problem does not tell. */
  static @Nullable String inferCode(JsonObject problem) {
    for (Map.Entry<String, String> flag : CODES_BY_FLAG.entrySet()) {
      if (problem.getBoolean(flag.getKey(), false)) {
        return flag.getValue();
      }
    }
    String sequence = problem.getString("sequence");
    if (sequence != null) {
      return "sequence_" + sequence;
    }
    long status = problem.getLong("status", 0);
    String detail = problem.getString("detail", "");
    if (status == 404 && detail.contains("no such key")) {
      return ErrorCodes.NO_SUCH_KEY;
    }
    if (status == 404 && detail.contains(" was never ")) {
      return ErrorCodes.NO_SUCH_WRITE;
    }
    if (status == 503 && detail.contains("watches are open")) {
      return ErrorCodes.TOO_MANY_WATCHES;
    }
    if (status == 400 && detail.startsWith("Idempotency-Key:")) {
      return ErrorCodes.SEQUENCE_UNSUPPORTED;
    }
    return problem.getString("counter");
  }

  /** The code that a later node would have sent with this comment of a watch; null for none. */
  public static @Nullable String inferCodeOfComment(String comment) {
    return comment.startsWith("held back") ? ErrorCodes.HELD_BACK : null;
  }

  /** Names the feature that the node's release lacks; null if the problem has another cause. */
  static @Nullable String describeMissingFeature(JsonObject problem) {
    if (problem.has("code") || problem.getLong("status", 0) != 400) {
      return null;
    }
    String detail = problem.getString("detail", "");
    if (detail.startsWith("w=" + DecodedResponse.ZONED)) {
      return ZONES_UNSUPPORTED;
    }
    // The detail lists the quorums that the release takes.
    if (detail.startsWith("w=auto:") && !detail.contains(", auto")) {
      return AUTO_UNSUPPORTED;
    }
    if (detail.matches(".*op=(check|get|add): op takes put or delete.*")) {
      return TRANSACTIONS_UNSUPPORTED;
    }
    if (detail.startsWith("ttl=lease:")) {
      return "the leader is of an earlier release, which has no leases; upgrade all nodes";
    }
    if (detail.startsWith("ttl=" + Item.GRACED)
        || detail.contains(": grace is not a field of an item")) {
      return "the leader is of release 1.1 or earlier, which has no grace periods; upgrade all nodes";
    }
    if (detail.startsWith("limit=" + Calls.RANGED)) {
      return "the node is of release 1.1 or earlier, whose listings have no end, reverse, delimiter, count or min_version; upgrade all nodes";
    }
    if (detail.matches(".*: (if_value|if_value_base64|ttl_if_new) is not a field.*")) {
      return "the leader is of release 1.1 or earlier, which has no if_value or ttl_if_new; upgrade all nodes";
    }
    return null;
  }
}
