package io.quorate.log.directory;

import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Overwrites the file {@code identity} in place, because a full disk has no space for a new one. A
 * node must start on such a disk, too, and its start may raise the format or the read lease.
 *
 * <p>A crash can tear an overwrite. So the new content is first fsynced as a copy, which stands in
 * for a damaged {@code identity}, and is zeroed afterwards. The copy is in the unused rest of the
 * {@link LogSeal}'s block, which a directory has from the first start that finds free space.
 * Without that block, the {@link IdentityTail} holds the copy.
 */
final class IdentityJournal {

  private static final int COPY_OFFSET = 32;
  private static final int BYTES = DataDirectory.MAX_IDENTITY_BYTES;

  private IdentityJournal() {}

  /** The identity that an unfinished overwrite has left; null if there is none. */
  static @Nullable ByteBuffer pending(StoredFiles files) throws IOException {
    ByteBuffer inTail = IdentityTail.pending(files);
    return inTail == null ? pendingCopy(files) : inTail;
  }

  private static @Nullable ByteBuffer pendingCopy(StoredFiles files) throws IOException {
    if (!files.list().contains(LogSeal.FILE)) {
      return null;
    }
    ByteBuffer seal = files.read(LogSeal.FILE, COPY_OFFSET + BYTES);
    if (seal.limit() < COPY_OFFSET + BYTES) {
      return null;
    }
    ByteBuffer copy = seal.slice(COPY_OFFSET, BYTES);
    return DataDirectory.isIntactIdentity(copy) ? copy : null;
  }

  /**
   * Finishes an interrupted overwrite. Until then, its copy may be the only intact one, and must
   * not be overwritten with other content.
   */
  static void finish(Storage storage) throws IOException {
    IdentityTail.finish(storage);
    ByteBuffer copy = pendingCopy(storage);
    if (copy == null) {
      return;
    }
    ByteBuffer current = storage.read(DataDirectory.IDENTITY, BYTES + 1);
    // An equal file is written again too, because its last fsync may have failed.
    if (!DataDirectory.isIntactIdentity(current) || current.equals(copy)) {
      write(storage, copy);
    } else {
      writeAt(storage, LogSeal.FILE, ByteBuffer.allocate(BYTES), COPY_OFFSET);
    }
  }

  /**
   * Replaces the identity durably.
   *
   * @param identity of the largest size, so that nothing of the old one is left
   * @throws NoSpaceException if the file system needs space even to overwrite
   */
  static void overwrite(Storage storage, ByteBuffer identity) throws IOException {
    storage.fsyncDirectory(); // the failed attempt may have renamed a file already
    finish(storage);
    // A seal that was created on a full disk is empty, and has no block.
    if (storage.list().contains(LogSeal.FILE) && storage.read(LogSeal.FILE, 1).hasRemaining()) {
      write(storage, identity);
    } else {
      IdentityTail.overwrite(storage, identity);
    }
  }

  private static void write(Storage storage, ByteBuffer identity) throws IOException {
    writeAt(storage, LogSeal.FILE, identity.duplicate(), COPY_OFFSET);
    writeAt(storage, DataDirectory.IDENTITY, identity.duplicate(), 0);
    writeAt(storage, LogSeal.FILE, ByteBuffer.allocate(BYTES), COPY_OFFSET);
  }

  private static void writeAt(Storage storage, String name, ByteBuffer bytes, int offset)
      throws IOException {
    try (StorageFile file = storage.open(name)) {
      file.write(bytes, offset);
      file.fsync();
    }
  }
}
