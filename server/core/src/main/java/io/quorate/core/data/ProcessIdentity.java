package io.quorate.core.data;

/**
 * Identifies a node's data and the process that holds it. A leader counts the acknowledgements of
 * each process separately.
 *
 * @param incarnation random, created with the data
 * @param boot random, one per start of the process
 */
public record ProcessIdentity(long incarnation, long boot) {

  /** No process. */
  public static final ProcessIdentity NONE = new ProcessIdentity(0, 0);

  /** Whether the other process has the same data directory, or a copy of it. */
  public boolean sharesDataWith(ProcessIdentity other) {
    return incarnation == other.incarnation;
  }

  @Override
  public String toString() {
    return Long.toHexString(incarnation) + "/" + Long.toHexString(boot);
  }
}
