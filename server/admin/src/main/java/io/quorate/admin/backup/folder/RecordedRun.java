package io.quorate.admin.backup.folder;

import io.quorate.command.CommandException;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive files with an unbroken sequence of one cluster's writes. Within a run, versions alone
 * order the writes.
 *
 * @param gap why the run does not continue the one before it
 * @param files at least one
 * @param bases the usable bases whose later writes are all in this run, oldest first
 * @param end the run has every write through this revision
 */
public record RecordedRun(
    String gap, List<WritesFile> files, List<BaseFile> bases, Revision end, Mark lastMark) {

  /** The run has the writes after this revision. */
  public Revision start() {
    return files.get(0).header().after();
  }

  public WritesFile lastFile() {
    return files.get(files.size() - 1);
  }

  public FileHeader.Origin origin() {
    return lastFile().header().origin();
  }

  /** The cluster's lineage when it had this version. */
  public Lineage lineageAt(long version) {
    return files.get(indexAfter(version)).header().origin().lineage();
  }

  /** The index of the file in which the writes after this version begin. */
  private int indexAfter(long version) {
    int index = files.size() - 1;
    while (index > 0 && files.get(index).header().after().version() > version) {
      index--;
    }
    return index;
  }

  /** The files with the writes between two versions. */
  private List<WritesFile> filesBetween(long after, long through) {
    return files.subList(indexAfter(after), files.size()).stream()
        .filter(file -> after < through && file.header().after().version() < through)
        .toList();
  }

  /** At most how many bytes {@link #read} reads. */
  public long bytesBetween(long after, long through) {
    return filesBetween(after, through).stream().mapToLong(WritesFile::end).sum();
  }

  /**
   * Visits the writes that begin after one version and not after another.
   *
   * @param progress gets the size of each part that was read
   */
  public void read(long after, long through, WriteVisitor visitor, LongConsumer progress)
      throws CommandException, DamagedFileException, IOException {
    Revision position = null;
    for (WritesFile file : filesBetween(after, through)) {
      if (position != null && !position.equals(file.header().after())) {
        throw DamagedFileException.at(file.path(), 0, "it does not continue the previous file");
      }
      position = file.header().after();
      try (BlockReader blocks = new BlockReader(file)) {
        for (Block block = blocks.next(); block != null; block = blocks.next()) {
          position = block.position();
          if (position.version() > after) {
            decode(blocks.writesOf(block), after, through, visitor);
          }
          progress.accept(block.end() - block.offset());
          if (position.version() >= through) {
            return;
          }
        }
      }
    }
  }

  /** The revision before the batch that this revision divides, or else the same revision. */
  public Revision batchBoundary(Revision revision)
      throws CommandException, DamagedFileException, IOException {
    long version = revision.version();
    List<Revision> divided = new ArrayList<>();
    read(
        files.get(indexAfter(version)).header().after().version(),
        version,
        (write, before) -> {
          if (write.get(write.size() - 1).version() > version) {
            divided.add(before);
          }
        },
        bytes -> {});
    return divided.isEmpty() ? revision : divided.get(0);
  }

  private static void decode(ByteBuffer block, long after, long through, WriteVisitor visitor)
      throws CommandException, DamagedFileException, IOException {
    List<Mutation> write = new ArrayList<>();
    for (int at = 0; at < block.limit(); at += MutationCodec.sizeBytes(block, at)) {
      Mutation mutation = MutationCodec.read(block, at);
      write.add(mutation);
      if (mutation.attributes().mutationsAfter() == 0) {
        long first = write.get(0).version();
        if (first > after && first <= through) {
          visitor.visit(write, WriteVisitor.before(write));
        }
        write = new ArrayList<>();
      }
    }
  }

  /** Checks every block of one file, and returns the damage; null if there is none. */
  public @Nullable DamagedFileException damageOf(int index) {
    WritesFile file = files.get(index);
    Tail tail = Tail.of(file);
    Revision expected = index + 1 < files.size() ? files.get(index + 1).header().after() : end;
    if (tail.damage() == null && !tail.position().equals(expected)) {
      return new DamagedFileException(file.path() + " does not end where the next file begins");
    }
    return tail.damage();
  }
}
