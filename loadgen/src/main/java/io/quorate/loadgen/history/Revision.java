package io.quorate.loadgen.history;

import java.util.Comparator;

/** The position of a write in the total order across leaders: its epoch, then its version. */
public record Revision(long epoch, long version) implements Comparable<Revision> {

  /** The revision of a key before its first write. */
  public static final Revision INITIAL = new Revision(0, 0);

  private static final Comparator<Revision> ORDER =
      Comparator.comparingLong(Revision::epoch).thenComparingLong(Revision::version);

  @Override
  public int compareTo(Revision other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return epoch + "." + version;
  }
}
