package io.quorate.log.segment;

import io.quorate.log.record.RecordFormat;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes a replacement for a full segment that has fewer records. Padding takes the place of the
 * others, so that the next segment keeps its position. The padding's zeros are never written: they
 * are holes in the file, and take no disk space. One thread.
 */
public final class SparseSegmentWriter {

  private final StorageFile file;
  private final long number;
  private final GroupFormat groups;

  /** The group that is being filled, including the space for its header. */
  private ByteBuffer group = newGroup(GroupFormat.TARGET_BYTES);

  private long offset = SegmentFormat.HEADER_BYTES;

  /** The position of the first record of {@link #group}. */
  private long position;

  /** Writes the header of a segment that begins at this position. */
  public SparseSegmentWriter(StorageFile file, long number, long first, long incarnation)
      throws IOException {
    this.file = file;
    this.number = number;
    this.groups = new GroupFormat(incarnation);
    this.position = first;
    file.write(SegmentFormat.header(number, first, incarnation), 0);
  }

  private static ByteBuffer newGroup(int recordBytes) {
    return ByteBuffer.allocate(GroupFormat.HEADER_BYTES + recordBytes)
        .position(GroupFormat.HEADER_BYTES);
  }

  /** Adds the record at this index of the buffer. */
  public void add(ByteBuffer records, int index) throws IOException {
    int bytes = RecordFormat.sizeBytes(records, index);
    if (bytes > group.remaining()) {
      flush();
      group = newGroup(Math.max(bytes, GroupFormat.TARGET_BYTES));
    }
    group.put(records.slice(index, bytes));
  }

  /** Pads the segment up to this position, which at least one omitted record must precede. */
  public void finish(long end) throws IOException {
    flush();
    while (position < end) {
      boolean last = end - position < GroupFormat.TARGET_BYTES + RecordFormat.MIN_PADDING_BYTES;
      int bytes = last ? (int) (end - position) : GroupFormat.TARGET_BYTES;
      ByteBuffer padding = newGroup(bytes).clear();
      RecordFormat.writePadding(padding, GroupFormat.HEADER_BYTES, bytes);
      write(padding, GroupFormat.HEADER_BYTES + RecordFormat.MIN_PADDING_BYTES);
    }
    file.write(ByteBuffer.allocate(1), offset); // a file cannot end with a hole
    file.fsync();
  }

  private void flush() throws IOException {
    if (group.position() > GroupFormat.HEADER_BYTES) {
      write(group.flip(), group.limit());
    }
  }

  /** Seals a group, and writes only its first bytes. The rest must be zeros. */
  private void write(ByteBuffer complete, int firstBytes) throws IOException {
    groups.seal(complete, number, offset, position, position);
    file.write(complete.slice(0, firstBytes), offset);
    offset += complete.limit();
    position += complete.limit() - GroupFormat.HEADER_BYTES;
  }
}
