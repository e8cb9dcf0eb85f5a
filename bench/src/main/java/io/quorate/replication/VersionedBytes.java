package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.jmh.Expect;
import java.util.ArrayList;
import java.util.List;

/**
 * A message between nodes whose versions can be overwritten, so that creating a peer's messages
 * adds nothing to the benchmark of the node that receives them. Versions are stored as i64, and are
 * found by the values that they were encoded with, {@link #MARKER} and up.
 */
public final class VersionedBytes {

  /** The placeholder for the first version while the message is encoded. */
  static final long MARKER = 0x4d61_726b_6572_0000L;

  /** A position in the message, and the version that belongs there, counted from the first. */
  private record Slot(int index, int version) {}

  private final ByteBuf message;
  private final List<Slot> slots = new ArrayList<>();

  /**
   * @param encoded released
   * @param versions how many versions the message contains
   * @param expectedSlots how many version fields the message has
   */
  VersionedBytes(ByteBuf encoded, int versions, int expectedSlots) {
    message = Unpooled.directBuffer(encoded.readableBytes()).writeBytes(encoded);
    encoded.release();
    for (int index = 0; index <= message.readableBytes() - Long.BYTES; index++) {
      long version = message.getLong(index) - MARKER;
      if (version >= 0 && version < versions) {
        slots.add(new Slot(index, (int) version));
      }
    }
    Expect.equal(expectedSlots, slots.size());
  }

  /** The complete message with versions from {@code first} on. Do not release it. */
  public ByteBuf from(long first) {
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      message.setLong(slot.index(), first + slot.version());
    }
    return message.readerIndex(0);
  }
}
