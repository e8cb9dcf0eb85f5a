package io.quorate.core.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
 *  flags: 1 expiry, 2 with a receipt, 4 receipt only, 8 with a lease, 16 with sums,
 *         32 with a grace period, 64 followed by further items of a list
 *  sums:  one i64 for each add, after the id
 *  lease: length u16 | key, inserted at offset 12
 *  grace: ms i64, inserted at offset 12 in place of a lease
 *  after: how many mutations of the same write follow
 *  id:    visible ASCII, or for a {@link Sequence}: u8 0 | client 2 x i64 | slot u16 | number i64
 * </pre>
 *
 * Release 1.0 reads a sequence as a key that no client can send, so it can restore newer backups,
 * unless they have a lease or a sum. Releases before 1.2 reject a grace period as malformed.
 */
public final class AttributeCodec {

  /** The encoded size without a receipt. */
  static final int BYTES = 12;

  // Offsets of the fields.
  private static final int REQUIRED = 1;
  private static final int EXPIRES = 2;
  private static final int AFTER = 10;
  private static final int PAYLOAD = 12;
  private static final int WRITES = 28;
  private static final int APPENDED = 30;
  private static final int ID_LENGTH = 38;
  private static final int ID = 39;
  private static final int CLIENT = 40;
  private static final int SLOT = 56;
  private static final int NUMBER = 58;

  private static final int SEQUENCE_BYTES = NUMBER + Long.BYTES - ID;

  static final int MAX_BYTES = ID + Receipt.MAX_ID_LENGTH;

  private static final int EXPIRY = 1;
  private static final int RECEIPT = 2;
  private static final int RECEIPT_ONLY = 4;
  private static final int LEASE = 8;
  private static final int SUMS = 16;
  private static final int GRACE = 32;
  private static final int LISTED = 64;

  /** Longer than any client may request, and too short to overflow a time. */
  private static final long MAX_GRACE_MILLIS = Long.MAX_VALUE / 2;

  private AttributeCodec() {}

  static int sizeBytes(Attributes attributes) {
    Receipt receipt = attributes.receipt();
    return leaseBytes(attributes.lease())
        + graceBytes(attributes.graceMillis())
        + (receipt == null
            ? BYTES
            : ID + idBytes(receipt.id()) + Long.BYTES * receipt.sums().size());
  }

  /** The encoded size of a lease; 0 for none. */
  public static int leaseBytes(@Nullable Key lease) {
    return lease == null ? 0 : Short.BYTES + lease.bytes().length;
  }

  /** The encoded size of a grace period; 0 for none. */
  public static int graceBytes(long graceMillis) {
    return graceMillis == 0 ? 0 : Long.BYTES;
  }

  private static int idBytes(RequestId id) {
    return id instanceof RequestId.Text key ? key.text().length() : SEQUENCE_BYTES;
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
            | (attributes.hasSums() ? SUMS : 0)
            | (graceMillis != 0 ? GRACE : 0)
            | (attributes.listed() ? LISTED : 0);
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
      writeReceipt(out, at + leaseBytes(lease) + graceBytes(graceMillis), receipt);
    }
  }

  private static void writeReceipt(ByteBuffer out, int at, Receipt receipt) {
    out.putLong(at + PAYLOAD, receipt.fingerprint().high());
    out.putLong(at + PAYLOAD + Long.BYTES, receipt.fingerprint().low());
    out.putShort(at + WRITES, (short) receipt.mutationCount());
    out.putLong(at + APPENDED, receipt.appendedMillis());
    out.put(at + ID_LENGTH, (byte) idBytes(receipt.id()));
    if (receipt.id() instanceof Sequence sequence) {
      ClientSlot slot = sequence.slot();
      out.put(at + ID, (byte) 0);
      out.putLong(at + CLIENT, slot.clientHigh())
          .putLong(at + CLIENT + Long.BYTES, slot.clientLow());
      out.putShort(at + SLOT, (short) slot.index()).putLong(at + NUMBER, sequence.number());
    } else if (receipt.id() instanceof RequestId.Text key) {
      out.put(at + ID, key.text().getBytes(StandardCharsets.ISO_8859_1));
    }
    for (int i = 0; i < receipt.sums().size(); i++) {
      out.putLong(at + ID + idBytes(receipt.id()) + Long.BYTES * i, receipt.sums().get(i));
    }
  }

  /**
   * Decodes the attributes at this index, which must occupy exactly {@code bytes} bytes.
   *
   * @throws IllegalArgumentException if the bytes are malformed
   */
  public static Attributes read(ByteBuffer in, int at, int bytes) {
    if (bytes < BYTES || bytes > in.limit() - at) {
      throw new IllegalArgumentException("attributes of " + bytes + " bytes");
    }
    int flags = in.get(at);
    Key lease = (flags & LEASE) == 0 ? null : readLease(in, at + BYTES, bytes - BYTES);
    long graceMillis = (flags & GRACE) == 0 ? 0 : readGrace(in, at, bytes);
    int inserted = leaseBytes(lease) + graceBytes(graceMillis);
    int shifted = at + inserted;
    int rest = bytes - inserted;
    boolean hasReceipt = (flags & RECEIPT) != 0;
    int idBytes = rest < ID ? 0 : Byte.toUnsignedInt(in.get(shifted + ID_LENGTH));
    int sumsBytes = rest - ID - idBytes;
    boolean sumsFit =
        (flags & SUMS) == 0 ? sumsBytes == 0 : sumsBytes > 0 && sumsBytes % Long.BYTES == 0;
    boolean wellFormed =
        hasReceipt ? sumsFit : rest == BYTES && (flags & (RECEIPT_ONLY | SUMS)) == 0;
    if (!wellFormed) {
      throw new IllegalArgumentException("attributes of " + bytes + " bytes, flags " + flags);
    }
    return new Attributes(
        in.get(at + REQUIRED),
        in.getLong(at + EXPIRES),
        (flags & EXPIRY) != 0,
        Short.toUnsignedInt(in.getShort(at + AFTER)),
        hasReceipt ? readReceipt(in, shifted, idBytes, sumsBytes / Long.BYTES) : null,
        (flags & RECEIPT_ONLY) != 0,
        lease,
        graceMillis,
        (flags & LISTED) != 0);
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

  private static Receipt readReceipt(ByteBuffer in, int at, int idBytes, int sums) {
    return new Receipt(
        readId(in, at, idBytes),
        new Receipt.Fingerprint(in.getLong(at + PAYLOAD), in.getLong(at + PAYLOAD + Long.BYTES)),
        Short.toUnsignedInt(in.getShort(at + WRITES)),
        in.getLong(at + APPENDED),
        sums == 0 ? List.of() : readSums(in, at + ID + idBytes, sums));
  }

  private static List<Long> readSums(ByteBuffer in, int at, int count) {
    Long[] sums = new Long[count];
    Arrays.setAll(sums, i -> in.getLong(at + Long.BYTES * i));
    return List.of(sums);
  }

  private static RequestId readId(ByteBuffer in, int at, int idBytes) {
    if (idBytes == SEQUENCE_BYTES && in.get(at + ID) == 0) {
      var slot =
          new ClientSlot(
              in.getLong(at + CLIENT),
              in.getLong(at + CLIENT + Long.BYTES),
              Short.toUnsignedInt(in.getShort(at + SLOT)));
      return new Sequence(slot, in.getLong(at + NUMBER));
    }
    byte[] text = new byte[idBytes];
    in.get(at + ID, text);
    return new RequestId.Text(new String(text, StandardCharsets.ISO_8859_1));
  }
}
