package io.quorate.log.directory;

import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Overwrites the file {@code identity} in place when the {@link IdentityJournal} has no seal to
 * hold its copy. The copy then goes into the second sector of the file's own block, and is cut off
 * afterwards.
 */
final class IdentityTail {

  private static final int COPY_OFFSET = 512;
  private static final int BYTES = DataDirectory.MAX_IDENTITY_BYTES;

  private IdentityTail() {}

  /**
   * The identity in a file whose overwrite has not finished: the copy, or the old content if the
   * copy is torn. Null for any other file.
   */
  static @Nullable ByteBuffer pending(StoredFiles files) throws IOException {
    ByteBuffer file = files.read(DataDirectory.IDENTITY, COPY_OFFSET + BYTES + 1);
    if (file.limit() > COPY_OFFSET + BYTES) {
      return null;
    }
    if (file.limit() == COPY_OFFSET + BYTES
        && DataDirectory.isIntactIdentity(file.slice(COPY_OFFSET, BYTES))) {
      return file.slice(COPY_OFFSET, BYTES);
    }
    for (int length = 0; length <= BYTES && length < file.limit(); length++) {
      if (DataDirectory.isIntactIdentity(file.slice(0, length))) {
        ByteBuffer gap = file.slice(length, Math.min(COPY_OFFSET, file.limit()) - length);
        return gap.equals(ByteBuffer.allocate(gap.limit())) ? file.slice(0, length) : null;
      }
    }
    return null;
  }

  /** Finishes or undoes an interrupted overwrite. */
  static void finish(Storage storage) throws IOException {
    ByteBuffer identity = pending(storage);
    if (identity == null) {
      return;
    }
    try (StorageFile file = storage.open(DataDirectory.IDENTITY)) {
      if (identity.equals(storage.read(DataDirectory.IDENTITY, identity.limit()))) {
        writeAndCut(file, identity);
      } else {
        // A killed process may have left the copy in the page cache only.
        write(file, identity);
      }
    }
  }

  /** Replaces the identity durably. No overwrite may be pending. */
  static void overwrite(Storage storage, ByteBuffer identity) throws IOException {
    try (StorageFile file = storage.open(DataDirectory.IDENTITY)) {
      write(file, identity);
    }
  }

  private static void write(StorageFile file, ByteBuffer identity) throws IOException {
    file.write(identity.duplicate(), COPY_OFFSET);
    file.fsync();
    writeAndCut(file, identity);
  }

  private static void writeAndCut(StorageFile file, ByteBuffer identity) throws IOException {
    file.write(identity.duplicate(), 0);
    file.fsync();
    file.truncate(identity.limit());
    file.fsync();
  }
}
