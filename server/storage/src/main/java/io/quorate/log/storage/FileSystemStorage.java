package io.quorate.log.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory of the machine's file system. */
public final class FileSystemStorage implements Storage {

  public static final String LOCK_FILE = "lock";

  /**
   * What file systems and desktops put into a directory, besides names that begin with a dot. In
   * lower case.
   */
  private static final Set<String> FOREIGN =
      Set.of(
          "lost+found",
          "system volume information",
          "$recycle.bin",
          "thumbs.db",
          "desktop.ini",
          "@eadir",
          "#recycle",
          "#snapshot",
          "~snapshot",
          "aquota.user",
          "aquota.group");

  /** A file system with less free space than this cannot hold another file. */
  private static final long MIN_FREE_BYTES = 4096;

  /** How much one step of {@link #deleteGradually} frees. */
  static final int SHRINK_BYTES = 4 << 20;

  private final Path directory;

  /** Whether new files go to the {@link DirectoryOwner}. */
  private final boolean forOwner;

  private final ExpectedFiles expected = new ExpectedFiles();
  private @Nullable FileLock lock;

  /** Kept, because finding it takes a file descriptor. */
  private volatile @Nullable FileStore fileStore;

  private FileSystemStorage(Path directory, boolean forOwner) {
    this.forOwner = forOwner;
    this.directory = directory;
  }

  /** Opens the directory. If necessary, creates it with a {@link GitIgnore}, and its parents. */
  public static FileSystemStorage createDirectory(Path directory) throws IOException {
    create(directory, /* forOwner= */ false);
    return of(directory);
  }

  /** As {@link #createDirectory}, for a command that root may run on behalf of a node's user. */
  public static FileSystemStorage createForOwner(Path directory) throws IOException {
    create(directory, /* forOwner= */ true);
    return forOwner(directory);
  }

  /** As {@link #createForOwner}, for an existing directory. */
  public static FileSystemStorage forOwner(Path directory) {
    return new FileSystemStorage(directory, true);
  }

  private static void create(Path directory, boolean forOwner) throws IOException {
    boolean isNew = Files.notExists(directory);
    createDurably(directory.toAbsolutePath(), true, forOwner);
    if (isNew) {
      GitIgnore.addTo(directory);
    }
  }

  /**
   * Creates missing directories from the top down, and fsyncs each parent before creating the next
   * level.
   */
  private static void createDurably(Path directory, boolean ownerOnly, boolean forOwner)
      throws IOException {
    Path parent = directory.getParent();
    if (parent == null) {
      return;
    }
    boolean exists = Files.isDirectory(directory);
    if (!exists) {
      createDurably(parent, false, forOwner);
      if (ownerOnly) {
        OwnerOnly.createDirectory(directory);
      } else {
        Files.createDirectories(directory);
      }
      if (forOwner) {
        DirectoryOwner.adopt(directory);
      }
    }
    // The process that created the directory may have exited before it fsynced the parent.
    if (!exists || Files.isReadable(parent)) {
      DirectoryFsync.fsync(parent);
    }
  }

