package io.quorate.log.storage;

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
public final class FileSystemStorage implements Storage {

  private static final String LOCK_FILE = "lock";

  /** Some file systems have this in their root directory. */
  private static final String LOST_AND_FOUND = "lost+found";

  /** A file system with less free space than this cannot hold another file. */
  private static final long MIN_FREE_BYTES = 4096;

  private final Path directory;
  private @Nullable FileLock lock;

  private FileSystemStorage(Path directory) {
    this.directory = directory;
  }

  /** Opens the directory, and creates it and its parents if necessary. */
  public static FileSystemStorage createDirectory(Path directory) throws IOException {
    createDurably(directory.toAbsolutePath());
    return new FileSystemStorage(directory);
  }

  /**
   * Creates missing directories from the top down, and fsyncs each parent before creating the next
   * level.
   */
  private static void createDurably(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent == null) {
      return;
    }
    boolean exists = Files.isDirectory(directory);
    if (!exists) {
      createDurably(parent);
      Files.createDirectories(directory);
    }
    // The process that created the directory may have exited before it fsynced the parent.
    if (!exists || Files.isReadable(parent)) {
      DirectoryFsync.fsync(parent);
    }
  }

  /** Opens an existing directory. */
  public static FileSystemStorage of(Path directory) {
    return new FileSystemStorage(directory);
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
    } catch (UncheckedIOException error) {
      throw error.getCause();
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
  public long modifiedMillis(String file) throws IOException {
    return Files.getLastModifiedTime(path(file)).toMillis();
  }

  private StorageFile open(String file, StandardOpenOption... options) throws IOException {
    try {
      return new Opened(FileChannel.open(path(file), options), directory);
    } catch (NoSuchFileException | java.nio.file.AccessDeniedException known) {
      throw known;
    } catch (IOException error) {
      throw translate(error, directory, MIN_FREE_BYTES);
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
    } catch (IOException error) {
      throw translate(error, directory, 0);
    }
  }

  @Override
  public void delete(String file) throws IOException {
    try {
      Files.deleteIfExists(path(file));
    } catch (IOException error) {
      throw translate(error, directory, 0);
    }
  }

  @Override
  public void fsyncDirectory() throws IOException {
    try {
      DirectoryFsync.fsync(directory);
    } catch (IOException error) {
      throw translate(error, directory, 0);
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
   * Converts the failure to a {@link NoSpaceException} if its message indicates a full disk, or if
   * fewer than {@code wantedBytes} are free.
   */
  private static IOException translate(IOException error, Path directory, long wantedBytes) {
    String text = String.valueOf(error.getMessage());
    return NoSpaceDetector.matches(text) || lacksSpace(directory, wantedBytes)
        ? new NoSpaceException(text, error)
        : error;
  }

  private static long usableBytes(Path directory) throws IOException {
    return Files.getFileStore(directory).getUsableSpace();
  }

  private static boolean lacksSpace(Path directory, long wantedBytes) {
    try {
      return usableBytes(directory) < wantedBytes;
    } catch (IOException unknown) {
      return false;
    }
  }

  private record Opened(FileChannel channel, Path directory) implements StorageFile {

    @Override
    public int read(ByteBuffer into, long offset) throws IOException {
      int before = into.position();
      while (into.hasRemaining()) {
        if (channel.read(into, offset + into.position() - before) < 0) {
          break;
        }
      }
      return into.position() - before;
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      long writeOffset = offset;
      try {
        while (bytes.hasRemaining()) {
          writeOffset += channel.write(bytes, writeOffset);
        }
      } catch (IOException error) {
        throw translate(error, directory, bytes.remaining());
      }
    }

    @Override
    public void fsync() throws IOException {
      try {
        channel.force(false);
      } catch (IOException error) {
        throw translate(error, directory, 0);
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
