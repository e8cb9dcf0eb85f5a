package io.quorate.admin.backup.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names in a backup folder. Files with other names are never read, changed or deleted. */
public final class FileNames {

  public static final String LOCK = "backup.lock";

  /** A base that is being downloaded, or whose writes are not confirmed yet. */
  public static final String UNFINISHED_BASE = "base.unfinished";

  static final String UNFINISHED_WRITES = "writes.unfinished";

  private static final int DIGITS = 10;
  private static final String WRITES = ".writes";
  private static final Pattern NUMBERED = Pattern.compile("[0-9]{" + DIGITS + "}\\.(writes|base)");

  private FileNames() {}

  public static String writes(long number) {
    return padded(number) + WRITES;
  }

  /** A base has the number of the file of writes whose header announces it. */
  public static String base(long number) {
    return padded(number) + ".base";
  }

  private static String padded(long number) {
    return String.format(Locale.ROOT, "%0" + DIGITS + "d", number);
  }

  /** Whether a continuous backup has begun in this folder. */
  public static boolean isBackupFolder(Path path) {
    try {
      return Files.exists(path.resolve(LOCK)) || !list(path).isEmpty();
    } catch (IOException noFolder) {
      return false;
    }
  }

  /** The bases and the files of writes, oldest first. */
  public static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> NUMBERED.matcher(name(file)).matches()).sorted().toList();
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  /** The number of a file that {@link #list} has returned. */
  public static long number(Path file) {
    return Long.parseLong(name(file), 0, DIGITS, 10);
  }

  static boolean hasWrites(Path file) {
    return name(file).endsWith(WRITES);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
