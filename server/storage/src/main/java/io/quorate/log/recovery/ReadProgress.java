package io.quorate.log.recovery;

import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks how much of a data directory has been read. Updated by the reading thread; readable from
 * any thread.
 */
public final class ReadProgress {

  private final AtomicLong read = new AtomicLong();

  /** The total to read; 0 until it is known. */
  private volatile long total;

  /** How much of {@link #totalBytes} has been read. */
  public long readBytes() {
    return Math.min(read.get(), total);
  }

  /**
   * The approximate number of bytes to read; 0 until it is known. Snapshots count twice, because
   * they are verified before they are replayed.
   */
  public long totalBytes() {
    return total;
  }

  /** Wraps the files so that reads are counted here. */
  public StoredFiles counting(StoredFiles files) throws IOException {
    long bytes = 0;
    for (String file : files.list()) {
      if (SegmentFormat.isName(file) || Snapshots.isName(file)) {
        try (StorageFile opened = files.openToRead(file)) {
          bytes += opened.sizeBytes() * (Snapshots.isName(file) ? 2 : 1);
        }
      }
    }
    total = bytes;
    return new Counting(files, read);
  }

  private record Counting(StoredFiles files, AtomicLong read) implements StoredFiles {

    @Override
    public String name() {
      return files.name();
    }

    @Override
    public List<String> list() throws IOException {
      return files.list();
    }

    @Override
    public StorageFile openToRead(String file) throws IOException {
      return new CountingFile(files.openToRead(file), read);
    }

    @Override
    public long modifiedMillis(String file) throws IOException {
      return files.modifiedMillis(file);
    }
  }

  /** Counts bytes once, even if they are read again while the file is open. */
  private static final class CountingFile implements StorageFile {
    private final StorageFile file;
    private final AtomicLong read;
    private long counted;

    CountingFile(StorageFile file, AtomicLong read) {
      this.file = file;
      this.read = read;
    }

    @Override
    public int read(ByteBuffer into, long offset) throws IOException {
      int bytes = file.read(into, offset);
      long more = Math.max(0, offset + bytes - counted);
      counted += more;
      read.addAndGet(more);
      return bytes;
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      file.write(bytes, offset);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
      file.truncate(sizeBytes);
    }

    @Override
    public void fsync() throws IOException {
      file.fsync();
    }

    @Override
    public long sizeBytes() throws IOException {
      return file.sizeBytes();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
