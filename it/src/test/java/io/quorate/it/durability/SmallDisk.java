package io.quorate.it.durability;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
 * A file system in memory or in a sparse file. Mounting it needs root, or {@code CI=true} and sudo
 * without a password. Otherwise the test is skipped.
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
    return mount(mountPoint, "tmpfs", "size=" + megabytes + "m", "quorate-it");
  }

  private static SmallDisk mount(Path mountPoint, String type, String options, String source) {
    Unchecked.run(() -> Files.createDirectory(mountPoint));
    if (!run("mount", "-t", type, "-o", options, source, mountPoint.toString())) {
      String line = "the test is skipped: no " + type + " can be mounted here";
      System.out.println(line);
      throw new TestAbortedException(line);
    }
    return new SmallDisk(mountPoint);
  }

  /** Mounts a new ext4 with default settings, whose file lies beside the mount point. */
  public static SmallDisk mountExt4(Path mountPoint, long bytes) throws IOException {
    String image = mountPoint + ".ext4";
    try (RandomAccessFile file = new RandomAccessFile(image, "rw")) {
      file.setLength(bytes);
    }
    var format = new ProcessBuilder("mkfs.ext4", "-q", "-E", "root_owner,lazy_journal_init", image);
    assumeTrue(Command.succeeds(format), "mkfs.ext4 does not run here");
    return mount(mountPoint, "ext4", "loop,noinit_itable", image);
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