  /** Opens an existing directory. */
  public static FileSystemStorage of(Path directory) {
    return new FileSystemStorage(directory, false);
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
          .filter(file -> !file.equals(LOCK_FILE) && !isForeign(file))
          .toList();
    } catch (UncheckedIOException error) {
      throw error.getCause();
    } catch (FileSystemException error) {
      throw translateOpen(error, 0);
    }
  }

  private static boolean isForeign(String file) {
    return file.startsWith(".") || FOREIGN.contains(file.toLowerCase(Locale.ROOT));
  }

  @Override
  public @Nullable String missingFile(Set<String> dispensable) {
    return expected.missing(dispensable);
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
    } else if (forOwner) {
      DirectoryOwner.adopt(directory.resolve(LOCK_FILE));
    }
    return lock != null;
  }

  @Override
  public StorageFile create(String file) throws IOException {
    if (forOwner) {
      OwnerOnly.open(
              path(file),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS)
          .close();
      DirectoryOwner.adopt(path(file));
    }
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
  public @Nullable StorageFile openDirect(String file) {
    try {
      Path path = path(file);
      FileChannel channel = DirectIo.tryOpen(path, fileStore());
      // The first handle already watches the file's identity.
      return channel == null ? null : new Opened(channel, this, new ExpectedFiles.Expectation());
    } catch (IOException unknownFileSystem) {
      return null;
    }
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
      Path path = path(file);
      FileChannel channel = OwnerOnly.open(path, options);
      boolean written = List.of(options).contains(StandardOpenOption.WRITE);
      return new Opened(channel, this, expected.expect(path, written));
    } catch (FileSystemException error) {
      throw translateOpen(error, MIN_FREE_BYTES);
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    try {
      Path source = path(from);
      Path target = path(to);
      expected.forget(source);
      expected.forget(target);
      Files.move(
          source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      if (!Files.isDirectory(target)) {
        expected.expect(target, false);
      }
    } catch (IOException error) {
      throw translate(error, 0);
    }
  }

  @Override
  public void createSubdirectory(String name) throws IOException {
    OwnerOnly.createDirectory(path(name));
  }

  @Override
  public void moveInto(String subdirectory, List<String> files) throws IOException {
    Path target = path(subdirectory);
    for (String file : files) {
      Path source = path(file);
      expected.forget(source);
      Files.move(source, target.resolve(source.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }
    DirectoryFsync.fsync(target);
    fsyncDirectory();
  }

  @Override
  public void deleteSubdirectory(String name, Predicate<String> files) throws IOException {
    if (!Files.isDirectory(path(name), LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    FileSystemStorage subdirectory = of(path(name));
    for (String file : subdirectory.list()) {
      if (files.test(file)) {
        subdirectory.delete(file);
      }
    }
    try {
      Files.delete(path(name));
    } catch (DirectoryNotEmptyException hasOtherFiles) {
      // The subdirectory stays for whoever put them there.
    }
  }

  @Override
  public void delete(String file) throws IOException {
    try {
      Path path = path(file);
      expected.forget(path);
      Files.deleteIfExists(path);
    } catch (IOException error) {
      throw translate(error, 0);
    }
  }

  @Override
  public void deleteGradually(String file, BooleanSupplier urgent) throws IOException {
    try (FileChannel channel = openToShrink(path(file))) {
      delete(file);
      if (channel != null && !urgent.getAsBoolean()) {
        shrinkDeleted(channel, urgent);
      }
    }
  }

  /** Null if the file is small, or may have another name under which its content must survive. */
  private static @Nullable FileChannel openToShrink(Path file) {
    try {
      return Files.size(file) > SHRINK_BYTES && Files.getAttribute(file, "unix:nlink").equals(1)
          ? FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)
          : null;
    } catch (IOException | UnsupportedOperationException unsuitable) {
      return null;
    }
  }

  private void shrinkDeleted(FileChannel channel, BooleanSupplier urgent) throws IOException {
    try {
      // Otherwise a crash could bring back the name with a part of the content.
      fsyncDirectory();
      while (!urgent.getAsBoolean() && tryShrink(channel)) {
        // A journal would otherwise gather many steps into one commit.
        channel.force(false);
      }
    } catch (IOException error) {
      // On a full disk, closing the file frees the rest. Any other failed fsync is fatal.
      if (!(error instanceof NoSpaceException || translate(error, 0) instanceof NoSpaceException)) {
        throw error;
      }
    }
  }

  /** Frees one step's space. Returns false if the rest is left to the closing of the file. */
  private static boolean tryShrink(FileChannel channel) {
    try {
      long size = channel.size() - SHRINK_BYTES;
      if (size <= 0) {
        return false;
      }
      channel.truncate(size);
      return true;
    } catch (IOException unsupported) {
      // Not every file system can change a deleted file.
      return false;
    }
  }

  @Override
  public void fsyncDirectory() throws IOException {
    try {
      DirectoryFsync.fsync(directory);
    } catch (FileSystemException error) {
      throw translateOpen(error, 0);
    } catch (IOException error) {
      throw translate(error, 0);
    }
  }

  @Override
  public long usableBytes() {
    try {
      return usableBytes(fileStore());
    } catch (IOException unknownFileSystem) {
      return Long.MAX_VALUE;
    }
  }

  /** A ramfs, an unlimited tmpfs and some FUSE file systems report 0 for all sizes, or an error. */
  static long usableBytes(FileStore store) {
    try {
      long usable = store.getUsableSpace();
      return usable <= 0 && store.getTotalSpace() <= 0 ? Long.MAX_VALUE : usable;
    } catch (IOException unreported) {
      return Long.MAX_VALUE;
    }
  }

  private FileStore fileStore() throws IOException {
    FileStore store = fileStore;
    if (store == null) {
      store = Files.getFileStore(directory);
      fileStore = store;
    }
    return store;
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
  private IOException translate(IOException error, long wantedBytes) {
    String text = String.valueOf(error.getMessage());
    return NoSpaceDetector.matches(text) || usableBytes() < wantedBytes
        ? new NoSpaceException(text, error)
        : error;
  }

  /**
   * Translates a failure to open a file. A lack of file descriptors passes like a lack of space,
   * and says nothing about the disk.
   */
  private IOException translateOpen(FileSystemException error, long wantedBytes) {
    if (error instanceof NoSuchFileException || error instanceof AccessDeniedException) {
      return error;
    }
    return NoSpaceDetector.lacksDescriptors(error)
        ? new NoSpaceException(String.valueOf(error.getMessage()), error)
        : translate(error, wantedBytes);
  }

  private record Opened(
      FileChannel channel, FileSystemStorage storage, ExpectedFiles.Expectation expectation)
      implements StorageFile {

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
        throw storage.translate(error, bytes.remaining());
      }
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
      try {
        channel.truncate(sizeBytes);
      } catch (IOException error) {
        throw storage.translate(error, 0);
      }
    }

    @Override
    public void fsync() throws IOException {
      try {
        channel.force(false);
      } catch (IOException error) {
        throw storage.translate(error, 0);
      }
    }

    @Override
    public long sizeBytes() throws IOException {
      return channel.size();
    }

    @Override
    public void close() throws IOException {
      expectation.closed();
      channel.close();
    }
  }
}
