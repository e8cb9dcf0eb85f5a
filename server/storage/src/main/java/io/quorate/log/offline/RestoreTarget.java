package io.quorate.log.offline;

import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.Quarantine;
import io.quorate.log.directory.SecuredFile;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.GitIgnore;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory that a restore fills. It is locked, and has the marker {@link
 * DataDirectory#UNFINISHED_RESTORE}, without which a node would begin an empty store in it. Claim
 * the directory before the backup is read, because reading can take minutes.
 */
public final class RestoreTarget implements AutoCloseable {

  private final Storage storage;

  /** Whether an earlier restore has left its marker. */
  private final boolean wasInterrupted;

  /** The files and directories that did not exist before, innermost first. */
  private final List<Path> created;

  private RestoreTarget(Storage storage, boolean wasInterrupted, List<Path> created) {
    this.storage = storage;
    this.wasInterrupted = wasInterrupted;
    this.created = created;
  }

  /**
   * Creates, locks and marks the directory.
   *
   * @param directory missing, empty, or left by an interrupted restore
   * @throws RefusedException if the directory has other files, or is in use
   */
  public static RestoreTarget claim(Path directory) throws RefusedException, IOException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new RefusedException(directory + " is not a directory");
    }
    List<Path> missing = new ArrayList<>();
    if (Files.notExists(directory)) {
      missing.add(directory.resolve(GitIgnore.FILE));
    }
    Path path = directory.toAbsolutePath().resolve(FileSystemStorage.LOCK_FILE);
    while (path != null && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
      missing.add(path);
      path = path.getParent();
    }
    return claim(FileSystemStorage.createForOwner(directory), missing);
  }

  /** Closes the storage if it fails. */
  static RestoreTarget claim(Storage storage, List<Path> created)
      throws RefusedException, IOException {
    boolean claimed = false;
    try {
      checkEmpty(storage); // before the lock leaves a file there
      if (!storage.lock()) {
        throw new RefusedException(
            storage.name() + " is in use by another process; stop it, or name another directory");
      }
      checkEmpty(storage); // another restore may just have finished
      boolean wasInterrupted = DataDirectory.hasUnfinishedRestore(storage.list());
      storage.create(DataDirectory.UNFINISHED_RESTORE).close();
      storage.fsyncDirectory();
      claimed = true;
      return new RestoreTarget(storage, wasInterrupted, created);
    } finally {
      if (!claimed) {
        storage.close();
      }
    }
  }

  /** A file that somebody has put beside an interrupted restore must not be deleted with it. */
  private static void checkEmpty(Storage storage) throws RefusedException, IOException {
    List<String> files = new ArrayList<>(storage.list());
    if (DataDirectory.hasUnfinishedRestore(files)) {
      files.removeIf(file -> Quarantine.isNodeFile(file) || file.equals(SecuredFile.FILE));
    }
    String existing = DataDirectory.firstFinished(files);
    if (existing != null) {
      throw new RefusedException(
          storage.name()
              + " is not empty: it has "
              + (files.contains(DataDirectory.IDENTITY)
                  ? "a node's data, or a finished restore"
                  : existing)
              + "; move that away, or name another directory");
    }
  }

  /** Deletes what an earlier restore has written, and returns the storage. */
  Storage clear() throws IOException {
    for (String file : storage.list()) {
      if (!file.equals(DataDirectory.UNFINISHED_RESTORE)) {
        storage.delete(file);
      }
    }
    return storage;
  }

  /** Leaves everything as it was before the claim. Call it only if nothing has been written. */
  public void abandon() throws IOException {
    if (!wasInterrupted) {
      storage.delete(DataDirectory.UNFINISHED_RESTORE);
    }
    try {
      for (Path path : created) {
        Files.deleteIfExists(path);
      }
    } catch (DirectoryNotEmptyException shared) {
      // Another process has begun to use a parent directory.
    }
  }

  /** Unlocks the directory. The marker stays, unless the restore has finished or was abandoned. */
  @Override
  public void close() throws IOException {
    storage.close();
  }
}
