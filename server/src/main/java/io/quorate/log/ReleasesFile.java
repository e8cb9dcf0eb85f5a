package io.quorate.log;

import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Whether all members were last known to have release 1.1 or later: the file {@code releases} of a
 * data directory, which contains {@code current} or {@code mixed}. With it, a cluster keeps the
 * features of that release when it restarts without one of its members.
 */
public final class ReleasesFile {

  static final String FILE = "releases";

  private static final String CURRENT = "current";
  private static final String MIXED = "mixed";

  private ReleasesFile() {}

  /** False if the file is missing or damaged. */
  public static boolean read(DataDirectory directory) throws IOException {
    Storage storage = directory.storage();
    return storage.list().contains(FILE)
        && storage.read(FILE, CURRENT.length()).equals(StandardCharsets.US_ASCII.encode(CURRENT));
  }

  public static void write(DataDirectory directory, boolean current) throws IOException {
    directory.store(FILE, StandardCharsets.US_ASCII.encode(current ? CURRENT : MIXED));
  }
}
