package io.quorate.log.snapshot;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.StateHead;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.record.RecordCodec;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.UnsecuredStart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A node's state as a file or a stream. Big-endian.
 *
 * <pre>
 *  0            8            12          16            24          28           36
 *  +------------+------------+-----------+-------------+-----------+------------+-------+---------+
 *  | "QUORSNAP" | format i32 | bytes of  | incarnation | floor i32 | log        | state | CRC32C  |
 *  |            |            | state i32 | i64         |           | position   | head  | of the  |
 *  |            |            |           |             |           | i64        |       | header  |
 *  +------------+------------+-----------+-------------+-----------+------------+-------+---------+
 *
 *  any number of chunks:
 *  0            4            8           12
 *  +------------+------------+-----------+---------------------------------+
 *  | bytes of   | entries    | CRC32C of | that many mutations, one after  |
 *  | entries    | i32        | 0 to 8    | the other, as MutationCodec     |
 *  | i32, not 0 |            | and 12 on |                                 |
 *  +------------+------------+-----------+---------------------------------+
 *
 *  the trailer, which ends the file:
 *  0            4            12             20            24
 *  +------------+------------+--------------+-------------+
 *  | 0 i32      | entries of | through: log | CRC32C of   |
 *  |            | all chunks | position i64 | the file up |
 *  |            | i64        |              | to here     |
 *  +------------+------------+--------------+-------------+
 * </pre>
 *
 * {@code RecordCodec} has the format of the state head. In a backup, the rest of the bytes of state
 * are the members' URLs, comma-separated. Each entry is as it was at the log position, or newer:
 * replaying the log from that position on gives the node's state. If a key occurs twice, the later
 * entry wins. {@code through} is the position after the last record that an entry may come from. In
 * a standalone file both are 0, and the entries are exactly the state's.
 *
 * <p>A standalone file of a secured cluster has its {@link UnsecuredStart} in place of the log
 * position: -1 to warn, and -2 to refuse.
 */
public final class SnapshotFile {

  /** A chunk has about this many bytes of entries. */
  public static final int CHUNK_BYTES = 256 << 10;

  static final long MAGIC = 0x51554f52534e4150L; // QUORSNAP
  static final int FORMAT = 1;
  static final int HEADER_BYTES = 36;
  static final int CHUNK_HEADER_BYTES = 12;
  static final int TRAILER_BYTES = 24;

  private static final long POSITION_TO_WARN = -1;
  private static final long POSITION_TO_REFUSE = -2;

  private SnapshotFile() {}

  /** The size of the chunks' headers, for so many bytes of entries. */
  public static long chunkHeaderBytes(long entryBytes) {
    return (entryBytes / CHUNK_BYTES + 1) * CHUNK_HEADER_BYTES;
  }

  /**
   * The beginning of the file.
   *
   * @param incarnation incarnation of the node that took the snapshot
   * @param minWriteQuorum {@code MIN_WRITE_QUORUM} of the cluster
   * @param position the node's log position at this state; 0 in a standalone file
   * @param members the URLs of the cluster that a backup was taken from; empty if unknown
   * @param unsecuredStart the mark of a secured cluster, which only a standalone file can have
   */
  public record Head(
      long incarnation,
      int minWriteQuorum,
      long position,
      StateHead state,
      List<String> members,
      UnsecuredStart unsecuredStart) {

    public Head {
      if (position != 0 && unsecuredStart != UnsecuredStart.ALLOW) {
        throw new IllegalArgumentException("a file has either a log position or a mark");
      }
    }

    /** A head without the mark of a secured cluster. */
    public Head(
        long incarnation,
        int minWriteQuorum,
        long position,
        StateHead state,
        List<String> members) {
      this(incarnation, minWriteQuorum, position, state, members, UnsecuredStart.ALLOW);
    }

    /** The head of a standalone file, whose members are only information for the operator. */
    public static Head ofBackup(
        long incarnation, int minWriteQuorum, StateHead state, UnsecuredStart unsecuredStart) {
      Membership nodes = state.membership();
      List<String> members =
          nodes == null
              ? List.of()
              : nodes.urls().stream()
                  .filter(url -> nodes.find(url) != JointConfig.NO_NODE)
                  .toList();
      return new Head(incarnation, minWriteQuorum, 0, state.ofBackup(), members, unsecuredStart);
    }

    /** A copy with these members. */
    public Head withMembers(List<String> urls) {
      return new Head(incarnation, minWriteQuorum, position, state, urls, unsecuredStart);
    }
  }

