package io.quorate.log.record;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import java.nio.ByteBuffer;

/** A growable, append-only, big-endian buffer. One thread at a time. */
public final class GrowableBuffer {

  /** Slack added when the buffer grows past the limit, so that it is seldom copied. */
  private static final int STEP_BYTES = 256 << 10;

  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  private final int limitBytes;
  private ByteBuffer bytes;

  /** Creates a buffer that doubles whenever it is full. */
  public GrowableBuffer(int initialBytes) {
    this(initialBytes, MAX_BYTES);
  }

  /**
   * Creates a buffer that doubles whenever it is full, up to the limit. Past the limit, it
   * allocates little more than it needs.
   */
  GrowableBuffer(int initialBytes, int limitBytes) {
    this.limitBytes = limitBytes;
    this.bytes = ByteBuffer.allocate(initialBytes);
  }

  GrowableBuffer u8(int value) {
    ensureWritable(Byte.BYTES).put((byte) value);
    return this;
  }

  GrowableBuffer flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  public GrowableBuffer i32(int value) {
    ensureWritable(Integer.BYTES).putInt(value);
    return this;
  }

  public GrowableBuffer i64(long value) {
    ensureWritable(Long.BYTES).putLong(value);
    return this;
  }

  GrowableBuffer array(byte[] array) {
    ensureWritable(array.length).put(array);
    return this;
  }

  public GrowableBuffer bytes(ByteBuffer more) {
    ensureWritable(more.remaining()).put(more);
    return this;
  }

  public GrowableBuffer mutation(Mutation mutation) {
    int size = MutationCodec.sizeBytes(mutation);
    ByteBuffer out = ensureWritable(size);
    MutationCodec.write(out, out.position(), mutation);
    out.position(out.position() + size);
    return this;
  }

  /** Overwrites the four bytes at this offset. */
  public void setI32(int offset, int value) {
    bytes.putInt(offset, value);
  }

  public int size() {
    return bytes.position();
  }

  /** The allocated size. */
  int capacityBytes() {
    return bytes.capacity();
  }

  /** All bytes so far. Valid until more are added. */
  public ByteBuffer written() {
    return bytes.duplicate().flip();
  }

  /** Empties the buffer, and shrinks it to at most {@code keepBytes}. */
  public void clear(int keepBytes) {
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
