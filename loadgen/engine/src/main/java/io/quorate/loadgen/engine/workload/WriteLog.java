package io.quorate.loadgen.engine.workload;

import io.quorate.client.Revision;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the convergence check needs to know about the writes of a run: the newest confirmed version
 * of each key, and which writes were never confirmed. Confined to the event loop while writes are
 * in flight, and to the reader afterwards.
 *
 * <p>Its size depends on the number of keys and of failed writes, of which it remembers up to
 * {@link #MAX_UNCONFIRMED}. Confirmed writes add nothing, even in a run of days.
 */
public final class WriteLog {
  /**
   * The maximum number of failed writes. The load must then stop, because the convergence check
   * could not account for more.
   */
  public static final int MAX_UNCONFIRMED = 200_000;

  private final Workload workload;

  /** For each key, the newest confirmed version. */
  private final @Nullable Revision[] newest;

  /** The number of the write that {@code newest} belongs to. */
  private final long[] newestNumber;

  private final BitSet usedKeys = new BitSet();

  /** Numbers of the writes that ended without a 200. */
  private final Set<Long> unconfirmed = new HashSet<>();

  /** The number of the next write. */
  private long next;

  public WriteLog(Workload workload) {
    this.workload = workload;
    int keys = workload.keys().keys();
    newest = new Revision[keys];
    newestNumber = new long[keys];
    Arrays.fill(newestNumber, Workload.NO_NUMBER);
  }

  public Workload workload() {
    return workload;
  }

  /**
   * Numbers a write that is about to be sent. It must end as {@link #confirmed} or {@link
   * #unconfirmed}.
   */
  public long begin() {
    long number = next++;
    usedKeys.set(workload.key(number));
    return number;
  }

  /** Records that write {@code number} was confirmed with {@code version}. */
  public void confirmed(long number, Revision version) {
    int key = workload.key(number);
    Revision known = newest[key];
    if (known == null || version.compareTo(known) > 0) {
      newest[key] = version;
      newestNumber[key] = number;
    }
  }

  /** Records that write {@code number} got no 200: it may or may not have been applied. */
  public void unconfirmed(long number) {
    unconfirmed.add(number);
  }

  /** Whether no more failed writes can be remembered. */
  public boolean isFull() {
    return unconfirmed.size() >= MAX_UNCONFIRMED;
  }

  /** How many writes ended without a 200. */
  public int unconfirmedWrites() {
    return unconfirmed.size();
  }

  /** The keys that were written to, ascending. */
  public List<Integer> usedKeys() {
    return IntStream.range(0, newest.length).filter(usedKeys::get).boxed().toList();
  }

  /**
   * What is wrong with a node's value of {@code key}, or null. The value must come from the newest
   * confirmed write, or from a newer one that failed or got no response.
   *
   * @param version null if the node does not have the key
   */
  public @Nullable String problem(int key, @Nullable Revision version, byte[] value) {
    Revision known = newest[key];
    if (version == null) {
      return known == null ? null : "is missing, but " + known + " was confirmed";
    }
    int order = known == null ? 1 : version.compareTo(known);
    if (order < 0) {
      return "has version " + version + ", older than " + known + ", which was confirmed";
    }
    if (order == 0) {
      boolean same = Arrays.equals(value, workload.value(newestNumber[key]));
      return same ? null : "has another value than " + version + ", which was confirmed";
    }
    return isUnconfirmed(key, value)
        ? null
        : "has version " + version + " with a value that no unconfirmed write had";
  }

  private boolean isUnconfirmed(int key, byte[] value) {
    long number = Workload.numberIn(value);
    return unconfirmed.contains(number)
        && workload.key(number) == key
        && Arrays.equals(value, workload.value(number));
  }
}