  /** Receives the parts of a snapshot as they are read. */
  public interface Visitor {

    /** Called once, before all entries. */
    void head(Head head);

    /** Called for each entry. */
    void entry(Mutation mutation);
  }

  /**
   * A summary of a snapshot that was read.
   *
   * @param entries number of entries, tombstones and receipts included
   * @param bytes size of the file
   * @param through position after the last record that an entry may come from
   */
  public record Summary(Head head, long entries, long bytes, long through) {}

  /**
   * Reads and checks a complete snapshot. Use what the visitor received only after this returns.
   *
   * @param name for messages
   */
  public static Summary read(String name, ReadableByteChannel in, Visitor visitor)
      throws CorruptionException, IOException {
    return new SnapshotFileReader(name, in).readAll(visitor);
  }

  /** Whether the input begins like a snapshot, which may still be damaged. */
  public static boolean isSnapshot(InputStream in) throws IOException {
    byte[] start = in.readNBytes(Long.BYTES);
    return start.length == Long.BYTES && ByteBuffer.wrap(start).getLong() == MAGIC;
  }

  /** Reads and checks only the beginning of a snapshot. */
  public static Head readHead(String name, ReadableByteChannel in)
      throws CorruptionException, IOException {
    return new SnapshotFileReader(name, in).head();
  }

  /** Encodes a snapshot part by part; the first part is complete after construction. One thread. */
  public static final class Writer {

    private final GrowableBuffer out = new GrowableBuffer(16 << 10);
    private final CRC32C crc = new CRC32C();

    private int chunkEntries;
    private long entries;

    public Writer(Head head) {
      GrowableBuffer state = new GrowableBuffer(1 << 10);
      RecordCodec.write(state, head.state());
      state.bytes(StandardCharsets.UTF_8.encode(String.join(",", head.members())));
      out.i64(MAGIC).i32(FORMAT).i32(state.size());
      out.i64(head.incarnation()).i32(head.minWriteQuorum()).i64(positionField(head));
      out.bytes(state.written());
      crc.update(out.written());
      out.i32((int) crc.getValue());
      crc.update(out.written().position(out.size() - Integer.BYTES));
    }

    /** The completed part. Valid until the next call of {@link #add} or {@link #end}. */
    public ByteBuffer bytes() {
      return out.written();
    }

    /**
     * Adds an entry. A completed part has to be taken first.
     *
     * @return whether this completed a part, to be taken with {@link #bytes}
     */
    public boolean add(Mutation entry) {
      if (chunkEntries == 0) {
        out.clear(2 * CHUNK_BYTES);
        out.i32(0).i32(0).i32(0);
      }
      out.mutation(entry);
      chunkEntries++;
      entries++;
      if (out.size() - CHUNK_HEADER_BYTES < CHUNK_BYTES) {
        return false;
      }
      endChunk();
      return true;
    }

    private void endChunk() {
      out.setI32(0, out.size() - CHUNK_HEADER_BYTES);
      out.setI32(4, chunkEntries);
      out.setI32(8, chunkChecksum(out.written()));
      crc.update(out.written());
      chunkEntries = 0;
    }

    /**
     * Ends the snapshot after the last entry, and returns the last part.
     *
     * @param through position of the log after the last record that an entry may come from
     */
    public ByteBuffer end(long through) {
      if (chunkEntries > 0) {
        endChunk();
      } else {
        out.clear(2 * CHUNK_BYTES);
      }
      int trailer = out.size();
      out.i32(0).i64(entries).i64(through);
      crc.update(out.written().position(trailer));
      return out.i32((int) crc.getValue()).written();
    }

    /** The number of entries added. */
    public long entries() {
      return entries;
    }
  }

  private static long positionField(Head head) {
    return switch (head.unsecuredStart()) {
      case ALLOW -> head.position();
      case WARN -> POSITION_TO_WARN;
      case REFUSE -> POSITION_TO_REFUSE;
    };
  }

  /** The mark in the field of the log position. */
  static UnsecuredStart markOf(long positionField) {
    if (positionField >= 0) {
      return UnsecuredStart.ALLOW;
    }
    return positionField == POSITION_TO_WARN ? UnsecuredStart.WARN : UnsecuredStart.REFUSE;
  }

  static int chunkChecksum(ByteBuffer chunk) {
    CRC32C crc = new CRC32C();
    crc.update(chunk.duplicate().position(0).limit(8));
    crc.update(chunk.duplicate().position(CHUNK_HEADER_BYTES));
    return (int) crc.getValue();
  }
}
