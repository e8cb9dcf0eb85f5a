package io.quorate.admin.backup.folder;

import io.quorate.command.SavedFile;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Creates one file of writes, and appends blocks to it. One thread at a time. */
public final class BlockWriter implements Closeable {

  /** A block is full at this size, but holds at least one write of any size. */
  private static final int BLOCK_BYTES = 1 << 20;

  private final Path path;
  private final FileHeader header;
  private final FileChannel out;
  private final FileIdentity identity;
  private final GrowableBuffer pending = new GrowableBuffer(16 << 10);

  /** All bytes before this offset are fsynced. */
  private long bytes;

  private BlockWriter(FileIdentity identity, FileChannel out, FileHeader header, long bytes) {
    this.path = identity.path();
    this.identity = identity;
    this.out = out;
    this.header = header;
    this.bytes = bytes;
  }

  /**
   * The file gets its name only once its header is fsynced. It is opened and identified before
   * that, because another program may replace it as soon as it has the name.
   */
  public static BlockWriter create(Path folder, FileHeader header) throws IOException {
    Path unfinished = folder.resolve(FileNames.UNFINISHED_WRITES);
    ByteBuffer encoded = header.encode();
    Files.deleteIfExists(unfinished);
    Path path = folder.resolve(FileNames.writes(header.number()));
    FileChannel out =
        OwnerOnly.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try {
      var identity = new FileIdentity(path, FileIdentity.of(unfinished).key());
      write(out, encoded, 0);
      SavedFile.fsync(out, unfinished, /* metadata= */ true);
      SavedFile.rename(unfinished, path);
      return new BlockWriter(identity, out, header, encoded.limit());
    } catch (IOException failed) {
      out.close();
      throw failed;
    }
  }

  /** Removes the torn block that a crash may have left, and fsyncs the others. */
  public static void finish(WritesFile file) throws IOException {
    try (FileChannel out = FileChannel.open(file.path(), StandardOpenOption.WRITE)) {
      SavedFile.fsync(out.truncate(file.end()), file.path(), /* metadata= */ true);
    }
  }

  public FileHeader header() {
    return header;
  }

  /** The size of the file. */
  public long bytes() {
    return bytes;
  }

  /** Adds the mutations of one write to the next block, and returns whether that is full. */
  public boolean add(List<Mutation> write) {
    for (Mutation mutation : write) {
      pending.mutation(mutation);
    }
    return pending.size() >= BLOCK_BYTES;
  }

  /** Writes and fsyncs a block. After a failure, this writer must be closed. */
  public void flush(Revision position, Mark mark) throws IOException {
    checkInPlace();
    ByteBuffer writes = pending.written();
    var block =
        new Block(bytes, writes.limit(), position, mark, Checksum.of(writes, 0, writes.limit()));
    try {
      write(out, block.encode(header), bytes);
      write(out, writes, bytes + Block.HEADER_BYTES);
      SavedFile.fsync(out, path, /* metadata= */ false);
    } catch (IOException failed) {
      // After a failed fsync, the page cache can show a block that the disk never gets.
      out.truncate(bytes);
      throw failed;
    }
    bytes = block.end();
    pending.clear(2 * BLOCK_BYTES);
  }

  /** Fails unless readers of the folder find this file, with all that was written to it. */
  public void checkInPlace() throws IOException {
    if (!identity.equals(FileIdentity.of(path)) || out.size() != bytes) {
      throw new FileSystemException(
          path.toString(), null, "another program has changed or replaced it");
    }
  }

  private static void write(FileChannel out, ByteBuffer buffer, long offset) throws IOException {
    while (buffer.hasRemaining()) {
      out.write(buffer, offset + buffer.position());
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
