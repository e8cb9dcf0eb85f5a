package io.quorate.log.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The files that this process has used and not deleted, to notice when something else deletes one.
 * Thread-safe.
 */
final class ExpectedFiles {
  /** One period in which a file is expected. */
  static final class Expectation {
    /**
     * The file's identity while it is open for writing, else null. Some file systems change it at
     * other times.
     */
    private volatile @Nullable Object fileKey;

    void closed() {
      fileKey = null;
    }
  }

  private final Map<Path, Expectation> files = new ConcurrentHashMap<>();

  /**
   * Call this once the file exists.
   *
   * @param written whether it is open for writing, so that replacing it would lose data, too
   */
  Expectation expect(Path file, boolean written) {
    Expectation expectation = new Expectation();
    if (file.toString().endsWith(Storage.UNFINISHED)) {
      return expectation;
    }
    if (written) {
      try {
        expectation.fileKey = fileKey(file);
      } catch (IOException unknown) {
        // Only its existence is checked.
      }
      files.put(file, expectation);
    } else {
      files.putIfAbsent(file, expectation);
    }
    return expectation;
  }

  private static @Nullable Object fileKey(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  /** Call this before deleting or renaming the file. */
  void forget(Path file) {
    files.remove(file);
  }

  /** The name of an expected file that is certainly gone; null if there is none. */
  @Nullable String missing(Set<String> dispensable) {
    for (Map.Entry<Path, Expectation> file : files.entrySet()) {
      String name = UnicodeName.of(file.getKey());
      if (!dispensable.contains(name)
          && isGone(file.getKey(), file.getValue())
          && file.getValue().equals(files.get(file.getKey()))) {
        return name;
      }
    }
    return null;
  }

  private static boolean isGone(Path file, Expectation expectation) {
    try {
      Object found = fileKey(file);
      Object opened = expectation.fileKey;
      return opened != null && !opened.equals(found);
    } catch (NoSuchFileException gone) {
      return true;
    } catch (IOException unknown) {
      return false;
    }
  }
}
