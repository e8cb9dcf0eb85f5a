package io.quorate.it.durability;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.opentest4j.TestAbortedException;

/**
 * A small file system in memory. Mounting it needs root, or {@code CI=true} and sudo without a
 * password. Otherwise the test is skipped.
 */
public final class SmallDisk implements AutoCloseable {

  private static final int FREE_BYTES = 4096;

  private final Path mountPoint;

  private SmallDisk(Path mountPoint) {
    this.mountPoint = mountPoint;
  }

  /**
   * Mounts an empty disk.
   *
   * @param mountPoint a path that does not exist yet
   */
  public static SmallDisk mount(Path mountPoint, int megabytes) {
    Unchecked.run(() -> Files.createDirectory(mountPoint));
    String size = "size=" + megabytes + "m";
    if (!run("mount", "-t", "tmpfs", "-o", size, "quorate-it", mountPoint.toString())) {
      String line = "the full-disk test is skipped: no tmpfs can be mounted here";
      System.out.println(line);
      throw new TestAbortedException(line);
    }
    return new SmallDisk(mountPoint);
  }

  private static boolean run(String... command) {
    if (Command.succeeds(new ProcessBuilder(command))) {
      return true;
    }
    // A test must not use sudo on a developer's machine.
    if (!Boolean.parseBoolean(System.getenv("CI"))) {
      return false;
    }
    var sudo = new ProcessBuilder("sudo", "--non-interactive");
    sudo.command().addAll(List.of(command));
    return Command.succeeds(sudo);
  }

  /** Puts a node's directory on this disk, with a link to it at the usual path. */
  void linkFrom(Path link) {
    try {
      Path target = Files.createDirectory(mountPoint.resolve("node"));
      Files.createSymbolicLink(link, target);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Fills the disk, except for one page. */
  public void fill() {
    try (RandomAccessFile ballast = new RandomAccessFile(ballast().toFile(), "rw")) {
      byte[] block = new byte[FREE_BYTES];
      while (Files.getFileStore(mountPoint).getUsableSpace() > FREE_BYTES) {
        ballast.write(block);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Frees the space that {@link #fill} used. */
  public void freeSpace() {
    Unchecked.run(() -> Files.deleteIfExists(ballast()));
  }

  private Path ballast() {
    return mountPoint.resolve("ballast");
  }

  /** Unmounts the disk, once the last node on it has exited. */
  @Override
  public void close() {
    if (!run("umount", mountPoint.toString())) {
      run("umount", "--lazy", mountPoint.toString());
    }
  }
}
