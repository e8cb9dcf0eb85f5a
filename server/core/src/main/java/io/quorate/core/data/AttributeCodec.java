package io.quorate.core.data;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the attributes of a mutation. Big-endian.
 *
 * <pre>
 *  0       1          2          10       12
 *  +-------+----------+----------+--------+----------------+----------------------+
 *  | flags | required | expires  | after  | lease or grace | receipt, as          |
 *  | u8    | u8       | at i64   | u16    |                | {@link ReceiptCodec} |
 *  +-------+----------+----------+--------+----------------+----------------------+
 *  flags: 1 expiry, 2 with a receipt, 4 receipt only, 8 with a lease,
 *         16 the receipt has numbers, 32 with a grace period,
 *         64 followed by further items of a list, 128 the receipt has digests
 *  after: how many mutations of the same write follow
 *  lease: length u16 | key
 *  grace: ms i64
 * </pre>
 */
public final class AttributeCodec {

  /** The encoded size without a receipt. */
  static final int BYTES = 12;

  // Offsets of the fields.
  private static final int REQUIRED = 1;
  private static final int EXPIRES = 2;
  private static final int AFTER = 10;

  static final int MAX_BYTES = BYTES + ReceiptCodec.MAX_BYTES;

  private static final int EXPIRY = 1;
  private static final int RECEIPT = 2;
  private static final int RECEIPT_ONLY = 4;
  private static final int LEASE = 8;
  private static final int NUMBERS = 16;
  private static final int GRACE = 32;
  private static final int LISTED = 64;
  private static final int DIGESTS = 128;

  /** Longer than any client may request, and too short to overflow a time. */
  private static final long MAX_GRACE_MILLIS = Long.MAX_VALUE / 2;

  private AttributeCodec() {}

  static int sizeBytes(Attributes attributes) {
    Receipt receipt = attributes.receipt();
    return leaseBytes(attributes.lease())
        + graceBytes(attributes.graceMillis())
        + BYTES
        + (receipt == null ? 0 : ReceiptCodec.sizeBytes(receipt));
  }

  /** The encoded size of a lease; 0 for none. */
  public static int leaseBytes(@Nullable Key lease) {
    return lease == null ? 0 : Short.BYTES + lease.bytes().length;
  }

  /** The encoded size of a grace period; 0 for none. */
  public static int graceBytes(long graceMillis) {
    return graceMillis == 0 ? 0 : Long.BYTES;
  }

  /** Encodes the attributes at index {@code at}, without moving the buffer's position. */
  static void write(ByteBuffer out, int at, Attributes attributes) {
    Receipt receipt = attributes.receipt();
    Key lease = attributes.lease();
    long graceMillis = attributes.graceMillis();
    int flags =
        (attributes.expiry() ? EXPIRY : 0)
            | (receipt != null ? RECEIPT : 0)
            | (attributes.receiptOnly() ? RECEIPT_ONLY : 0)
            | (lease != null ? LEASE : 0)
            | (attributes.hasResults() ? NUMBERS : 0)
            | (graceMillis != 0 ? GRACE : 0)
            | (attributes.listed() ? LISTED : 0)
            | (attributes.hasItemDigests() ? DIGESTS : 0);
    out.put(at, (byte) flags).put(at + REQUIRED, (byte) attributes.required());
    out.putLong(at + EXPIRES, attributes.expiresAtMillis());
    out.putShort(at + AFTER, (short) attributes.mutationsAfter());
    if (lease != null) {
      out.putShort(at + BYTES, (short) lease.bytes().length);
      out.put(at + BYTES + Short.BYTES, lease.bytes());
    }
    if (graceMillis != 0) {
      out.putLong(at + BYTES, graceMillis);
    }
    if (receipt != null) {
      ReceiptCodec.write(out, at + BYTES + leaseBytes(lease) + graceBytes(graceMillis), receipt);
    }
  }

  /**
   * Decodes the attributes at this index, which must occupy exactly {@code bytes} bytes.
   *
   * @param key of the mutation that has the attributes
   * @throws IllegalArgumentException if the bytes are malformed
   */
  public static Attributes read(ByteBuffer in, int at, int bytes, Key key) {
    if (bytes < BYTES || bytes > in.limit() - at) {
      throw new IllegalArgumentException("attributes of " + bytes + " bytes");
    }
    int flags = in.get(at);
    Key lease = (flags & LEASE) == 0 ? null : readLease(in, at + BYTES, bytes - BYTES);
    long graceMillis = (flags & GRACE) == 0 ? 0 : readGrace(in, at, bytes);
    int receiptAt = at + BYTES + leaseBytes(lease) + graceBytes(graceMillis);
    Receipt receipt =
        (flags & RECEIPT) == 0
            ? null
            : ReceiptCodec.read(in, receiptAt, at + bytes, (flags & DIGESTS) != 0, key);
    var attributes =
        new Attributes(
            in.get(at + REQUIRED),
            in.getLong(at + EXPIRES),
            (flags & EXPIRY) != 0,
            Short.toUnsignedInt(in.getShort(at + AFTER)),
            receipt,
            (flags & RECEIPT_ONLY) != 0,
            lease,
            graceMillis,
            (flags & LISTED) != 0);
    boolean wellFormed =
        receipt == null
            ? receiptAt == at + bytes && (flags & (RECEIPT_ONLY | NUMBERS | DIGESTS)) == 0
            : attributes.hasResults() == ((flags & NUMBERS) != 0);
    if (!wellFormed) {
      throw new IllegalArgumentException("attributes of " + bytes + " bytes, flags " + flags);
    }
    return attributes;
  }

  private static long readGrace(ByteBuffer in, int at, int bytes) {
    long millis = bytes < BYTES + Long.BYTES ? 0 : in.getLong(at + BYTES);
    boolean expires = in.getLong(at + EXPIRES) != 0 && (in.get(at) & LEASE) == 0;
    if (!expires || millis <= 0 || millis > MAX_GRACE_MILLIS) {
      throw new IllegalArgumentException("a grace period of " + millis + " ms");
    }
    return millis;
  }

  private static Key readLease(ByteBuffer in, int at, int maxBytes) {
    int length = maxBytes < Short.BYTES ? 0 : in.getShort(at);
    if (length < 1 || length > Math.min(Key.MAX_BYTES, maxBytes - Short.BYTES)) {
      throw new IllegalArgumentException("a lease of " + length + " bytes");
    }
    byte[] key = new byte[length];
    in.get(at + Short.BYTES, key);
    return new Key(key);
  }
}
