package io.quorate.loadgen.engine.workload;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * The key and the value of each write. Both depend only on the seed and the write's number, so the
 * value of a past write can be computed again, and no two writes of a run have the same value:
 *
 * <pre>
 *   +--------------------------+-----------------------------+
 *   | number (big-endian long) | bytes drawn from the seed   |
 *   +--------------------------+-----------------------------+
 * </pre>
 *
 * @param prefix of the keys' names
 * @param keys how often each key is written to, by the writes after the first ones
 * @param minValueBytes minimum length of a value, at least {@link #MIN_VALUE_BYTES}
 * @param maxValueBytes maximum length of a value; all lengths between are equally likely
 * @param first the first writes, this many, go to one key each, in ascending order, so that there
 *     is something to read
 */
public record Workload(
    long seed, String prefix, KeyChooser keys, int minValueBytes, int maxValueBytes, int first) {
  /** Every value starts with the number of its write. */
  public static final int MIN_VALUE_BYTES = Long.BYTES;

  /** Sentinel for "no write". */
  public static final long NO_NUMBER = -1;

  static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
  static final String KEY_PREFIX = "key-";
  private static final int MIN_KEY_DIGITS = 4;

  /** A workload on the keys {@code key-0000} and so on. */
  public Workload(long seed, KeyChooser keys, int minValueBytes, int maxValueBytes, int first) {
    this(seed, KEY_PREFIX, keys, minValueBytes, maxValueBytes, first);
  }

  Workload withPrefix(String other) {
    return new Workload(seed, other, keys, minValueBytes, maxValueBytes, first);
  }

  /** Writes of one length to equally popular keys, without first writes. */
  public static Workload uniform(long seed, int keys, int valueBytes) {
    return new Workload(seed, KeyChooser.uniform(keys), valueBytes, valueBytes, 0);
  }

  /** The key that write {@code number} goes to. */
  public int key(long number) {
    return number < first ? (int) number : keys.key(random(number).nextDouble());
  }

  /** The value of write {@code number}. */
  public byte[] value(long number) {
    SplittableRandom random = random(number);
    random.nextDouble();
    int length =
        minValueBytes == maxValueBytes
            ? minValueBytes
            : random.nextInt(minValueBytes, maxValueBytes + 1);
    return value(number, length, random);
  }

  static byte[] value(long number, int length, SplittableRandom random) {
    ByteBuffer value = ByteBuffer.allocate(length).putLong(number);
    while (value.remaining() >= Long.BYTES) {
      value.putLong(random.nextLong());
    }
    while (value.hasRemaining()) {
      value.put((byte) random.nextInt());
    }
    return value.array();
  }

  /** The write number in a value, or {@link #NO_NUMBER} if the value is too short for one. */
  static long numberIn(byte[] value) {
    return value.length < Long.BYTES ? NO_NUMBER : ByteBuffer.wrap(value).getLong();
  }

  public String keyName(int key) {
    String digits = Integer.toString(key);
    return prefix + "0".repeat(Math.max(0, MIN_KEY_DIGITS - digits.length())) + digits;
  }

  private SplittableRandom random(long number) {
    return new SplittableRandom(seed + GOLDEN_GAMMA * (number + 1));
  }
}
