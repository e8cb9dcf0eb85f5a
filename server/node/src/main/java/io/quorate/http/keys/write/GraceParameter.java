package io.quorate.http.keys.write;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;

/** The {@code grace} of a PUT, a PATCH or a batch's item. */
public final class GraceParameter {

  private GraceParameter() {}

  /** Requires a new time to live beside a grace period. */
  public static void validate(
      long graceMillis, long ttlMillis, @Nullable Key lease, ValidationErrors errors) {
    if (graceMillis == 0) {
      return;
    }
    if (lease != null) {
      errors.badRequest("a value with a lease lives as long as that; give grace to the lease");
    } else if (ttlMillis == Change.KEEP_TTL) {
      errors.badRequest("ttl=keep also keeps the grace period; leave out grace, or give a new ttl");
    } else if (ttlMillis == 0) {
      errors.badRequest("grace extends a time to live; add a ttl such as 30s");
    }
  }
}
