package io.quorate.admin.importer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An input, such as a pipe, whose beginning is read twice. A long beginning is kept in a temporary
 * file, whose failures are thrown as {@link UncheckedIOException}.
 */
final class RewindableInput implements AutoCloseable {
  private static final int MEMORY_BYTES = 1 << 20;

  private final InputStream input;
  private final Path directory;

  /** The bytes that were read after those in {@link #file}. */
  private final ByteArrayOutputStream buffered = new ByteArrayOutputStream();

  private @Nullable FileChannel file;

  RewindableInput(InputStream input, Path directory) {
    this.input = input;
    this.directory = directory;
  }

  /** The stream for the first reading. Closing it leaves the input open. */
  InputStream preview() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        if (buffered.size() > MEMORY_BYTES) {
          spill();
        }
        int count = input.read(bytes, offset, length);
        buffered.write(bytes, offset, Math.max(count, 0));
        return count;
      }
    };
  }

  private void spill() {
    try {
      if (file == null) {
        file = Spool.createFile(directory);
      }
      buffered.writeTo(Channels.newOutputStream(file));
      buffered.reset();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The whole input, from its first byte. */
  InputStream rewind() throws IOException {
    var rest = new SequenceInputStream(new ByteArrayInputStream(buffered.toByteArray()), input);
    return file == null
        ? rest
        : new SequenceInputStream(Channels.newInputStream(file.position(0)), rest);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
