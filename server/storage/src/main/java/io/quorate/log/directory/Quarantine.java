package io.quorate.log.directory;

import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets a node's files aside in a subdirectory {@code damaged-N}; the data directory itself may be a
 * mount point. The subdirectory is named {@code damaged-N.moving} until it has all files, and the
 * next start completes an interrupted move. Callers that change the directory hold its lock.
 */
public final class Quarantine {

  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

  private static final String PREFIX = "damaged-";
  private static final String MOVING = ".moving";
  private static final Pattern COMPLETE = Pattern.compile(PREFIX + "[0-9]+");
  private static final Pattern INCOMPLETE = Pattern.compile(COMPLETE + Pattern.quote(MOVING));

  /** Includes the localized names and the merged log of {@code io.quorate.log.migration}. */
  private static final Pattern DATA_FILE = Pattern.compile("(segment|snapshot)-\\p{Nd}+|joined");

  private static final Set<String> SMALL_FILES =
      Set.of(
          DataDirectory.IDENTITY,
          LogSeal.FILE,
          ClusterFile.FILE,
          FailoverFile.FILE,
          "releases", // only release 1.6 and earlier write it
          CommitPointFile.FILE,
          ClockRecord.FILE);

  private Quarantine() {}

  /**
   * Moves the node's files, and returns the name of their subdirectory. Other files stay.
   *
   * <p>A disk that damages files again and again must not fill up with them, so only the oldest of
   * the earlier subdirectories is kept. The later ones hold what a leader has sent since.
   */
  public static String setAside(Storage storage) throws IOException {
    List<String> earlier =
        storage.list().stream()
            .filter(COMPLETE.asMatchPredicate())
            .sorted(Comparator.comparing(Quarantine::number))
            .toList();
    BigInteger number = BigInteger.ONE;
    for (int i = 0; i < earlier.size(); i++) {
      number = number(earlier.get(i)).add(BigInteger.ONE);
      if (i > 0) {
        LOG.warn("DATA_DIR: deleting {} to make space for newer damaged files", earlier.get(i));
        storage.deleteSubdirectory(earlier.get(i), Quarantine::isNodeFile);
      }
    }
    storage.createSubdirectory(PREFIX + number + MOVING);
    complete(storage);
    return PREFIX + number;
  }

  private static BigInteger number(String subdirectory) {
    return new BigInteger(subdirectory.substring(PREFIX.length()));
  }

  /** Completes a move, if one has begun. */
  static void complete(Storage storage) throws IOException {
    for (String target : storage.list().stream().filter(INCOMPLETE.asMatchPredicate()).toList()) {
      storage.fsyncDirectory();
      // Without the identity, no command and no earlier release takes the rest for complete data.
      if (storage.list().contains(DataDirectory.IDENTITY)) {
        storage.moveInto(target, List.of(DataDirectory.IDENTITY));
      }
      storage.moveInto(target, storage.list().stream().filter(Quarantine::isNodeFile).toList());
      storage.rename(target, target.replace(MOVING, ""));
      storage.fsyncDirectory();
    }
  }

  /** Whether all of a node's files were set aside, so that the directory counts as empty. */
  static boolean hasEmptied(List<String> files) {
    return files.stream().anyMatch(COMPLETE.asMatchPredicate())
        && files.stream().allMatch(file -> file.endsWith(Storage.UNFINISHED) || !isNodeFile(file));
  }

  /** The number of subdirectories with files that were set aside. */
  public static long count(StoredFiles files) throws IOException {
    return files.list().stream().filter(COMPLETE.asMatchPredicate()).count();
  }

  /** Whether this is the name of a file with a node's data or state. */
  public static boolean isNodeFile(String file) {
    return SMALL_FILES.contains(file)
        || DATA_FILE.matcher(file).matches()
        || file.endsWith(Storage.UNFINISHED);
  }
}
