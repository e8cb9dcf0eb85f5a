package io.quorate.client;

import io.quorate.client.http.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A key, its value and the revision that wrote it. Immutable. */
public final class KeyValue {
  private static final int OVERHEAD_BYTES = 200;

  private final String key;
  private final byte[] value;
  private final Revision revision;
  private final long expiresAtMillis;
  private final long graceMillis;
  private final @Nullable String lease;

  /** A value that does not expire. It is not copied. */
  KeyValue(String key, byte[] value, Revision revision) {
    this.key = key;
    this.value = value;
    this.revision = revision;
    this.expiresAtMillis = 0;
    this.graceMillis = 0;
    this.lease = null;
  }

  KeyValue(JsonObject json, Revision revision) {
    String text = json.getString("value");
    this.key = json.getString("key", "");
    this.value =
        text == null
            ? Base64.getDecoder().decode(json.getString("value_base64", ""))
            : text.getBytes(StandardCharsets.UTF_8);
    this.revision = revision;
    this.expiresAtMillis = json.getLong("expires_at_ms", 0);
    this.graceMillis = json.getLong("grace_ms", 0);
    this.lease = json.getString("lease");
  }

  /** The whole key, including the prefix of a listing or a watch. */
  public String key() {
    return key;
  }

  /** A copy of the value. Empty in a delete event, and in a listing without values. */
  public byte[] value() {
    return value.clone();
  }

  /** The value, decoded as UTF-8. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  /** The revision of the write, for {@link Operation#ifMatch} or the start of a watch. */
  public Revision revision() {
    return revision;
  }

  /** When the value expires, by the clock of the node that was read. */
  public Optional<Instant> expiresAt() {
    return expiresAtMillis == 0
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(expiresAtMillis));
  }

  /** For how long after an outage the value does not expire, see {@link Operation#grace}. */
  public Optional<Duration> grace() {
    return graceMillis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(graceMillis));
  }

  /** The key of the {@link Lease} with which the value is deleted. */
  public Optional<String> lease() {
    return Optional.ofNullable(lease);
  }

  /** About the memory that this entry takes as a queued event. */
  long sizeBytes() {
    return OVERHEAD_BYTES
        + 2L * (key.length() + (lease == null ? 0 : lease.length()))
        + value.length;
  }

  /** Ignores the expiry, which each node reports by its own clock. */
  @Override
  public boolean equals(Object other) {
    return other instanceof KeyValue that
        && key.equals(that.key)
        && revision.equals(that.revision)
        && Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, revision);
  }

  @Override
  public String toString() {
    return key + " at " + revision + ", " + value.length + " bytes";
  }
}
