package io.quorate.admin.backup.folder;

import io.quorate.command.CommandException;
import io.quorate.log.storage.Checksum;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * A file of writes whose header is intact.
 *
 * @param start the offset of the first block
 * @param end the offset after the last block to read
 */
public record WritesFile(Path path, FileHeader header, long start, long end) {

  /**
   * Reads the header. The file ends at its present size.
   *
   * @throws CommandException if a later release has written the file
   */
  static WritesFile open(Path path) throws DamagedFileException, CommandException {
    try (FileChannel in = FileChannel.open(path)) {
      ByteBuffer prefix = read(in, 0, FileHeader.PREFIX_BYTES);
      int fieldBytes = prefix.getInt(FileHeader.PREFIX_BYTES - Integer.BYTES);
      if (prefix.getLong(0) != FileHeader.MAGIC
          || Integer.compareUnsigned(fieldBytes, FileHeader.MAX_FIELD_BYTES) > 0) {
        throw DamagedFileException.at(path, 0, "not a file of writes");
      }
      int checked = FileHeader.PREFIX_BYTES + fieldBytes;
      ByteBuffer all = read(in, 0, checked + Integer.BYTES);
      if (all.getInt(checked) != Checksum.of(all, 0, checked)) {
        throw DamagedFileException.at(path, 0, "the header's checksum does not match");
      }
      int format = all.getInt(Long.BYTES);
      if (format != FileHeader.FORMAT) {
        throw CommandException.failed(
            path + " has format " + format + "; use the release that wrote it, or a later one");
      }
      FileHeader header = FileHeader.decode(all.slice(FileHeader.PREFIX_BYTES, fieldBytes));
      if (header.number() != FileNames.number(path)) {
        throw DamagedFileException.at(path, 0, "it is " + FileNames.writes(header.number()));
      }
      return new WritesFile(path, header, all.limit(), in.size());
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(path, failed);
    }
  }

  WritesFile endingAt(long offset) {
    return new WritesFile(path, header, start, offset);
  }

  static ByteBuffer read(FileChannel in, long offset, int bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    while (buffer.hasRemaining()) {
      if (in.read(buffer, offset + buffer.position()) < 0) {
        throw new EOFException("it ends too early");
      }
    }
    return buffer.flip();
  }
}
