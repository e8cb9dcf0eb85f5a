package io.quorate.loadgen.history;

import io.quorate.client.Revision;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One write or read of one key, as its client saw it. A failed read is not an operation, because
 * the client observed nothing.
 *
 * @param invokedNanos no later than the request was sent
 * @param completedNanos no earlier than the response arrived; {@link #NEVER} for {@link
 *     Outcome#UNKNOWN}
 * @param node that received the request
 * @param incarnation of the node's data when it responded, with the node's current epoch; empty if
 *     not recorded
 * @param value written or read; null for a delete and for a read that found nothing
 * @param revision of the write, or of the value read; null if no response contained one
 */
public record Operation(
    long invokedNanos,
    long completedNanos,
    String node,
    String incarnation,
    String key,
    Kind kind,
    @Nullable String value,
    @Nullable Revision revision,
    Outcome outcome) {

  /** Later than any operation is invoked. */
  public static final long NEVER = Long.MAX_VALUE;

  private static final int MAX_PRINTED_CHARACTERS = 60;

  /** The request type. A final read is a local read after all writes and faults have ended. */
  public enum Kind {
    PUT,
    DELETE,
    CONFIRMED_READ,
    LOCAL_READ,
    FINAL_READ
  }

  /** What the response guarantees; a read is always {@code OK}. */
  public enum Outcome {
    OK,
    /** Was not and will not be applied. */
    NOT_APPLIED,
    /**
     * Unconfirmed, or without a response: takes effect at any time after its invocation, or never.
     */
    UNKNOWN
  }

  public boolean isWrite() {
    return kind == Kind.PUT || kind == Kind.DELETE;
  }

  /** Whether this is a delete that may have taken effect. */
  boolean mayDelete() {
    return kind == Kind.DELETE && outcome != Outcome.NOT_APPLIED;
  }

  /** Whether this is an acknowledged write, or a read that returns only confirmed writes. */
  boolean observesConfirmed() {
    return outcome == Outcome.OK && (isWrite() || kind == Kind.CONFIRMED_READ);
  }

  @Override
  public String toString() {
    String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String end = completedNanos == NEVER ? "never" : millis(completedNanos);
    return String.format(
        Locale.ROOT,
        "[%s .. %s ms] %s%s: %s %s%s %s%s",
        millis(invokedNanos),
        end,
        node,
        incarnation.isEmpty() ? "" : " (incarnation " + incarnation + ")",
        what,
        key,
        value == null ? "" : " = \"" + shortened(value) + "\"",
        isWrite() ? outcome.name().toLowerCase(Locale.ROOT) : value == null ? "nothing" : "at",
        revision == null ? "" : " " + revision);
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
  }

  private static String shortened(String value) {
    return value.length() <= MAX_PRINTED_CHARACTERS
        ? value
        : value.substring(0, MAX_PRINTED_CHARACTERS) + "… (" + value.length() + " characters)";
  }
}
