package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The write of one audited key.
 *
 * @param sequence counts the audited writes of this process, from 1
 * @param timeMillis when the write got its revision, by the wall clock
 * @param nanos the same moment as a {@link System#nanoTime}
 * @param client null if the leader has written by itself
 */
public record AuditedWrite(
    long sequence,
    long timeMillis,
    long nanos,
    @Nullable Client client,
    Operation operation,
    Key key,
    Revision revision,
    Outcome outcome) {

  /** What has happened to the key. */
  public enum Operation {
    PUT,
    RENEW,
    ADD,
    DELETE,
    DELETE_PREFIX,
    /** The time to live of the key or of its lease has ended. */
    EXPIRE,
    /** A client has deleted the key's lease. */
    REVOKE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean deletes() {
      return switch (this) {
        case PUT, RENEW, ADD -> false;
        case DELETE, DELETE_PREFIX, EXPIRE, REVOKE -> true;
      };
    }
  }

  /** What the leader knows about the write, whatever response its client got. */
  public enum Outcome {
    /** The write is still being replicated. */
    UNCONFIRMED,
    /** Confirmed reads have been able to see the write. */
    CONFIRMED,
    /** The leadership has ended first. */
    UNKNOWN;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  AuditedWrite with(Outcome other) {
    return new AuditedWrite(sequence, timeMillis, nanos, client, operation, key, revision, other);
  }
}
