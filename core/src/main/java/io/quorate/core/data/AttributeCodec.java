package io.quorate.core.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes the attributes of a mutation. Big-endian.
 *
 * <pre>
 *  0       1          2          10       12
 *  +-------+----------+----------+--------+----------------------------------------------+
 *  | flags | required | expires  | after  | only with a receipt:                         |
 *  | u8    | u8       | at i64   | u16    | payload 2 x i64 | writes u16 | appended i64  |
 *  |       |          |          |        | length of the id u8 | id                     |
 *  +-------+----------+----------+--------+----------------------------------------------+
 *  flags: 1 expiry, 2 with a receipt, 4 receipt only
 *  after: how many mutations of the same write follow
 * </pre>
 */
public final class AttributeCodec {

  /** The encoded size without a receipt. */
  static final int BYTES = 12;

  private static final int RECEIPT_BYTES = 27;

  static final int MAX_BYTES = BYTES + RECEIPT_BYTES + Receipt.MAX_ID_LENGTH;

  private static final int EXPIRY = 1;
  private static final int RECEIPT = 2;
  private static final int RECEIPT_ONLY = 4;

  private AttributeCodec() {}

  static int sizeBytes(Attributes attributes) {
    Receipt receipt = attributes.receipt();
    return BYTES + (receipt == null ? 0 : RECEIPT_BYTES + receipt.id().length());
  }

  /** Encodes the attributes at index {@code at}, without moving the buffer's position. */
  static void write(ByteBuffer out, int at, Attributes attributes) {
    Receipt receipt = attributes.receipt();
    int flags =
        (attributes.expiry() ? EXPIRY : 0)
            | (receipt != null ? RECEIPT : 0)
            | (attributes.receiptOnly() ? RECEIPT_ONLY : 0);
    ByteBuffer to = out.duplicate().position(at);
    to.put((byte) flags).put((byte) attributes.required());
    to.putLong(attributes.expiresAtMillis()).putShort((short) attributes.mutationsAfter());
    if (receipt != null) {
      to.putLong(receipt.fingerprint().high()).putLong(receipt.fingerprint().low());
      to.putShort((short) receipt.mutationCount()).putLong(receipt.appendedMillis());
      byte[] id = receipt.id().getBytes(StandardCharsets.ISO_8859_1);
      to.put((byte) id.length).put(id);
    }
  }

  /**
   * Decodes the attributes at this index, which must occupy exactly {@code bytes} bytes.
   *
   * @throws RuntimeException if the bytes are malformed
   */
  public static Attributes read(ByteBuffer in, int at, int bytes) {
    ByteBuffer from = in.duplicate().limit(at + bytes).position(at);
    int flags = from.get();
    int required = from.get();
    long expiresAtMillis = from.getLong();
    int mutationsAfter = Short.toUnsignedInt(from.getShort());
    Receipt receipt = (flags & RECEIPT) == 0 ? null : receipt(from);
    if (from.hasRemaining() || ((flags & RECEIPT_ONLY) != 0 && receipt == null)) {
      throw new IllegalArgumentException("attributes of " + bytes + " bytes, flags " + flags);
    }
    return new Attributes(
        required,
        expiresAtMillis,
        (flags & EXPIRY) != 0,
        mutationsAfter,
        receipt,
        (flags & RECEIPT_ONLY) != 0);
  }

  private static Receipt receipt(ByteBuffer from) {
    var fingerprint = new Receipt.Fingerprint(from.getLong(), from.getLong());
    int writes = Short.toUnsignedInt(from.getShort());
    long appendedMillis = from.getLong();
    byte[] id = new byte[Byte.toUnsignedInt(from.get())];
    from.get(id);
    return new Receipt(
        new String(id, StandardCharsets.ISO_8859_1), fingerprint, writes, appendedMillis);
  }
}
