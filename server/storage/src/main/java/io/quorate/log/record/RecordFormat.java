package io.quorate.log.record;

import io.quorate.core.data.Journal;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of one {@link Journal} call. Big-endian.
 *
 * <pre>
 *  0             4           5
 *  +-------------+-----------+---------------------------------------------+
 *  | bytes of    | type u8   | body                                        |
 *  | body i32    |           |                                             |
 *  +-------------+-----------+---------------------------------------------+
 *                 1 stored    mutation, as MutationCodec
 *                 2 skipped   version i64
 *                 3 voted     leadership, as RecordCodec
 *                 4 collected tombstone floor i64
 *                 5 install   snapshot head, as RecordCodec
 *                   begun
 *                 6 shown     mutation, as MutationCodec
 *                 7 chunk     number i32
 *                   taken
 *                 8 installed
 *                 9 entered   epoch state, as RecordCodec
 *                10 member-   membership, as RecordCodec
 *                   ship
 *                11 stored    count i32, then that many mutations, as MutationCodec
 *                   together
 *                12 went in
 *                   place
 * </pre>
 *
 * Records are written in checksummed groups, see {@code GroupFormat}. A record's position is the
 * total size of all records before it since the log began.
 */
public final class RecordFormat {

  static final int HEADER_BYTES = 5;

  /** The size of the smallest record that {@link #writePadding} can write. */
  public static final int MIN_PADDING_BYTES = HEADER_BYTES + Long.BYTES;

  private static final int TYPE = 4;

  /** Which method was called. */
  enum Type {
    STORED(1),
    SKIPPED(2),
    VOTED(3),
    COLLECTED(4),
    INSTALL_BEGUN(5),
    SHOWN(6),
    CHUNK_TAKEN(7),
    INSTALLED(8),
    ENTERED(9),
    MEMBERSHIP(10),
    STORED_TOGETHER(11),
    WENT_IN_PLACE(12);

    private static final Type[] ALL = values();

    private final int code;

    Type(int code) {
      this.code = code;
    }

    int code() {
      return code;
    }

    private static Type of(int code) {
      for (Type type : ALL) {
        if (type.code == code) {
          return type;
        }
      }
      throw new IllegalArgumentException("type " + code);
    }
  }

  private RecordFormat() {}

  /** Size of the record at this offset of the buffer. */
  public static int sizeBytes(ByteBuffer records, int offset) {
    return HEADER_BYTES + records.getInt(offset);
  }

  /** Whether the record at this offset begins a snapshot from another node. */
  public static boolean beginsInstall(ByteBuffer records, int offset) {
    return records.get(offset + TYPE) == Type.INSTALL_BEGUN.code();
  }

  /** The entry of another node's snapshot at this offset; null for any other record. */
  public static @Nullable Mutation snapshotMutation(ByteBuffer records, int offset) {
    return records.get(offset + TYPE) == Type.SHOWN.code()
        ? MutationCodec.read(records.duplicate(), offset + HEADER_BYTES)
        : null;
  }

  /**
   * Turns these zeros into a record without effect: a tombstone floor of 0. Every release ignores
   * the rest of its body.
   */
  public static void writePadding(ByteBuffer zeros, int offset, int sizeBytes) {
    zeros.putInt(offset, sizeBytes - HEADER_BYTES).put(offset + TYPE, (byte) Type.COLLECTED.code());
  }

  /**
   * Replays the record at this offset of the buffer.
   *
   * @throws RuntimeException if the bytes were not written by {@link RecordWriter}
   */
  public static void replay(ByteBuffer records, int offset, Journal journal) {
    int body = offset + HEADER_BYTES;
    ByteBuffer in = records.duplicate().position(body).limit(offset + sizeBytes(records, offset));
    switch (Type.of(records.get(offset + TYPE))) {
      case STORED -> journal.stored(MutationCodec.read(in, body));
      case SKIPPED -> journal.skipped(in.getLong());
      case VOTED -> journal.voted(RecordCodec.leadership(in));
      case COLLECTED -> journal.tombstonesCollected(in.getLong());
      case INSTALL_BEGUN -> journal.installStarted(RecordCodec.snapshotHead(in));
      case SHOWN -> journal.snapshotMutation(MutationCodec.read(in, body));
      case CHUNK_TAKEN -> journal.chunkReceived(in.getInt());
      case INSTALLED -> journal.installed();
      case ENTERED -> journal.entered(RecordCodec.epochState(in));
      case MEMBERSHIP -> journal.membership(RecordCodec.membership(in));
      case STORED_TOGETHER -> journal.storedBatch(mutations(in));
      case WENT_IN_PLACE -> journal.switchedToInPlace();
    }
  }

  private static List<Mutation> mutations(ByteBuffer in) {
    List<Mutation> mutations = new ArrayList<>();
    for (int remaining = in.getInt(); remaining > 0; remaining--) {
      mutations.add(MutationCodec.read(in, in.position()));
      in.position(in.position() + MutationCodec.sizeBytes(in, in.position()));
    }
    return mutations;
  }
}
