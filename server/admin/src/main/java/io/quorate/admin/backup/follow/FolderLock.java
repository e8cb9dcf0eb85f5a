package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.folder.FileIdentity;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.GitIgnore;
import io.quorate.log.storage.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps other commands from writing a folder. The system releases it when the process ends. */
final class FolderLock implements Closeable {

  private final Path folder;
  private final FileChannel channel;
  private final FileIdentity identity;

  private FolderLock(Path folder, FileChannel channel, FileIdentity identity) {
    this.folder = folder;
    this.identity = identity;
    this.channel = channel;
  }

  /** Creates the folder if it is missing. */
  static FolderLock acquire(Path folder) throws CommandException, IOException {
    if (!Files.isDirectory(folder)) {
      OwnerOnly.createDirectory(folder);
      GitIgnore.addTo(folder);
    }
    SavedFile.fsyncParent(folder);
    Path file = folder.resolve(FileNames.LOCK);
    FileChannel channel = OwnerOnly.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileIdentity identity = FileIdentity.of(file);
      if (!tryLock(channel, file)) {
        throw CommandException.failed(
            "another backup is writing to " + folder + "; stop it, or name another folder");
      }
      return new FolderLock(folder, channel, identity);
    } catch (CommandException | IOException failed) {
      channel.close();
      throw failed;
    }
  }

  private static boolean tryLock(FileChannel channel, Path file) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException sameProcess) {
      return false;
    } catch (IOException failed) {
      throw new IOException("cannot lock " + file + ": " + FileFailure.describe(failed), failed);
    }
  }

  /** Whether the folder's name still leads to the file that was locked. */
  boolean isHeld() throws IOException {
    return identity.isInPlace();
  }

  /** Fails unless the lock {@link #isHeld}. */
  void check() throws IOException {
    if (!isHeld()) {
      throw new FileSystemException(
          identity.path().toString(), null, "not the file that was locked");
    }
  }

  Path folder() {
    return folder;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
