package io.quorate.it;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/** A small file system in memory. Only root can mount it; for other users the test is skipped. */
final class SmallDisk implements AutoCloseable {

  private static final int LEFT_BYTES = 4096;

  private final Path place;

  private SmallDisk(Path place) {
    this.place = place;
  }

  /**
   * @param place a path that does not exist yet
   */
  static SmallDisk mount(Path place, int megabytes) {
    try {
      Files.createDirectory(place);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    String size = "size=" + megabytes + "m";
    if (!run("mount", "-t", "tmpfs", "-o", size, "quorate-it", place.toString())) {
      String line = "a disk that gets full is not tried: no tmpfs can be mounted here";
      System.out.println(line);
      throw new TestAbortedException(line);
    }
    return new SmallDisk(place);
  }

  private static boolean run(String... command) {
    return Command.succeeds(new ProcessBuilder(command));
  }

  /** Puts a node's directory on this disk, with a link to it at the usual path. */
  void holds(Path link) {
    try {
      Path target = Files.createDirectory(place.resolve("node"));
      Files.createSymbolicLink(link, target);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Fills the disk, except for one page. */
  void fill() {
    try (RandomAccessFile ballast = new RandomAccessFile(ballast().toFile(), "rw")) {
      byte[] block = new byte[LEFT_BYTES];
      while (Files.getFileStore(place).getUsableSpace() > LEFT_BYTES) {
        ballast.write(block);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Frees the room that {@link #fill} took. */
  void makeRoom() {
    try {
      Files.deleteIfExists(ballast());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Path ballast() {
    return place.resolve("ballast");
  }

  /** Unmounts the disk, once the last node on it has ended. */
  @Override
  public void close() {
    if (!run("umount", place.toString())) {
      run("umount", "--lazy", place.toString());
    }
  }
}
