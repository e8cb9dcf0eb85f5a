package io.quorate.cli.importer;

import io.quorate.client.Revision;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A key to import.
 *
 * @param key valid UTF-8
 * @param expiresAtMillis by this machine's clock, or {@link #NEVER}
 * @param graceMillis 0 for none
 * @param lease the key of its lease; empty for none
 * @param deleted whether the key is to be deleted; the value is then empty
 * @param lostRevision the revision of a write in a rollback file; null for any other input
 * @param line where the entry is in the input
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record DumpEntry(
    byte[] key,
    byte[] value,
    long expiresAtMillis,
    long graceMillis,
    String lease,
    boolean deleted,
    @Nullable Revision lostRevision,
    int line) {
  static final long NEVER = Long.MAX_VALUE;

  String keyText() {
    return new String(key, StandardCharsets.UTF_8);
  }

  boolean isLeased() {
    return !lease.isEmpty();
  }

  boolean hasEmptyValue() {
    return value.length == 0 && !deleted;
  }

  boolean hasGrace() {
    return graceMillis != 0;
  }

  /**
   * The time to live that the key gets; 0 or less if it has expired. Nobody could renew it since
   * the export, so it gets at least its grace period, as after an outage.
   */
  long millisLeft(long nowMillis) {
    return Math.max(expiresAtMillis - nowMillis, graceMillis);
  }

  String describe() {
    return "line " + line + ", key '" + keyText() + "'";
  }
}
