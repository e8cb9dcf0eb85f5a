package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/**
 * Optional fields at the end of a message. A release may add one without a new format, because
 * readers skip unknown tags.
 *
 * <pre>
 *  fields    (u8 tag | u16 length | bytes) ...      to the end of the message
 * </pre>
 */
final class Fields {

  private Fields() {}

  /** Handles known fields and ignores the others. */
  interface Reader {

    /**
     * Handles one field.
     *
     * @param value exactly the field's bytes; valid during the call
     */
    void read(int tag, ByteBuf value);
  }

  /** Writes one field, whose value is what the writer appends. */
  static void write(ByteBuf out, int tag, Consumer<ByteBuf> value) {
    int lengthIndex = out.writeByte(tag).writerIndex();
    value.accept(out.writeShort(0));
    int length = out.writerIndex() - lengthIndex - Short.BYTES;
    if (length > 0xffff) {
      throw new IllegalArgumentException("field " + tag + " of " + length + " bytes");
    }
    out.setShort(lengthIndex, length);
  }

  /** Reads the rest of a message. */
  static void read(ByteBuf in, Reader reader) {
    while (in.isReadable()) {
      int tag = need(in, 3).readUnsignedByte();
      int length = in.readUnsignedShort();
      reader.read(tag, need(in, length).readSlice(length));
    }
  }
}
