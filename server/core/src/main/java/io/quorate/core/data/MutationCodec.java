package io.quorate.core.data;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a mutation, for the backlog and for replication. Big-endian.
 *
 * <pre>
 *  0        8          16       18            22
 *  +--------+----------+--------+-------------+-----+-------+--------------------------------+
 *  | epoch  | version  | key    | value       | key | value | only where the length of the   |
 *  | i64    | i64      | length | length i32  |     |       | key has its highest bit:       |
 *  |        |          | u16    | -1: none    |     |       | length u16 | attributes, as    |
 *  |        |          |        |             |     |       | {@link AttributeCodec}         |
 *  +--------+----------+--------+-------------+-----+-------+--------------------------------+
 * </pre>
 */
public final class MutationCodec {

  /** The size of the fixed fields before the key. */
  public static final int HEADER_BYTES = 22;

  /**
   * The maximum encoded size of a mutation, excluding its key, value, lease and grace period, and
   * what its receipt has for each item.
   */
  public static final int MAX_OVERHEAD_BYTES =
      HEADER_BYTES + Short.BYTES + AttributeCodec.MAX_BYTES;

  /**
   * The encoded size of a mutation in a batch, excluding its key, value, lease, grace period and
   * receipt.
   */
  public static final int BATCH_OVERHEAD_BYTES = HEADER_BYTES + Short.BYTES + AttributeCodec.BYTES;

  private static final int KEY_LENGTH = 16;
  private static final int VALUE_LENGTH = 18;

  /** Flag in the key length: attributes follow the value. */
  public static final int WITH_ATTRIBUTES = 0x8000;

  /** Receives contiguous bytes, which are valid only during the call. */
  public interface Sink {

    /** Receives {@code bytes} bytes of the array, starting at {@code offset}. */
    void accept(byte[] array, int offset, int bytes);
  }

  private MutationCodec() {}

  /** The encoded size of the mutation. */
  public static int sizeBytes(Mutation mutation) {
    return sizeBytes(mutation.key(), mutation.value(), mutation.attributes());
  }

  /** The encoded size of a mutation with these parts. */
  public static int sizeBytes(Key key, byte @Nullable [] value, Attributes attributes) {
    int bytes = HEADER_BYTES + key.bytes().length + (value == null ? 0 : value.length);
    return attributes.isNone() ? bytes : bytes + Short.BYTES + AttributeCodec.sizeBytes(attributes);
  }

  /** Encodes the mutation at index {@code at}, without moving the buffer's position. */
  public static void write(ByteBuffer out, int at, Mutation mutation) {
    byte[] key = mutation.key().bytes();
    byte[] value = mutation.value();
    Attributes attributes = mutation.attributes();
    out.putLong(at, mutation.epoch()).putLong(at + Long.BYTES, mutation.version());
    out.putShort(at + KEY_LENGTH, (short) key.length);
    out.putInt(at + VALUE_LENGTH, value == null ? -1 : value.length);
    out.put(at + HEADER_BYTES, key);
    if (value != null) {
      out.put(at + HEADER_BYTES + key.length, value);
    }
    if (!attributes.isNone()) {
      out.putShort(at + KEY_LENGTH, (short) (key.length | WITH_ATTRIBUTES));
      int attributesAt = plainBytes(out, at);
      out.putShort(at + attributesAt, (short) AttributeCodec.sizeBytes(attributes));
      AttributeCodec.write(out, at + attributesAt + Short.BYTES, attributes);
    }
  }

  /** The encoded size of the mutation at this index. */
  public static int sizeBytes(ByteBuffer in, int at) {
    int bytes = plainBytes(in, at);
    return hasAttributes(in, at) ? bytes + Short.BYTES + in.getShort(at + bytes) : bytes;
  }

  /** The encoded size without attributes. */
  private static int plainBytes(ByteBuffer in, int at) {
    return HEADER_BYTES + keyLength(in, at) + Math.max(0, in.getInt(at + VALUE_LENGTH));
  }

  private static int keyLength(ByteBuffer in, int at) {
    return Short.toUnsignedInt(in.getShort(at + KEY_LENGTH)) & ~WITH_ATTRIBUTES;
  }

  private static boolean hasAttributes(ByteBuffer in, int at) {
    return (in.getShort(at + KEY_LENGTH) & WITH_ATTRIBUTES) != 0;
  }

  /** The key of the mutation at this index. */
  public static Key readKey(ByteBuffer in, int at) {
    byte[] key = new byte[keyLength(in, at)];
    in.get(at + HEADER_BYTES, key);
    return new Key(key);
  }

  /** Whether the key of the mutation at this index begins with these bytes, and is not internal. */
  public static boolean keyStartsWith(ByteBuffer in, int at, byte[] prefix) {
    if (keyLength(in, at) < prefix.length || Key.isInternal(in.get(at + HEADER_BYTES))) {
      return false;
    }
    for (int i = 0; i < prefix.length; i++) {
      if (in.get(at + HEADER_BYTES + i) != prefix[i]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Decodes the mutation at this index.
   *
   * @throws RuntimeException if the bytes are malformed
   */
  public static Mutation read(ByteBuffer in, int at) {
    Key key = readKey(in, at);
    int valueLength = in.getInt(at + VALUE_LENGTH);
    byte[] value = valueLength < 0 ? null : new byte[valueLength];
    if (value != null) {
      in.get(at + HEADER_BYTES + key.bytes().length, value);
    }
    return new Mutation(
        key, value, in.getLong(at), in.getLong(at + Long.BYTES), readAttributes(in, at, key));
  }

  /** The attributes of the mutation at this index. */
  public static Attributes readAttributes(ByteBuffer in, int at) {
    return hasAttributes(in, at) ? readAttributes(in, at, readKey(in, at)) : Attributes.NONE;
  }

  private static Attributes readAttributes(ByteBuffer in, int at, Key key) {
    if (!hasAttributes(in, at)) {
      return Attributes.NONE;
    }
    int attributesAt = at + plainBytes(in, at);
    return AttributeCodec.read(in, attributesAt + Short.BYTES, in.getShort(attributesAt), key);
  }
}
