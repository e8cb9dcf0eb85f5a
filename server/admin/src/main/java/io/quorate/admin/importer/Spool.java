package io.quorate.admin.importer;

import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Holds entries, and returns the last one of each key in byte order. An import thus reads its input
 * only once: it may be a pipe, and cannot change between the check and the writes.
 *
 * <p>This is an external merge sort. Each megabyte of entries is sorted and appended to one
 * temporary file, whose failures are thrown as {@link UncheckedIOException}. It begins a new run
 * unless it continues the last one, so sorted input needs no merge. A run is a sequence of:
 *
 * <pre>
 * key length (2 bytes), key, value length (4), lease length (2), expiry (8), grace (8), line (4),
 * flags (1: deleted, 2: has a lost revision), value, lease, lost revision (16, if there is one)
 * </pre>
 */
public final class Spool implements AutoCloseable {
  private static final int RUN_BYTES = 1 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 128;
  private static final int MIN_BUFFER_BYTES = 2 << 10;
  private static final int MAX_BUFFER_BYTES = 64 << 10;
  private static final int FIXED_FIELDS_BYTES = 27;
  private static final int DELETED = 1;
  private static final int HAS_REVISION = 2;

  /** Receives the entries, and may fail with an {@code E}. */
  public interface Visitor<E extends Exception> {
    void visit(DumpEntry entry) throws E;
  }

  private record Run(long offset, long entries) {}

  private final Path directory;
  private final List<Run> runs = new ArrayList<>();

  /** Of equal keys, the latest entry comes last. */
  private final List<DumpEntry> buffered = new ArrayList<>();

  /** The last key of the last run. */
  private byte[] lastKey = {};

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
    buffered.add(entry);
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

  /** The last buffered entry of each key, in byte order. */
  private List<DumpEntry> sortBuffered() {
    buffered.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    List<DumpEntry> latest = new ArrayList<>(buffered.size());
    for (int i = 0; i < buffered.size(); i++) {
      DumpEntry entry = buffered.get(i);
      if (i + 1 == buffered.size() || !Arrays.equals(entry.key(), buffered.get(i + 1).key())) {
        latest.add(entry);
      }
    }
    return latest;
  }

  private void spill() {
    List<DumpEntry> sorted = sortBuffered();
    try {
      if (file == null) {
        file = createFile(directory);
      }
      boolean continues =
          !runs.isEmpty() && Arrays.compareUnsigned(lastKey, sorted.get(0).key()) < 0;
      Run run = continues ? runs.remove(runs.size() - 1) : new Run(file.position(), 0);
      runs.add(new Run(run.offset(), run.entries() + sorted.size()));
      var out = new BufferedOutputStream(Channels.newOutputStream(file), MAX_BUFFER_BYTES);
      for (DumpEntry entry : sorted) {
        write(out, entry);
      }
      out.flush();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    lastKey = sorted.get(sorted.size() - 1).key();
    buffered.clear();
    bufferedBytes = 0;
  }

  private static void write(OutputStream out, DumpEntry entry) throws IOException {
    byte[] lease = entry.lease().getBytes(StandardCharsets.UTF_8);
    Revision lost = entry.lostRevision();
    out.write(
        ByteBuffer.allocate(Short.BYTES + entry.key().length + FIXED_FIELDS_BYTES)
            .putShort((short) entry.key().length)
            .put(entry.key())
            .putInt(entry.value().length)
            .putShort((short) lease.length)
            .putLong(entry.expiresAtMillis())
            .putLong(entry.graceMillis())
            .putInt(entry.line())
            .put((byte) ((entry.deleted() ? DELETED : 0) | (lost == null ? 0 : HAS_REVISION)))
            .array());
    out.write(entry.value());
    out.write(lease);
    if (lost != null) {
      out.write(
          ByteBuffer.allocate(2 * Long.BYTES)
              .putLong(lost.epoch())
              .putLong(lost.version())
              .array());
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
      return sortBuffered().iterator();
    }
    if (!buffered.isEmpty()) {
      spill();
    }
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
      int bufferBytes = Math.max(MIN_BUFFER_BYTES, MAX_BUFFER_BYTES / runs.size());
      runs.forEach(run -> advance(new RunReader(file, run, bufferBytes)));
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
    private long keysRead;

    RunReader(FileChannel file, Run run, int bufferBytes) {
      this.run = run;
      this.in =
          new DataInputStream(
              new BufferedInputStream(new PositionedStream(file, run.offset()), bufferBytes));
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
        ByteBuffer fields = ByteBuffer.wrap(readBytes(FIXED_FIELDS_BYTES));
        byte[] value = readBytes(fields.getInt());
        String lease = new String(readBytes(fields.getShort()), StandardCharsets.UTF_8);
        long expiresAtMillis = fields.getLong();
        long graceMillis = fields.getLong();
        int line = fields.getInt();
        byte flags = fields.get();
        Revision lost =
            (flags & HAS_REVISION) == 0 ? null : new Revision(in.readLong(), in.readLong());
        return new DumpEntry(
            key, value, expiresAtMillis, graceMillis, lease, (flags & DELETED) != 0, lost, line);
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
