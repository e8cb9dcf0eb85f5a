package io.quorate.admin.importer;

import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Holds entries, and returns the last one of each key in byte order. An import thus reads its input
 * only once: it may be a pipe, and cannot change between the check and the writes.
 *
 * <p>This is an external merge sort. Each megabyte of entries becomes a sorted run in one temporary
 * file, whose failures are thrown as {@link UncheckedIOException}. A run is a sequence of:
 *
 * <pre>
 * key length (2 bytes), key, value length (4), value, expiry (8), grace (8), lease (writeUTF),
 * deleted (1), lost revision (1, and 16 if there is one), line (4)
 * </pre>
 */
public final class Spool implements AutoCloseable {
  private static final int RUN_BYTES = 1 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 128;
  private static final int READ_BUFFER_BYTES = 2 << 10;

  /** Receives the entries, and may fail with an {@code E}. */
  public interface Visitor<E extends Exception> {
    void visit(DumpEntry entry) throws E;
  }

  private record Run(long offset, int entries) {}

  private final Path directory;
  private final List<Run> runs = new ArrayList<>();
  private final Map<byte[], DumpEntry> buffered = new TreeMap<>(Arrays::compareUnsigned);
  private long bufferedBytes;
  private long added;

  /** Null while all entries are in memory. */
  private @Nullable FileChannel file;

  public Spool(Path directory) {
    this.directory = directory;
  }

  /** What to report for an {@link UncheckedIOException} of a spool in this directory. */
  public static CommandException failure(String contents, Path directory) {
    return CommandException.failed(
        "cannot keep a temporary copy of "
            + contents
            + " in "
            + directory
            + "; set TMPDIR to a writable directory with enough space");
  }

  /** Where temporary files go. */
  Path directory() {
    return directory;
  }

  /** On Unix this unlinks the file at once, so not even a killed process leaves data behind. */
  static FileChannel createFile(Path directory) throws IOException {
    return FileChannel.open(
        Files.createTempFile(directory, "quorate-import", null),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  public void add(DumpEntry entry) {
    if (bufferedBytes >= RUN_BYTES) {
      spill();
    }
    buffered.put(entry.key(), entry);
    bufferedBytes +=
        ENTRY_OVERHEAD_BYTES
            + entry.key().length
            + entry.value().length
            + 2L * entry.lease().length();
    added++;
  }

  /** The number of entries, including those that a later one has replaced. */
  long added() {
    return added;
  }

  private void spill() {
    try {
      if (file == null) {
        file = createFile(directory);
      }
      runs.add(new Run(file.position(), buffered.size()));
      var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
      for (DumpEntry entry : buffered.values()) {
        out.writeShort(entry.key().length);
        out.write(entry.key());
        out.writeInt(entry.value().length);
        out.write(entry.value());
        out.writeLong(entry.expiresAtMillis());
        out.writeLong(entry.graceMillis());
        out.writeUTF(entry.lease());
        out.writeBoolean(entry.deleted());
        writeRevision(out, entry.lostRevision());
        out.writeInt(entry.line());
      }
      out.flush();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    buffered.clear();
    bufferedBytes = 0;
  }

  private static void writeRevision(DataOutputStream out, @Nullable Revision revision)
      throws IOException {
    out.writeBoolean(revision != null);
    if (revision != null) {
      out.writeLong(revision.epoch());
      out.writeLong(revision.version());
    }
  }

  public <E extends Exception> void forEach(Visitor<E> visitor) throws E {
    for (Iterator<DumpEntry> entries = iterator(); entries.hasNext(); ) {
      visitor.visit(entries.next());
    }
  }

  /** Valid until the next {@link #add}. */
  public Stream<DumpEntry> stream() {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED),
        /* parallel= */ false);
  }

  private Iterator<DumpEntry> iterator() {
    if (file == null) {
      return buffered.values().iterator();
    }
    spill();
    return new RunMerge(file, runs);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }

  private static final class RunMerge implements Iterator<DumpEntry> {
    /** The runs that have more entries. Of equal keys, that of the latest run comes first. */
    private final Queue<RunReader> readers =
        new PriorityQueue<>(
            Comparator.<RunReader, byte[]>comparing(reader -> reader.key, Arrays::compareUnsigned)
                .thenComparingLong(reader -> -reader.run.offset()));

    RunMerge(FileChannel file, List<Run> runs) {
      runs.forEach(run -> advance(new RunReader(file, run)));
    }

    @Override
    public boolean hasNext() {
      return !readers.isEmpty();
    }

    @Override
    public DumpEntry next() {
      DumpEntry latest = take();
      while (hasNext() && Arrays.equals(readers.element().key, latest.key())) {
        take();
      }
      return latest;
    }

    private DumpEntry take() {
      RunReader reader = readers.remove();
      DumpEntry entry = reader.readEntry();
      advance(reader);
      return entry;
    }

    private void advance(RunReader reader) {
      if (reader.nextKey()) {
        readers.add(reader);
      }
    }
  }

  /** Holds only the next key of a run, so that a merge has one value in memory at a time. */
  private static final class RunReader {
    final Run run;
    byte[] key = {};
    private final DataInputStream in;
    private int keysRead;

    RunReader(FileChannel file, Run run) {
      this.run = run;
      this.in =
          new DataInputStream(
              new BufferedInputStream(new PositionedStream(file, run.offset()), READ_BUFFER_BYTES));
    }

    boolean nextKey() {
      if (keysRead == run.entries()) {
        return false;
      }
      keysRead++;
      try {
        key = readBytes(in.readUnsignedShort());
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      return true;
    }

    DumpEntry readEntry() {
      try {
        return new DumpEntry(
            key,
            readBytes(in.readInt()),
            in.readLong(),
            in.readLong(),
            in.readUTF(),
            in.readBoolean(),
            in.readBoolean() ? new Revision(in.readLong(), in.readLong()) : null,
            in.readInt());
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    private byte[] readBytes(int length) throws IOException {
      byte[] bytes = new byte[length];
      in.readFully(bytes);
      return bytes;
    }
  }

  /** Reads a shared file from a position of its own. */
  private static final class PositionedStream extends InputStream {
    private final FileChannel file;
    private long position;

    PositionedStream(FileChannel file, long position) {
      this.file = file;
      this.position = position;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = file.read(ByteBuffer.wrap(bytes, offset, length), position);
      position += Math.max(0, count);
      return count;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
  }
}
