package io.quorate.log;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationBytes;
import java.nio.ByteBuffer;

/** A growable, append-only, big-endian buffer. One thread at a time. */
final class GrowingBytes {

  /** Slack added when the buffer grows past the limit, so that it is seldom copied. */
  private static final int STEP_BYTES = 256 << 10;

  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  private final int limitBytes;
  private ByteBuffer bytes;

  /** Creates a buffer that doubles whenever it is full. */
  GrowingBytes(int initialBytes) {
    this(initialBytes, MAX_BYTES);
  }

  /**
   * Creates a buffer that doubles whenever it is full, up to the limit. Past the limit, it
   * allocates little more than it needs.
   */
  GrowingBytes(int initialBytes, int limitBytes) {
    this.limitBytes = limitBytes;
    this.bytes = ByteBuffer.allocate(initialBytes);
  }

  GrowingBytes u8(int value) {
    ensureWritable(Byte.BYTES).put((byte) value);
    return this;
  }

  GrowingBytes flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  GrowingBytes i32(int value) {
    ensureWritable(Integer.BYTES).putInt(value);
    return this;
  }

  GrowingBytes i64(long value) {
    ensureWritable(Long.BYTES).putLong(value);
    return this;
  }

  GrowingBytes array(byte[] array) {
    ensureWritable(array.length).put(array);
    return this;
  }

  GrowingBytes bytes(ByteBuffer more) {
    ensureWritable(more.remaining()).put(more);
    return this;
  }

  GrowingBytes mutation(Mutation mutation) {
    int size = MutationBytes.sizeBytes(mutation);
    ByteBuffer out = ensureWritable(size);
    MutationBytes.write(out, out.position(), mutation);
    out.position(out.position() + size);
    return this;
  }

  /** Overwrites the four bytes at this offset. */
  void i32At(int offset, int value) {
    bytes.putInt(offset, value);
  }

  int size() {
    return bytes.position();
  }

  /** The allocated size. */
  int capacityBytes() {
    return bytes.capacity();
  }

  /** All bytes so far. Valid until more are added. */
  ByteBuffer written() {
    return bytes.duplicate().flip();
  }

  /** Empties the buffer, and shrinks it to at most {@code keepBytes}. */
  void clear(int keepBytes) {
    bytes = bytes.capacity() > keepBytes ? ByteBuffer.allocate(keepBytes) : bytes.clear();
  }

  private ByteBuffer ensureWritable(int more) {
    if (bytes.remaining() < more) {
      long needed = (long) bytes.position() + more;
      long capacity =
          needed <= limitBytes
              ? Math.max(needed, Math.min(2L * bytes.capacity(), limitBytes))
              : Math.max(needed, Math.min(needed + STEP_BYTES, MAX_BYTES));
      bytes = ByteBuffer.allocate(Math.toIntExact(capacity)).put(bytes.flip());
    }
    return bytes;
  }
}
