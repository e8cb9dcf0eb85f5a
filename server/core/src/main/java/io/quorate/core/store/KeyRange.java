package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a listing, and their order. Immutable.
 *
 * <p>Keys that contain the delimiter after the prefix form <em>groups</em>. A group is listed once,
 * under the name that its keys share up to and including that delimiter.
 */
public final class KeyRange {
  private static final Key NONE = Key.of("");

  /** Above every key that a client can name. */
  private static final Key FIRST_INTERNAL = new Key(new byte[] {(byte) 0xfe});

  private final Key prefix;
  private final Key after;
  private final Key end;
  private final boolean reverse;
  private final Key delimiter;

  /** Invariant: the range has exactly the keys with {@code lower <= key < upper}. */
  private final Key lower;

  private final Key upper;

  /** The keys with a prefix that are above {@code after}, in byte order. */
  public KeyRange(Key prefix, Key after) {
    this(prefix, after, NONE, false, NONE);
  }

  /**
   * All texts are UTF-8, and empty for none.
   *
   * @param after the key or group after which the listing continues, in the listing's order
   * @param end the exclusive upper bound, in either order
   */
  public KeyRange(Key prefix, Key after, Key end, boolean reverse, Key delimiter) {
    this.prefix = prefix;
    this.after = after;
    this.end = end;
    this.reverse = reverse;
    this.delimiter = delimiter;
    Key first = after;
    if (!isEmpty(after)) {
      first = after.equals(groupOf(after)) ? above(after) : successor(after);
    }
    this.lower = reverse || prefix.compareTo(first) > 0 ? prefix : first;
    this.upper = atMost(atMost(above(prefix), end), reverse ? after : NONE);
  }

  public Key prefix() {
    return prefix;
  }

  public Key after() {
    return after;
  }

  public boolean hasDelimiter() {
    return !isEmpty(delimiter);
  }

  /** The rest of this range after a key or group. */
  public KeyRange continuedAfter(Key last) {
    return new KeyRange(prefix, last, end, reverse, delimiter);
  }

  /** The name of the key's group; null if the key is listed by itself. */
  public @Nullable Key groupOf(Key key) {
    byte[] bytes = key.bytes();
    byte[] wanted = delimiter.bytes();
    if (wanted.length > 0 && key.startsWith(prefix)) {
      for (int to = prefix.bytes().length + wanted.length; to <= bytes.length; to++) {
        if (Arrays.equals(bytes, to - wanted.length, to, wanted, 0, wanted.length)) {
          return new Key(Arrays.copyOf(bytes, to));
        }
      }
    }
    return null;
  }

  /** How many keys the store has in this range, including recently deleted ones. */
  public long estimateKeys(Store store) {
    return store.count(lower, upper);
  }

  boolean contains(Key key) {
    return key.compareTo(lower) >= 0 && key.compareTo(upper) < 0;
  }

  Comparator<Key> order() {
    return reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
  }

  /** Whether a listing that has reached {@code last}, a key or group, has covered the key. */
  boolean isCovered(Key key, Key last) {
    return order().compare(key, last) <= 0 || last.equals(groupOf(key));
  }

  /** Visits the keys from the start of the range on, and beyond its end. */
  void walk(Store store, Predicate<Key> visitor) {
    if (reverse) {
      store.walkDown(upper, visitor);
    } else {
      store.walk(lower, visitor);
    }
  }

  /** The heap of the parts whose size the client chooses. */
  public long heapBytes() {
    long bytes = 0;
    for (Key text : new Key[] {prefix, after, end, delimiter, lower, upper}) {
      bytes += text.bytes().length;
    }
    return bytes;
  }

  private static boolean isEmpty(Key text) {
    return text.bytes().length == 0;
  }

  private static Key atMost(Key bound, Key limit) {
    return isEmpty(limit) || bound.compareTo(limit) <= 0 ? bound : limit;
  }

  /** The first key in byte order after this one. */
  private static Key successor(Key key) {
    return new Key(Arrays.copyOf(key.bytes(), key.bytes().length + 1));
  }

  /** The first key above all that begin with this text. UTF-8 has no byte that would overflow. */
  private static Key above(Key text) {
    if (isEmpty(text)) {
      return FIRST_INTERNAL;
    }
    byte[] bytes = text.bytes().clone();
    bytes[bytes.length - 1]++;
    return new Key(bytes);
  }
}
