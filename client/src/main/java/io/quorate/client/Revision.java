package io.quorate.client;

import io.quorate.client.call.RevisionText;

/** A write's place in the order of all writes. */
public record Revision(long epoch, long version) implements Comparable<Revision> {
  /** Precedes every write. */
  public static final Revision NONE = new Revision(0, 0);

  /**
   * Parses {@code epoch.version}, also in the quotes of an entity tag.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static Revision parse(String text) {
    Revision revision = RevisionText.parse(text, Revision::new);
    if (revision == null) {
      throw new IllegalArgumentException("'" + text + "' is not a revision such as 1.42");
    }
    return revision;
  }

  /** Whether this revision is the later one: by its epoch, and then by its version. */
  public boolean isAfter(Revision other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Revision other) {
    return epoch == other.epoch
        ? Long.compare(version, other.version)
        : Long.compare(epoch, other.epoch);
  }

  @Override
  public String toString() {
    return epoch + "." + version;
  }
}
