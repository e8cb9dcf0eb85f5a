package io.quorate.bench.peers;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Facts about the disk that is measured. */
public final class RealDisk {
  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
  private static final int BLOCK_BYTES = 4096;
  private static final int FSYNCS = 101;
  private static final double NANOS_PER_MILLI = 1e6;

  private RealDisk() {}

  /** The kind of file system that a directory is on. */
  public static String kind(Path directory) throws CommandException {
    try {
      return Files.getFileStore(directory).type();
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot determine the file system of " + directory + ": " + failed);
    }
  }

  /**
   * Skips the rows if the directory is unsuitable for measuring fsync, and returns whether it did.
   */
  public static boolean skipIfUnsuitable(Path directory, Set<Row> rows, Results results)
      throws CommandException {
    String unsuitable = unsuitableReason(directory);
    if (unsuitable != null) {
      rows.forEach(row -> results.add(Result.skipped(row, unsuitable)));
    }
    return unsuitable != null;
  }

  /** Why the directory is unsuitable for measuring fsync; null if it is suitable. */
  public static @Nullable String unsuitableReason(Path directory) throws CommandException {
    return unsuitableReason(directory, kind(directory));
  }

  public static @Nullable String unsuitableReason(Path directory, String kind) {
    return IN_MEMORY.contains(kind)
        ? directory + " is in memory (" + kind + "): pass a directory on a disk to --out"
        : null;
  }

  /** How long an fsync of one block takes there without other load: the median of many. */
  public static double fsyncMillis(Path directory) throws CommandException {
    Path file = directory.resolve("force");
    Series millis = new Series();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(FSYNCS * BLOCK_BYTES), 0);
      channel.force(true);
      for (int nth = 0; nth < FSYNCS; nth++) {
        long startNanos = System.nanoTime();
        channel.write(ByteBuffer.allocate(BLOCK_BYTES), (long) nth * BLOCK_BYTES);
        channel.force(false);
        millis.add((System.nanoTime() - startNanos) / NANOS_PER_MILLI);
      }
      Files.delete(file);
    } catch (IOException failed) {
      throw CommandException.failed("cannot fsync " + file + ": " + failed);
    }
    return millis.samples().median();
  }
}
