package io.quorate.client;

import io.quorate.client.call.Item;
import io.quorate.client.call.Lifetime;
import io.quorate.client.call.Precondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A write of one key with its options, or a check or read of one in a batch. Immutable.
 *
 * <pre>
 * {@code client.write(Operation.put("key", "value").ttl(Duration.ofMinutes(5)).ifAbsent(), Quorum.ALL);}
 * </pre>
 */
public final class Operation {
  final Item item;

  private Operation(Item item) {
    this.item = item;
  }

  private Operation withLifetime(@Nullable Lifetime lifetime) {
    return new Operation(item.withLifetime(lifetime));
  }

  private Operation withCondition(Precondition condition) {
    return new Operation(item.withCondition(condition));
  }

  /** Stores a copy of the value. */
  public static Operation put(String key, byte[] value) {
    return new Operation(new Item(Item.Kind.PUT, key, value.clone()));
  }

  /** Stores the text as UTF-8. */
  public static Operation put(String key, String value) {
    return new Operation(new Item(Item.Kind.PUT, key, value.getBytes(StandardCharsets.UTF_8)));
  }

  /** Succeeds whether or not the key exists. */
  public static Operation delete(String key) {
    return new Operation(new Item(Item.Kind.DELETE, key));
  }

  /**
   * Gives the current value a new time to live, and a new revision. Its condition fails if there is
   * no value. Not for batches.
   */
  public static Operation renew(String key, Duration ttl) {
    return new Operation(new Item(Item.Kind.PATCH, key)).ifPresent().ttl(ttl);
  }

  /**
   * Adds to a 64-bit decimal integer. An absent key counts as 0. Keeps the time to live, unless
   * given one.
   */
  public static Operation add(String key, long amount) {
    return new Operation(
        new Item(Item.Kind.ADD, key, Long.toString(amount).getBytes(StandardCharsets.US_ASCII)));
  }

  /**
   * A condition of a batch, without a write: that the key exists, unless given another condition.
   */
  public static Operation check(String key) {
    return new Operation(new Item(Item.Kind.CHECK, key)).ifPresent();
  }

  /** Reads a key as it is before the batch, see {@link BatchResult#value}. */
  public static Operation get(String key) {
    return new Operation(new Item(Item.Kind.GET, key));
  }

  /**
   * The value is deleted after this time.
   *
   * @throws IllegalArgumentException if the time is below 1 ms, or overflows a long of nanoseconds
   */
  public Operation ttl(Duration time) {
    String grace = item.lifetime() instanceof Lifetime.Ttl ttl ? ttl.grace() : null;
    return withLifetime(new Lifetime.Ttl(format("a time to live", time), grace));
  }

  /**
   * The value does not expire during an outage in which nobody can renew it, nor until this long
   * after writes are possible again. Follows {@link #ttl} or {@link #renew}; a renewal without a
   * grace period keeps the current one.
   */
  public Operation grace(Duration time) {
    if (!(item.lifetime() instanceof Lifetime.Ttl ttl)) {
      throw new IllegalArgumentException("a grace period extends a time to live; call ttl first");
    }
    return withLifetime(new Lifetime.Ttl(ttl.time(), format("a grace period", time)));
  }

  /**
   * For an add: a counter that the add creates is deleted after this time, and an existing one
   * keeps its time to live. Replaces a time to live or lease, and is replaced by one.
   */
  public Operation ttlIfNew(Duration time) {
    if (item.kind() != Item.Kind.ADD) {
      throw new IllegalArgumentException("only an add takes ttlIfNew; use ttl");
    }
    return withLifetime(new Lifetime.TtlIfNew(format("a time to live", time)));
  }

  private static String format(String subject, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(subject + " is 1 ms or more, not " + time);
    }
    if (TimeUnit.NANOSECONDS.convert(time) == Long.MAX_VALUE) {
      throw new IllegalArgumentException(subject + " of " + time + " is too long");
    }
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }

  /**
   * The value has the expiry and grace period of the current one, or belongs to the same lease. If
   * the key is absent or has expired, the write fails with a {@link ConditionFailedException}.
   */
  public Operation keepTtl() {
    return withLifetime(new Lifetime.Keep());
  }

  /**
   * As {@link #lease(String)}, but once this lease has {@linkplain Lease#ended ended}, the
   * operation's condition fails even if another lease has taken its name.
   */
  public Operation lease(Lease owner) {
    return lease(owner.key(), owner::hasEnded);
  }

  /**
   * The value is deleted together with this key, which must have a time to live. The operation's
   * condition fails if there is no such key. Replaces a time to live, and is replaced by one.
   *
   * @throws IllegalArgumentException if the key is empty, or this is neither a put nor an add
   */
  public Operation lease(String leaseKey) {
    return lease(leaseKey, null);
  }

  private Operation lease(String leaseKey, @Nullable BooleanSupplier ended) {
    if ((item.kind() != Item.Kind.PUT && item.kind() != Item.Kind.ADD) || leaseKey.isEmpty()) {
      throw new IllegalArgumentException(
          "only a put or an add takes a lease, whose key is not empty");
    }
    return withLifetime(new Lifetime.Leased(leaseKey, ended));
  }

  /**
   * Applies only if the key has this revision. Replaces any other condition, as do the other
   * methods that begin with {@code if}.
   */
  public Operation ifMatch(Revision revision) {
    return withCondition(new Precondition.Matches(revision.toString()));
  }

  /** Applies only if the key exists, with any value. See {@link #ifMatch}. */
  public Operation ifPresent() {
    return withCondition(new Precondition.Matches(Item.ANY));
  }

  /**
   * Applies only if the key does not exist, so that one of several creators wins. See {@link
   * #ifMatch}.
   */
  public Operation ifAbsent() {
    return withCondition(new Precondition.Absent());
  }

  /** Applies only if the key has this text, as UTF-8. See {@link #ifValue(byte[])}. */
  public Operation ifValue(String expected) {
    return ifValue(expected.getBytes(StandardCharsets.UTF_8));
  }

  /** Applies only if the key has exactly this value. Not for a renewal. */
  public Operation ifValue(byte[] expected) {
    if (item.kind() == Item.Kind.PATCH) {
      throw new IllegalArgumentException(
          "a renewal takes no ifValue; put the same value with a new ttl instead");
    }
    return withCondition(new Precondition.HasValue(expected.clone()));
  }

  /** What a read finds after this put or delete. */
  Optional<KeyValue> writtenValue() {
    return item.kind() == Item.Kind.PUT
        ? Optional.of(new KeyValue(item.key(), item.value(), Revision.NONE))
        : Optional.empty();
  }

  /** One write with the effect of an earlier one followed by this one. */
  Operation replacing(Operation earlier) {
    if (item.keepsTtl() && earlier.item.kind() == Item.Kind.DELETE) {
      throw new IllegalArgumentException(
          "the transaction has deleted "
              + item.key()
              + ", so there is no time to live to keep; use ttl");
    }
    return item.keepsTtl() ? withLifetime(earlier.item.lifetime()) : this;
  }
}
