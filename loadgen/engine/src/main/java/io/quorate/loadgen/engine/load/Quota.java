package io.quorate.loadgen.engine.load;

import java.time.Duration;

/**
 * The length of a load. It ends when one of the two limits is reached.
 *
 * @param writes how many writes; reads between them come on top
 * @param nanos how long requests are started
 */
public record Quota(long writes, long nanos) {

  public static Quota ofWrites(long writes) {
    return new Quota(writes, Long.MAX_VALUE);
  }

  public static Quota lasting(Duration time) {
    return new Quota(Long.MAX_VALUE, time.toNanos());
  }

  boolean isUsedUp(long writesBegun, long elapsedNanos) {
    return writesBegun >= writes || elapsedNanos >= nanos;
  }

  /** One of {@code parts} nearly equal parts that add up to this quota. */
  public Quota part(int index, int parts) {
    return new Quota(part(writes, index, parts), part(nanos, index, parts));
  }

  private static long part(long whole, int index, int parts) {
    return whole == Long.MAX_VALUE ? whole : whole / parts + (index < whole % parts ? 1 : 0);
  }

  /** Whether the length is a number of writes, not a time. */
  public boolean isCounted() {
    return writes != Long.MAX_VALUE;
  }
}
