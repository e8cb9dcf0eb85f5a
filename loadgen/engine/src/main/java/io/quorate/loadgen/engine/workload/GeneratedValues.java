package io.quorate.loadgen.engine.workload;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Recognises the values that a {@link Workload} wrote, whatever its seed. Their bytes come from
 * SplitMix64, whose output function can be inverted: the first eight reveal the generator's state,
 * and so predict the others.
 */
final class GeneratedValues {

  /** A write's number, and one output of the generator. */
  private static final int STATE_BYTES = 2 * Long.BYTES;

  /** With a second output, a value cannot match by chance. */
  private static final int PROOF_BYTES = 3 * Long.BYTES;

  /** For each run, identified by its origin: the number of one of its writes. */
  private final Map<Long, Long> seen = new HashMap<>();

  private final Set<Long> provenOrigins = new HashSet<>();

  /**
   * Examines a value. A short one counts as generated only once another value of the same run has
   * been added.
   *
   * @return false if the value is not recognisable as generated
   */
  boolean add(byte[] value) {
    if (value.length < STATE_BYTES) {
      return false;
    }
    long number = Workload.numberIn(value);
    long state = unmix(ByteBuffer.wrap(value).getLong(Long.BYTES));
    SplittableRandom generator = new SplittableRandom(state - Workload.GOLDEN_GAMMA);
    if (!Arrays.equals(value, Workload.value(number, value.length, generator))) {
      return false;
    }
    long origin = state - Workload.GOLDEN_GAMMA * number;
    Long other = seen.putIfAbsent(origin, number);
    if (value.length >= PROOF_BYTES || (other != null && other != number)) {
      provenOrigins.add(origin);
    }
    return true;
  }

  /** Whether every value that {@link #add} accepted is proven to be generated. */
  boolean areAllProven() {
    return provenOrigins.size() == seen.size();
  }

  /** The inverse of the output function of {@link SplittableRandom#nextLong()}. */
  private static long unmix(long output) {
    long mixed = (output ^ (output >>> 31) ^ (output >>> 62)) * 0x319642B2D24D8EC3L;
    mixed = (mixed ^ (mixed >>> 27) ^ (mixed >>> 54)) * 0x96DE1B173F119089L;
    return mixed ^ (mixed >>> 30) ^ (mixed >>> 60);
  }
}
