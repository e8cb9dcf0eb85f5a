package io.quorate.admin.undo;

import java.util.Locale;

/** What a revert does with a key that differs, or may differ. */
enum Outcome {
  CREATE("created", ""),
  OVERWRITE("overwritten", ""),
  DELETE("deleted", ""),
  /** The key has changed since the preview. */
  CONFLICT("conflicts", "that somebody has written meanwhile"),
  /** The key has changed since the moment, and its value at that moment is not known. */
  UNKNOWN("unknown", "whose earlier state is unknown"),
  SKIPPED_LEASED("skipped_leased", "of leases"),
  SKIPPED_EXPIRING("skipped_expiring", "with a time to live, as locks and leases have"),
  SKIPPED_EXPIRED("skipped_expired", "whose value has expired");

  private final String field;
  private final String reason;

  Outcome(String field, String reason) {
    this.field = field;
    this.reason = reason;
  }

  /** The name of its count in JSON. */
  String field() {
    return field;
  }

  /** Describes the keys that are left as they are; empty for a write. */
  String reason() {
    return reason;
  }

  boolean isSkip() {
    return compareTo(SKIPPED_LEASED) >= 0;
  }

  String action() {
    return name().toLowerCase(Locale.ROOT);
  }
}
