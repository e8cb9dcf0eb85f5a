package io.quorate.log.segment;

import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends groups to the active segment, with direct I/O where the storage allows it. One thread.
 *
 * <p>Direct I/O writes whole blocks. So a write repeats the bytes before the group in its first
 * block, and the zeros after it in its last one, as a writeback of the page cache would.
 *
 * <pre>
 *   blocks   |         |         |         |
 *   buffer   | tail | group        | zeros |
 * </pre>
 */
public final class GroupWriter {

  private static final long NONE = -1;

  private final Storage storage;
  private final boolean prefersDirect;
  private final int maxGroupBytes;
  private final int blockBytes;
  private final byte[] zeros;
  private final ByteBuffer buffer;

  /** The number of the segment that the next two fields describe. */
  private long openSegment = NONE;

  /** Null if the segment is written through the page cache. */
  private @Nullable StorageFile direct;

  /** The offset at which the tail in the buffer ends, if the buffer has one. */
  private long tailEnd = NONE;

  /**
   * Opens no file yet.
   *
   * @param prefersDirect whether each write is fsynced anyway, so that the page cache saves nothing
   * @param maxGroupBytes a larger group gets a buffer of its own, and goes through the page cache
   */
  public GroupWriter(Storage storage, boolean prefersDirect, int maxGroupBytes) {
    this.storage = storage;
    this.prefersDirect = prefersDirect;
    this.maxGroupBytes = maxGroupBytes;
    this.blockBytes = storage.blockBytes();
    this.zeros = new byte[blockBytes];
    // One block each for the alignment, the tail and the zeros.
    this.buffer =
        ByteBuffer.allocateDirect(maxGroupBytes + 3 * blockBytes).alignedSlice(blockBytes);
  }

  /** A buffer for the segment's next group, to fill and pass to {@link #write}. */
  public ByteBuffer newGroup(ActiveSegment segment, int groupBytes) {
    return groupBytes <= maxGroupBytes
        ? buffer.slice(tailBytes(segment.offset()), groupBytes)
        : ByteBuffer.allocate(groupBytes);
  }

  /** Writes the group at the segment's offset. It is durable once the segment's file is fsynced. */
  public void write(ActiveSegment segment, ByteBuffer group) throws IOException {
    StorageFile file = directFile(segment);
    if (file == null || group.remaining() > maxGroupBytes) {
      segment.file().write(group, segment.offset());
    } else {
      writeBlocks(file, segment, group.remaining());
    }
  }

  private @Nullable StorageFile directFile(ActiveSegment segment) throws IOException {
    if (segment.number() != openSegment) {
      close();
      openSegment = segment.number();
      // A write to an incomplete last block would extend the file.
      if (prefersDirect && segment.sizeBytes() % blockBytes == 0) {
        direct = storage.openDirect(SegmentFormat.name(openSegment));
      }
    }
    return direct;
  }

  private void writeBlocks(StorageFile file, ActiveSegment segment, int groupBytes)
      throws IOException {
    int tailBytes = tailBytes(segment.offset());
    long firstBlock = segment.offset() - tailBytes;
    if (tailEnd != segment.offset()
        && segment.file().read(buffer.slice(0, tailBytes), firstBlock) < tailBytes) {
      throw new IOException(SegmentFormat.name(openSegment) + " was truncated while in use");
    }
    int end = tailBytes + groupBytes;
    int padding = Math.floorMod(-end, blockBytes);
    buffer.put(end, zeros, 0, padding);
    file.write(buffer.slice(0, end + padding), firstBlock);

    tailEnd = segment.offset() + groupBytes;
    int nextTailBytes = tailBytes(tailEnd);
    buffer.put(0, buffer, end - nextTailBytes, nextTailBytes);
  }

  /** How many bytes precede this offset in its block. */
  private int tailBytes(long offset) {
    return (int) (offset % blockBytes);
  }

  /** Closes what this writer has opened. The next write opens it again. */
  public void close() throws IOException {
    StorageFile file = direct;
    direct = null;
    openSegment = NONE;
    tailEnd = NONE;
    if (file != null) {
      file.close();
    }
  }
}
