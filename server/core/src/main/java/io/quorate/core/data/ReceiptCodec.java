package io.quorate.core.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes and decodes a receipt, which is the last part of a mutation's attributes. Big-endian.
 *
 * <pre>
 *  0             16          18         26          27
 *  +-------------+-----------+----------+-----------+----+---------+---------+
 *  | fingerprint | mutations | appended | length of | id | digests | numbers |
 *  | 2 x i64     | u16       | at i64   | the id u8 |    |         |         |
 *  +-------------+-----------+----------+-----------+----+---------+---------+
 *  id:      visible ASCII, or for a {@link Sequence}: u8 0 | client 2 x i64 | slot u16 | number i64
 *  digests: only with their flag: scope i32 | one i32 for each item of the list
 *  numbers: to the end, the sum of each add i64, and then the index of each skipped item i64
 * </pre>
 *
 * No count is stored. The fingerprint of a list {@linkplain Receipt.Fingerprint#listItems tells}
 * how many items it has, and those without a mutation were skipped.
 */
final class ReceiptCodec {

  // Offsets of the fields.
  private static final int MUTATIONS = 16;
  private static final int APPENDED = 18;
  private static final int ID_LENGTH = 26;
  private static final int ID = 27;
  private static final int CLIENT = 28;
  private static final int SLOT = 44;
  private static final int NUMBER = 46;

  private static final int SEQUENCE_BYTES = NUMBER + Long.BYTES - ID;

  /** The largest encoded size without digests and numbers. */
  static final int MAX_BYTES = ID + Receipt.MAX_ID_LENGTH;

  private ReceiptCodec() {}

  static int sizeBytes(Receipt receipt) {
    ItemDigests digests = receipt.itemDigests();
    return ID
        + idBytes(receipt.id())
        + (digests == null ? 0 : digestsBytes(digests.size()))
        + Long.BYTES * (receipt.sums().size() + receipt.skipped().size());
  }

  private static int idBytes(RequestId id) {
    return id instanceof RequestId.Text key ? key.text().length() : SEQUENCE_BYTES;
  }

  private static int digestsBytes(int items) {
    return Integer.BYTES * (1 + items);
  }

  /** Encodes the receipt at index {@code at}, without moving the buffer's position. */
  static void write(ByteBuffer out, int at, Receipt receipt) {
    out.putLong(at, receipt.fingerprint().high());
    out.putLong(at + Long.BYTES, receipt.fingerprint().low());
    out.putShort(at + MUTATIONS, (short) receipt.mutationCount());
    out.putLong(at + APPENDED, receipt.appendedMillis());
    writeId(out, at, receipt.id());
    int next = at + ID + idBytes(receipt.id());
    ItemDigests digests = receipt.itemDigests();
    if (digests != null) {
      out.putInt(next, digests.scope());
      for (int i = 0; i < digests.size(); i++) {
        out.putInt(next + digestsBytes(i), digests.get(i));
      }
      next += digestsBytes(digests.size());
    }
    for (int i = 0; i < receipt.sums().size(); i++, next += Long.BYTES) {
      out.putLong(next, receipt.sums().get(i));
    }
    for (int i = 0; i < receipt.skipped().size(); i++, next += Long.BYTES) {
      out.putLong(next, receipt.skipped().get(i).longValue());
    }
  }

  private static void writeId(ByteBuffer out, int at, RequestId id) {
    out.put(at + ID_LENGTH, (byte) idBytes(id));
    if (id instanceof Sequence sequence) {
      ClientSlot slot = sequence.slot();
      out.put(at + ID, (byte) 0);
      out.putLong(at + CLIENT, slot.clientHigh())
          .putLong(at + CLIENT + Long.BYTES, slot.clientLow());
      out.putShort(at + SLOT, (short) slot.index()).putLong(at + NUMBER, sequence.number());
    } else if (id instanceof RequestId.Text key) {
      out.put(at + ID, key.text().getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  /**
   * Decodes the receipt that occupies the bytes from {@code at} to before {@code end}.
   *
   * @param key of the receipt's mutation. It is internal if the write has changed nothing
   * @throws IllegalArgumentException if the bytes are malformed
   */
  static Receipt read(ByteBuffer in, int at, int end, boolean hasDigests, Key key) {
    require(end - at >= ID, end - at);
    var fingerprint = new Receipt.Fingerprint(in.getLong(at), in.getLong(at + Long.BYTES));
    int items = fingerprint.listItems();
    int idBytes = Byte.toUnsignedInt(in.get(at + ID_LENGTH));
    int digestsAt = at + ID + idBytes;
    int numbersAt = digestsAt + (hasDigests ? digestsBytes(items) : 0);
    require(numbersAt <= end && (end - numbersAt) % Long.BYTES == 0, end - at);

    int mutations = Short.toUnsignedInt(in.getShort(at + MUTATIONS));
    int skipped = items - (key.isInternal() ? 0 : mutations);
    int skippedAt = end - Long.BYTES * skipped;
    if (skipped < 0 || skippedAt < numbersAt || !areIndexes(in, skippedAt, end, items)) {
      skippedAt = end; // not a list, even if its client has made the fingerprint look like one
    }
    return new Receipt(
        readId(in, at, idBytes),
        fingerprint,
        mutations,
        in.getLong(at + APPENDED),
        readSums(in, numbersAt, skippedAt),
        readIndexes(in, skippedAt, end),
        hasDigests ? readDigests(in, digestsAt, items) : null);
  }

  private static void require(boolean wellFormed, int bytes) {
    if (!wellFormed) {
      throw new IllegalArgumentException("a receipt of " + bytes + " bytes");
    }
  }

  private static boolean areIndexes(ByteBuffer in, int from, int end, int items) {
    for (int at = from; at < end; at += Long.BYTES) {
      if (in.getLong(at) < 0 || in.getLong(at) >= items) {
        return false;
      }
    }
    return true;
  }

  private static List<Long> readSums(ByteBuffer in, int from, int end) {
    if (from == end) {
      return List.of();
    }
    Long[] sums = new Long[(end - from) / Long.BYTES];
    Arrays.setAll(sums, i -> in.getLong(from + Long.BYTES * i));
    return List.of(sums);
  }

  private static List<Integer> readIndexes(ByteBuffer in, int from, int end) {
    if (from == end) {
      return List.of();
    }
    Integer[] indexes = new Integer[(end - from) / Long.BYTES];
    Arrays.setAll(indexes, i -> (int) in.getLong(from + Long.BYTES * i));
    return List.of(indexes);
  }

  private static ItemDigests readDigests(ByteBuffer in, int at, int items) {
    int[] digests = new int[items];
    for (int i = 0; i < items; i++) {
      digests[i] = in.getInt(at + digestsBytes(i));
    }
    return new ItemDigests(in.getInt(at), digests);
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
