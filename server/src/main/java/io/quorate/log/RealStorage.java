package io.quorate.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory of the machine's file system. */
public final class RealStorage implements Storage {

  private static final String LOCK_FILE = "lock";

  /** Some file systems have this in their root directory. */
  private static final String LOST_AND_FOUND = "lost+found";

  /** A file system with less room than this cannot hold another file. */
  private static final long SMALL_BYTES = 4096;

  private final Path directory;
  private @Nullable FileLock lock;

  private RealStorage(Path directory) {
    this.directory = directory;
  }

  /** Opens the directory, and creates it and its parents if necessary. */
  public static RealStorage make(Path directory) throws IOException {
    makeForced(directory.toAbsolutePath());
    return new RealStorage(directory);
  }

  /**
   * Creates missing directories from the top down, and forces each name before creating the next.
   */
  private static void makeForced(Path directory) throws IOException {
    Path above = directory.getParent();
    if (above == null) {
      return;
    }
    boolean there = Files.isDirectory(directory);
    if (!there) {
      makeForced(above);
      Files.createDirectories(directory);
    }
    // The process that created it may have ended before forcing its name.
    if (!there || Files.isReadable(above)) {
      DirectoryFsync.of(above);
    }
  }

  /** Opens an existing directory. */
  public static RealStorage of(Path directory) {
    return new RealStorage(directory);
  }

  @Override
  public String name() {
    return directory.toString();
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(UnicodeName::of)
          .filter(file -> !file.equals(LOCK_FILE) && !file.equals(LOST_AND_FOUND))
          .toList();
    } catch (UncheckedIOException wrong) {
      throw wrong.getCause();
    }
  }

  /** The path of a file. A name that is not ASCII has to be that of an existing file. */
  private Path path(String file) throws IOException {
    if (UnicodeName.isAscii(file)) {
      return directory.resolve(file);
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(each -> UnicodeName.of(each).equals(file))
          .findFirst()
          .orElseThrow(() -> new NoSuchFileException(file));
    }
  }

  @Override
  public boolean lock() throws IOException {
    FileChannel file =
        FileChannel.open(
            directory.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      lock = file.tryLock();
    } catch (OverlappingFileLockException heldByThisProcess) {
      lock = null;
    }
    if (lock == null) {
      file.close();
    }
    return lock != null;
  }

  @Override
  public StorageFile create(String file) throws IOException {
    return open(
        file,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  @Override
  public StorageFile open(String file) throws IOException {
    return open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  @Override
  public StorageFile openToRead(String file) throws IOException {
    return open(file, StandardOpenOption.READ);
  }

  @Override
  public long changedMillis(String file) throws IOException {
    return Files.getLastModifiedTime(path(file)).toMillis();
  }

  private StorageFile open(String file, StandardOpenOption... how) throws IOException {
    try {
      return new Opened(FileChannel.open(path(file), how), directory);
    } catch (NoSuchFileException | java.nio.file.AccessDeniedException known) {
      throw known;
    } catch (IOException wrong) {
      throw named(wrong, directory, SMALL_BYTES);
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    try {
      Files.move(
          path(from),
          path(to),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException wrong) {
      throw named(wrong, directory, 0);
    }
  }

  @Override
  public void delete(String file) throws IOException {
    try {
      Files.deleteIfExists(path(file));
    } catch (IOException wrong) {
      throw named(wrong, directory, 0);
    }
  }

  @Override
  public void fsyncDirectory() throws IOException {
    try {
      DirectoryFsync.of(directory);
    } catch (IOException wrong) {
      throw named(wrong, directory, 0);
    }
  }

  @Override
  public long usableBytes() throws IOException {
    return usableBytes(directory);
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.acquiredBy().close();
      lock = null;
    }
  }

  /**
   * Turns the failure into a {@link NoSpaceException} where the system's text says so, or where the
   * file system lacks the wanted room.
   */
  private static IOException named(IOException wrong, Path directory, long wantedBytes) {
    String text = String.valueOf(wrong.getMessage());
    return NoSpaceText.isIn(text) || lacks(directory, wantedBytes)
        ? new NoSpaceException(text, wrong)
        : wrong;
  }

  private static long usableBytes(Path directory) throws IOException {
    return Files.getFileStore(directory).getUsableSpace();
  }

  private static boolean lacks(Path directory, long wantedBytes) {
    try {
      return usableBytes(directory) < wantedBytes;
    } catch (IOException unknown) {
      return false;
    }
  }

  private record Opened(FileChannel channel, Path directory) implements StorageFile {

    @Override
    public int read(ByteBuffer into, long place) throws IOException {
      int before = into.position();
      while (into.hasRemaining()) {
        if (channel.read(into, place + into.position() - before) < 0) {
          break;
        }
      }
      return into.position() - before;
    }

    @Override
    public void write(ByteBuffer bytes, long place) throws IOException {
      long at = place;
      try {
        while (bytes.hasRemaining()) {
          at += channel.write(bytes, at);
        }
      } catch (IOException wrong) {
        throw named(wrong, directory, bytes.remaining());
      }
    }

    @Override
    public void fsync() throws IOException {
      try {
        channel.force(false);
      } catch (IOException wrong) {
        throw named(wrong, directory, 0);
      }
    }

    @Override
    public long sizeBytes() throws IOException {
      return channel.size();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
