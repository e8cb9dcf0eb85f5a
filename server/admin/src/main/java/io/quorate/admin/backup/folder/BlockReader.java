package io.quorate.admin.backup.folder;

import io.quorate.log.storage.Checksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** Reads and checks the blocks of one file in order. */
final class BlockReader implements AutoCloseable {

  private static final int SEARCH_BYTES = 1 << 20;

  private final WritesFile file;
  private final FileChannel in;
  private long offset;

  BlockReader(WritesFile file) throws DamagedFileException {
    this.file = file;
    this.offset = file.start();
    try {
      this.in = FileChannel.open(file.path());
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(file.path(), failed);
    }
  }

  /** The next block, whose writes are not checked yet; null at the end of the file. */
  @Nullable Block next() throws DamagedFileException {
    if (offset == file.end()) {
      return null;
    }
    if (file.end() - offset < Block.HEADER_BYTES) {
      throw DamagedFileException.at(file.path(), offset, "it ends within a block");
    }
    Block block = Block.decode(file.header(), offset, read(offset, Block.HEADER_BYTES));
    if (block == null) {
      throw DamagedFileException.at(file.path(), offset, "a block's checksum does not match");
    }
    if (block.end() > file.end()) {
      throw DamagedFileException.at(file.path(), offset, "it ends within a block");
    }
    offset = block.end();
    return block;
  }

  /** The block's encoded mutations. */
  ByteBuffer writesOf(Block block) throws DamagedFileException {
    ByteBuffer writes = read(block.offset() + Block.HEADER_BYTES, block.writeBytes());
    if (Checksum.of(writes, 0, writes.limit()) != block.checksum()) {
      throw DamagedFileException.at(
          file.path(), block.offset(), "the checksum of a block's writes does not match");
    }
    return writes;
  }

  /** Whether any block begins after this offset. If so, a crash cannot have torn the one there. */
  boolean hasBlockAfter(long broken) throws DamagedFileException {
    for (long from = broken + 1; from + Block.HEADER_BYTES <= file.end(); from += SEARCH_BYTES) {
      int bytes = (int) Math.min(file.end() - from, SEARCH_BYTES + Block.HEADER_BYTES - 1);
      ByteBuffer window = read(from, bytes);
      for (int i = 0; i + Block.HEADER_BYTES <= bytes; i++) {
        if (Block.decode(file.header(), from + i, window.slice(i, Block.HEADER_BYTES)) != null) {
          return true;
        }
      }
    }
    return false;
  }

  private ByteBuffer read(long from, int bytes) throws DamagedFileException {
    try {
      return WritesFile.read(in, from, bytes);
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(file.path(), failed);
    }
  }

  @Override
  public void close() throws DamagedFileException {
    try {
      in.close();
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(file.path(), failed);
    }
  }
}
