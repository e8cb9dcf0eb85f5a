package io.quorate.core.kv;

import io.quorate.core.data.Refusal;
import io.quorate.core.store.Entry;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Change} does with its key. Dispatch with a switch expression over {@link #kind}
 * that has no default, so that the compiler finds every place that a new operation must change.
 */
public sealed interface Operation {

  /** One constant for each {@link Basic} operation and for each record. */
  enum Kind {
    WRITE,
    UPDATE,
    CHECK,
    GET,
    DEPEND,
    REQUIRE_LEASE,
    ADD
  }

  Kind kind();

  /** The operations without an argument. */
  enum Basic implements Operation {
    /** A put, delete or renewal. */
    WRITE(Kind.WRITE),
    /**
     * A put that has taken its value or time to live from the key's entry, or a delete because of
     * its lease.
     */
    UPDATE(Kind.UPDATE),
    /** Only tests the condition. */
    CHECK(Kind.CHECK),
    /** Tests the condition, and returns the value. */
    GET(Kind.GET),
    /** Relies on the key's entry. Unlike after a check, later writes of the key do not wait. */
    DEPEND(Kind.DEPEND);

    private final Kind kind;

    Basic(Kind kind) {
      this.kind = kind;
    }

    @Override
    public Kind kind() {
      return kind;
    }
  }

  /**
   * As {@link Basic#DEPEND}, and requires that the key is a lease.
   *
   * @param changeNumber of the first change that attaches a value to it, counted from 1
   */
  record RequireLease(int changeNumber) implements Operation {
    @Override
    public Kind kind() {
      return Kind.REQUIRE_LEASE;
    }
  }

  /**
   * Adds to a 64-bit counter, which is stored as decimal text. An absent key counts as 0.
   *
   * @param ttlIfNewMillis the time to live if the key is absent; 0 for none. It has an effect only
   *     with {@link Change#KEEP_TTL}
   */
  record Add(long amount, long ttlIfNewMillis) implements Operation {

    /** The length of the longest counter, {@link Long#MIN_VALUE}. */
    public static final int MAX_VALUE_BYTES = 20;

    @Override
    public Kind kind() {
      return Kind.ADD;
    }

    /** The counter's next value; null if the entry is not a number, or the sum overflows. */
    byte @Nullable [] applyTo(@Nullable Entry entry) {
      OptionalLong count = count(entry);
      return count.isEmpty() || overflows(count.getAsLong())
          ? null
          : Long.toString(count.getAsLong() + amount).getBytes(StandardCharsets.US_ASCII);
    }

    /** Why the amount cannot be added to this entry; null if it can. */
    @Nullable Refusal refusal(@Nullable Entry entry) {
      OptionalLong count = count(entry);
      if (count.isEmpty()) {
        return new Refusal(
            Refusal.Kind.NOT_A_NUMBER,
            "the value is not a 64-bit decimal integer; put a number or delete the key");
      }
      return overflows(count.getAsLong())
          ? new Refusal(
              Refusal.Kind.OVERFLOW,
              "adding " + amount + " to " + count.getAsLong() + " overflows 64 bits")
          : null;
    }

    boolean overflows(long count) {
      return amount > 0 ? count > Long.MAX_VALUE - amount : count < Long.MIN_VALUE - amount;
    }

    private static OptionalLong count(@Nullable Entry entry) {
      return parse(entry == null ? null : entry.value());
    }

    static OptionalLong parse(byte @Nullable [] value) {
      if (value == null) {
        return OptionalLong.of(0);
      }
      try {
        return value.length > MAX_VALUE_BYTES
            ? OptionalLong.empty()
            : OptionalLong.of(Long.parseLong(new String(value, StandardCharsets.US_ASCII)));
      } catch (NumberFormatException notANumber) {
        return OptionalLong.empty();
      }
    }
  }
}
