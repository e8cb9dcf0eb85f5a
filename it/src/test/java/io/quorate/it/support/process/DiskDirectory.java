package io.quorate.it.support.process;

import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A node's DATA_DIR, kept while the node is not running. Tests do not parse its format. */
public record DiskDirectory(Path path) {

  /** Deletes the directory with all its contents. The node must not be running. */
  public void wipe() {
    for (Path path : walk(Comparator.reverseOrder())) {
      Unchecked.run(() -> Files.delete(path));
    }
  }

  /** Renames the directory, so that the node finds none. Returns the new path. */
  public Path moveAway() {
    return Unchecked.get(
        () -> Files.move(path, path.resolveSibling(path.getFileName() + "-moved-away")));
  }

  /** The position of a text in a file. */
  public record Location(Path file, int offset) {}

  /** Flips one bit in the middle of this text, which must occur exactly once. */
  public Location damage(String text) {
    Location location = locate(text);
    byte[] bytes = Unchecked.get(() -> Files.readAllBytes(location.file()));
    bytes[location.offset() + text.length() / 2] ^= 4;
    Unchecked.run(() -> Files.write(location.file(), bytes));
    return location;
  }

  /**
   * Zeroes the file that holds this text from there to its end, so that the last writes are lost.
   * Also deletes the seal, which would not cover a write that a crash interrupted.
   */
  public Location tear(String text) {
    Location location = locate(text);
    byte[] bytes = Unchecked.get(() -> Files.readAllBytes(location.file()));
    Arrays.fill(bytes, location.offset(), bytes.length, (byte) 0);
    Unchecked.run(() -> Files.deleteIfExists(path.resolve("seal")));
    Unchecked.run(() -> Files.write(location.file(), bytes));
    return location;
  }

  private Location locate(String text) {
    List<Location> locations =
        walk(Comparator.naturalOrder()).stream()
            .filter(Files::isRegularFile)
            .map(file -> new Location(file, offsetOf(text, file)))
            .filter(location -> location.offset() >= 0)
            .toList();
    if (locations.size() != 1) {
      throw new AssertionError(
          "'"
              + text
              + "' must occur in exactly one file, but occurs in "
              + locations
              + " of "
              + path);
    }
    return locations.get(0);
  }

  private static int offsetOf(String text, Path file) {
    return Unchecked.get(
        () -> new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).indexOf(text));
  }

  private List<Path> walk(Comparator<Path> order) {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(path)) {
      return all.sorted(order).toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
