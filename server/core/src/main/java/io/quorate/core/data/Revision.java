package io.quorate.core.data;

import java.util.Optional;

/**
 * A write's position in the order of all writes, which clients see as {@code epoch.version}.
 * Revisions are ordered by epoch, then by version.
 */
public record Revision(long epoch, long version) implements Comparable<Revision> {

  /** Lower than the revision of every write. */
  public static final Revision NONE = new Revision(0, 0);

  /** Parses {@code epoch.version}, both unsigned decimals; empty if the text is malformed. */
  public static Optional<Revision> parse(String text) {
    int dot = text.indexOf('.');
    if (dot < 1 || dot == text.length() - 1 || !allDigits(text, dot)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Revision(
              Long.parseLong(text, 0, dot, 10), Long.parseLong(text, dot + 1, text.length(), 10)));
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  private static boolean allDigits(String text, int except) {
    for (int i = 0; i < text.length(); i++) {
      if (i != except && (text.charAt(i) < '0' || text.charAt(i) > '9')) {
        return false;
      }
    }
    return true;
  }

  /** Whether (epoch, version) is newer than (otherEpoch, otherVersion). */
  public static boolean newer(long epoch, long version, long otherEpoch, long otherVersion) {
    return epoch != otherEpoch ? epoch > otherEpoch : version > otherVersion;
  }

  @Override
  public int compareTo(Revision other) {
    int byEpoch = Long.compare(epoch, other.epoch);
    return byEpoch != 0 ? byEpoch : Long.compare(version, other.version);
  }

  @Override
  public String toString() {
    return epoch + "." + version;
  }
}
