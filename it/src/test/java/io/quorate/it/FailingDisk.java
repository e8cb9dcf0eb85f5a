package io.quorate.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/**
 * Makes the file operations of a running process fail. strace does it from outside the process. If
 * it is missing or may not attach, the test is skipped.
 */
final class FailingDisk implements AutoCloseable {

  private final Process strace;

  private FailingDisk(Process strace) {
    this.strace = strace;
  }

  /**
   * Every force fails with EIO, as on a broken disk.
   *
   * @param complaints file for what strace has to say
   */
  static FailingDisk broken(long processId, Path complaints) {
    return of(processId, "fsync,fdatasync", "EIO", complaints);
  }

  /**
   * Every positioned write fails with ENOSPC, even within the full size of a file, as on a full
   * file system that copies on write.
   *
   * @param complaints file for what strace has to say
   */
  static FailingDisk full(long processId, Path complaints) {
    return of(processId, "pwrite64", "ENOSPC", complaints);
  }

  private static FailingDisk of(long processId, String calls, String error, Path complaints) {
    ProcessBuilder builder =
        new ProcessBuilder(
                "strace",
                "--follow-forks",
                "--trace=" + calls,
                "--inject=" + calls + ":error=" + error,
                "--output=/dev/null",
                "--attach=" + processId)
            .redirectErrorStream(true)
            .redirectOutput(complaints.toFile());
    Process strace;
    try {
      strace = Command.start(builder);
    } catch (UncheckedIOException notInstalled) {
      throw skipped("strace is not installed");
    }
    Eventually.present(
        "strace attaches",
        () -> {
          String said = read(complaints);
          return said.contains("attached") || !strace.isAlive() ? said : null;
        });
    if (!strace.isAlive()) {
      throw skipped("strace may not attach: " + read(complaints).strip());
    }
    return new FailingDisk(strace);
  }

  private static TestAbortedException skipped(String why) {
    String line = "a disk that fails is not tried: " + why;
    System.out.println(line);
    return new TestAbortedException(line);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    strace.destroyForcibly();
  }
}
