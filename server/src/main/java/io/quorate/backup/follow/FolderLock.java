package io.quorate.backup.follow;

import io.quorate.backup.folder.FileNames;
import io.quorate.command.CommandException;
import io.quorate.log.storage.OwnerOnly;
import io.quorate.log.storage.SavedFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps other commands from writing a folder. The system releases it when the process ends. */
final class FolderLock implements Closeable {

  private final Path folder;
  private final FileChannel channel;

  private FolderLock(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /** Creates the folder if it is missing. */
  static FolderLock acquire(Path folder) throws CommandException, IOException {
    OwnerOnly.createDirectory(folder);
    SavedFile.fsyncParent(folder);
    FileChannel channel =
        OwnerOnly.open(
            folder.resolve(FileNames.LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean locked = false;
    try {
      locked = channel.tryLock() != null;
    } catch (OverlappingFileLockException sameProcess) {
      // Reported like another process's lock.
    } finally {
      if (!locked) {
        channel.close();
      }
    }
    if (!locked) {
      throw CommandException.failed(
          "another backup is writing to " + folder + "; stop it, or name another folder");
    }
    return new FolderLock(folder, channel);
  }

  Path folder() {
    return folder;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
