package io.quorate.it.durability;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/**
 * Injects failures into the file operations of a running process, using strace. The test is skipped
 * if strace is missing or may not attach.
 */
final class FailingDisk implements AutoCloseable {

  private final Process strace;

  private FailingDisk(Process strace) {
    this.strace = strace;
  }

  /**
   * Every fsync fails with EIO, as on a broken disk.
   *
   * @param straceLog receives the output of strace
   */
  static FailingDisk broken(long processId, Path straceLog) {
    return of(processId, "fsync,fdatasync", "EIO", straceLog);
  }

  /**
   * Every positioned write fails with ENOSPC, even inside a preallocated file, as on a full
   * copy-on-write file system.
   *
   * @param straceLog receives the output of strace
   */
  static FailingDisk full(long processId, Path straceLog) {
    return of(processId, "pwrite64", "ENOSPC", straceLog);
  }

  private static FailingDisk of(long processId, String calls, String error, Path straceLog) {
    ProcessBuilder builder =
        new ProcessBuilder(
                "strace",
                "--follow-forks",
                "--trace=" + calls,
                "--inject=" + calls + ":error=" + error,
                "--output=/dev/null",
                "--attach=" + processId)
            .redirectErrorStream(true)
            .redirectOutput(straceLog.toFile());
    Process strace;
    try {
      strace = Command.start(builder);
    } catch (UncheckedIOException notInstalled) {
      throw skipped("strace is not installed");
    }
    Eventually.present(
        "strace attaches",
        () -> {
          String output = read(straceLog);
          return output.contains("attached") || !strace.isAlive() ? output : null;
        });
    if (!strace.isAlive()) {
      throw skipped("strace may not attach: " + read(straceLog).strip());
    }
    return new FailingDisk(strace);
  }

  private static TestAbortedException skipped(String why) {
    String line = "the failing-disk test is skipped: " + why;
    System.out.println(line);
    return new TestAbortedException(line);
  }

  private static String read(Path file) {
    return Unchecked.get(() -> Files.readString(file));
  }

  @Override
  public void close() {
    strace.destroyForcibly();
  }
}
