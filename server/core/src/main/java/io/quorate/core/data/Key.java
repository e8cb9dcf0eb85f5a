package io.quorate.core.data;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A key: 1 to {@link #MAX_BYTES} bytes of UTF-8, ordered by its unsigned bytes. Immutable; the
 * bytes are not copied.
 */
public final class Key implements Comparable<Key> {

  public static final int MAX_BYTES = 512;

  private final byte[] bytes;

  /** Takes ownership of the bytes: the caller must not modify them afterwards. */
  public Key(byte[] bytes) {
    this.bytes = bytes;
  }

  public static Key of(String text) {
    return new Key(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The backing array, which must not be modified. */
  public byte[] bytes() {
    return bytes;
  }

  /**
   * Whether no client can name this key, because it begins with 0xfe or 0xff, which UTF-8 lacks. A
   * delete of such a key replicates the receipt of a request that changed nothing. Listings and
   * watches omit it.
   */
  public boolean isInternal() {
    return bytes.length > 0 && isInternal(bytes[0]);
  }

  static boolean isInternal(byte first) {
    return Byte.toUnsignedInt(first) >= 0xfe;
  }

  public boolean startsWith(Key prefix) {
    int length = prefix.bytes.length;
    return bytes.length >= length && Arrays.equals(bytes, 0, length, prefix.bytes, 0, length);
  }

  @Override
  public int compareTo(Key other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
