package io.quorate.log.snapshot;

import io.quorate.core.data.MutationCodec;
import io.quorate.core.state.StateHead;
import io.quorate.log.record.RecordCodec;
import io.quorate.log.storage.CorruptionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads one {@link SnapshotFile} from its first byte to its last. */
final class SnapshotFileReader {

  /** Far larger than any valid part: a chunk has about 256 KiB, or a single larger entry. */
  private static final int MAX_PART_BYTES = 64 << 20;

  private final String name;
  private final ReadableByteChannel in;

  /** Checksum of all bytes read so far. */
  private final CRC32C crc = new CRC32C();

  /** The bytes read so far of the header, a chunk or the trailer. */
  private ByteBuffer part = ByteBuffer.allocate(4 << 10);

  /** Where the part begins in the file. */
  private long offset;

  private long entries;

  SnapshotFileReader(String name, ReadableByteChannel in) {
    this.name = name;
    this.in = in;
  }

  SnapshotFile.Summary readAll(SnapshotFile.Visitor visitor)
      throws CorruptionException, IOException {
    try {
      SnapshotFile.Head head = head();
      visitor.head(head);
      int chunkBytes = begin(Integer.BYTES).getInt(0);
      while (chunkBytes != 0) {
        chunk(chunkBytes, visitor);
        chunkBytes = begin(Integer.BYTES).getInt(0);
      }
      long through = trailer();
      return new SnapshotFile.Summary(head, entries, offset + part.position(), through);
    } catch (RuntimeException error) {
      throw corruption("content that this release cannot decode: " + error);
    }
  }

  SnapshotFile.Head head() throws CorruptionException, IOException {
    begin(SnapshotFile.HEADER_BYTES);
    if (part.getLong(0) != SnapshotFile.MAGIC) {
      throw corruption("not a snapshot");
    }
    if (part.getInt(8) != SnapshotFile.FORMAT) {
      throw corruption("format " + part.getInt(8) + ", this program reads " + SnapshotFile.FORMAT);
    }
    int stateBytes = part.getInt(12);
    read(stateBytes);
    verifyChecksum();
    ByteBuffer state = part.duplicate().position(SnapshotFile.HEADER_BYTES);
    StateHead head = RecordCodec.stateHead(state.limit(SnapshotFile.HEADER_BYTES + stateBytes));
    List<String> members =
        head.membership() == null && state.hasRemaining()
            ? List.of(StandardCharsets.UTF_8.decode(state).toString().split(",", -1))
            : List.of();
    long position = part.getLong(28);
    return new SnapshotFile.Head(
        part.getLong(16),
        part.getInt(24),
        Math.max(0, position),
        head,
        members,
        SnapshotFile.markOf(position));
  }

  private void chunk(int bytes, SnapshotFile.Visitor visitor)
      throws CorruptionException, IOException {
    read(SnapshotFile.CHUNK_HEADER_BYTES - Integer.BYTES);
    read(bytes);
    if (part.getInt(8) != SnapshotFile.chunkChecksum(part.duplicate().flip())) {
      throw corruption("the checksum does not match");
    }
    int index = SnapshotFile.CHUNK_HEADER_BYTES;
    for (int remaining = part.getInt(4); remaining > 0; remaining--) {
      visitor.entry(MutationCodec.read(part, index));
      index += MutationCodec.sizeBytes(part, index);
      entries++;
    }
    if (index != part.position()) {
      throw corruption("a chunk that is longer than its entries");
    }
  }

  private long trailer() throws CorruptionException, IOException {
    read(SnapshotFile.TRAILER_BYTES - 2 * Integer.BYTES);
    verifyChecksum();
    if (part.getLong(4) != entries) {
      throw corruption(entries + " entries, but the trailer records " + part.getLong(4));
    }
    if (in.read(ByteBuffer.allocate(1)) > 0) {
      throw corruption("unexpected data after the trailer");
    }
    return part.getLong(12);
  }

  /** Reads the checksum of all bytes before it, and compares it. */
  private void verifyChecksum() throws CorruptionException, IOException {
    int expected = (int) crc.getValue();
    int index = part.position();
    read(Integer.BYTES);
    if (part.getInt(index) != expected) {
      throw corruption("the checksum does not match");
    }
  }

  /** Starts a new part, and reads its first bytes. */
  private ByteBuffer begin(int bytes) throws CorruptionException, IOException {
    offset += part.position();
    part.clear();
    return read(bytes);
  }

  /** Reads that many more bytes of the part. */
  private ByteBuffer read(int bytes) throws CorruptionException, IOException {
    int from = part.position();
    if (bytes < 0 || bytes > MAX_PART_BYTES) {
      throw corruption("invalid length " + bytes);
    }
    if (part.capacity() < from + bytes) {
      // Not doubled for a large value, of which a small heap can hold only a few copies.
      int spare = Math.min(from + bytes, SnapshotFile.CHUNK_BYTES);
      part = ByteBuffer.allocate(from + bytes + spare).put(part.flip());
    }
    part.limit(from + bytes);
    while (part.hasRemaining()) {
      if (in.read(part) < 0) {
        throw new CorruptionException(
            name, offset + part.position(), "the snapshot ends too early");
      }
    }
    crc.update(part.duplicate().position(from));
    part.limit(part.capacity());
    return part;
  }

  private CorruptionException corruption(String damage) {
    return new CorruptionException(name, offset, damage);
  }
}
