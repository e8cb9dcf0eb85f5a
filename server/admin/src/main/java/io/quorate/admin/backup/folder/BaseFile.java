package io.quorate.admin.backup.folder;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A snapshot to which later writes are applied: a base in a folder, or an ordinary backup.
 *
 * @param millis when its writes were known to be confirmed; 0 for an ordinary backup
 */
public record BaseFile(Path path, FileHeader.Base base, long millis) {

  /** Reads only the head of a snapshot, and checks that it needs no log. */
  public static SnapshotFile.Head headOf(Path path) throws DamagedFileException {
    try (FileChannel in = FileChannel.open(path)) {
      SnapshotFile.Head head = SnapshotFile.readHead(path.toString(), in);
      if (head.position() > 0) {
        throw new DamagedFileException(
            path + " is part of a data directory, and is incomplete without the log there");
      }
      return head;
    } catch (CorruptionException damaged) {
      throw new DamagedFileException(String.valueOf(damaged.getMessage()));
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(path, failed);
    }
  }

  /** Describes a snapshot from its head and its last bytes. */
  public static FileHeader.Base describe(Path path, long firstFile) throws DamagedFileException {
    SnapshotFile.Head head = headOf(path);
    try (FileChannel in = FileChannel.open(path)) {
      return new FileHeader.Base(
          Lineage.of(head.state().epochState()).revisionAt(head.state().lastVersion()),
          firstFile,
          in.size(),
          WritesFile.read(in, in.size() - Long.BYTES, Long.BYTES).getLong());
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(path, failed);
    }
  }

  public long version() {
    return base.revision().version();
  }

  /** Checks what needs no long read: the file's size, its head and its last bytes. */
  public void checkEnds() throws DamagedFileException {
    long bytes;
    try {
      bytes = Files.size(path);
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(path, failed);
    }
    if (bytes != base.bytes()) {
      throw new DamagedFileException(
          path + " is damaged: it has " + bytes + " bytes instead of " + base.bytes());
    }
    if (!describe(path, base.firstFile()).equals(base)) {
      throw new DamagedFileException(path + " is damaged, or belongs to another backup");
    }
  }

  /** Reads and checks the whole file. */
  public void verify(LongConsumer progress) throws DamagedFileException {
    read(entry -> {}, progress);
  }

  /**
   * Reads the values and tombstones. Use them only after this returns.
   *
   * @param progress gets the size of each part that was read
   */
  public SnapshotFile.Head read(Consumer<Mutation> entries, LongConsumer progress)
      throws DamagedFileException {
    checkEnds();
    var visitor =
        new SnapshotFile.Visitor() {
          @Override
          public void head(SnapshotFile.Head head) {}

          @Override
          public void entry(Mutation entry) {
            progress.accept(MutationCodec.sizeBytes(entry));
            if (!entry.attributes().receiptOnly() && !entry.key().isInternal()) {
              entries.accept(entry);
            }
          }
        };
    try (FileChannel in = FileChannel.open(path)) {
      return SnapshotFile.read(path.toString(), in, visitor).head();
    } catch (CorruptionException damaged) {
      throw new DamagedFileException(String.valueOf(damaged.getMessage()));
    } catch (IOException failed) {
      throw DamagedFileException.unreadable(path, failed);
    }
  }
}
