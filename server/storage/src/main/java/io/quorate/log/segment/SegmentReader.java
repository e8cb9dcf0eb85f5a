package io.quorate.log.segment;

import io.quorate.core.data.Journal;
import io.quorate.log.record.RecordFormat;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FileWindow;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** Reads the groups of one segment, up to the first invalid one. One thread. */
public final class SegmentReader {

  /**
   * The bytes after the last valid group of a segment.
   *
   * @param laterGroup offset of the first valid group among them; -1 if there is none
   * @param laterFsynced the highest fsynced position recorded in such groups
   * @param end the offset after the last byte that is not zero; the start of the tail if all are
   *     zero
   */
  public record Tail(long laterGroup, long laterFsynced, long end) {}

  /** Receives records without decoding them. */
  public interface RecordVisitor {

    /** The record at this position of the log is at this index of a buffer that will be reused. */
    void visit(ByteBuffer records, int index, long position) throws IOException;
  }

  private record GroupStart(long position, long offset) {}

  private final long number;
  private final FileWindow window;
  private final GroupFormat groups;

  /** Groups that may never have been fsynced, oldest first. */
  private final Deque<GroupStart> unsynced = new ArrayDeque<>();

  private long offset;
  private long position;
  private long records;

  /** Begins at the group with this offset in the file. */
  public SegmentReader(
      long number, StorageFile file, GroupFormat groups, long position, long offset)
      throws IOException {
    this.number = number;
    this.window = new FileWindow(file);
    this.groups = groups;
    this.position = position;
    this.offset = offset;
  }

  /** The offset after the last group read. */
  public long offset() {
    return offset;
  }

  /** The position after the last record read. */
  public long position() {
    return position;
  }

  /** The number of records replayed. */
  public long records() {
    return records;
  }

  public long fileBytes() {
    return window.fileBytes();
  }

  /** The offset from which the bytes read may never have been fsynced; 0 includes the header. */
  public long unsyncedFrom() {
    GroupStart oldest = unsynced.peekFirst();
    long from = oldest == null ? offset : oldest.offset();
    return from == SegmentFormat.HEADER_BYTES ? 0 : from;
  }

  /** Replays the records from the position on, up to the last valid group. */
  public void replay(long from, Journal journal) throws CorruptionException, IOException {
    int size = validGroupSize(offset);
    while (size > 0 && GroupFormat.position(window.bytes(), window.at(offset)) == position) {
      long fsynced = GroupFormat.fsynced(window.bytes(), window.at(offset));
      unsynced.addLast(new GroupStart(position, offset));
      while (!unsynced.isEmpty() && unsynced.getFirst().position() < fsynced) {
        unsynced.removeFirst();
      }
      replayGroup(size, from, journal);
      offset += size;
      size = validGroupSize(offset);
    }
  }

  private void replayGroup(int size, long from, Journal journal) throws CorruptionException {
    ByteBuffer bytes = window.bytes();
    int end = window.at(offset) + size;
    int record = window.at(offset) + GroupFormat.HEADER_BYTES;
    try {
      while (record < end) {
        int recordBytes = RecordFormat.sizeBytes(bytes, record);
        if (position >= from) {
          RecordFormat.replay(bytes, record, journal);
          records++;
        }
        record += recordBytes;
        position += recordBytes;
      }
    } catch (RuntimeException error) {
      throw new CorruptionException(
          SegmentFormat.name(number), offset, "a record that this release cannot decode: " + error);
    }
  }

  /** Visits all records up to the last valid group, in a segment that was replayed before. */
  public void visit(RecordVisitor visitor) throws IOException {
    for (int size = validGroupSize(offset); size > 0; size = validGroupSize(offset)) {
      int end = window.at(offset) + size;
      int record = window.at(offset) + GroupFormat.HEADER_BYTES;
      while (record < end) {
        visitor.visit(window.bytes(), record, position);
        int recordBytes = RecordFormat.sizeBytes(window.bytes(), record);
        record += recordBytes;
        position += recordBytes;
      }
      offset += size;
    }
  }

  /** Skips the valid groups, and returns the offset after the last of them. */
  public long skip() throws IOException {
    int size = validGroupSize(offset);
    while (size > 0) {
      offset += size;
      size = validGroupSize(offset);
    }
    return offset;
  }

  /** Size of the valid group at this offset of the file; 0 when there is none. */
  private int validGroupSize(long candidate) throws IOException {
    if (!window.covers(candidate, GroupFormat.HEADER_BYTES)) {
      return 0;
    }
    long size = GroupFormat.sizeBytes(window.bytes(), window.at(candidate));
    if (size <= GroupFormat.HEADER_BYTES || !window.covers(candidate, size)) {
      return 0;
    }
    boolean valid =
        groups.isValid(window.bytes(), window.at(candidate), (int) size, number, candidate);
    return valid ? (int) size : 0;
  }

  /** Scans every byte after the last valid group. */
  public Tail scanTail() throws IOException {
    long laterGroup = -1;
    long laterFsynced = -1;
    long end = offset;
    long candidate = offset;
    while (window.covers(candidate, Byte.BYTES)) {
      if (window.covers(candidate, Long.BYTES)
          && window.bytes().getLong(window.at(candidate)) == 0) {
        candidate += Long.BYTES;
        continue;
      }
      if (window.bytes().get(window.at(candidate)) != 0) {
        end = candidate + 1;
        if (validGroupSize(candidate) > 0) {
          if (laterGroup < 0) {
            laterGroup = candidate;
          }
          laterFsynced =
              Math.max(laterFsynced, GroupFormat.fsynced(window.bytes(), window.at(candidate)));
        }
      }
      candidate++;
    }
    return new Tail(laterGroup, laterFsynced, end);
  }
}
