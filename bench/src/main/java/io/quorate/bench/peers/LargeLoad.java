package io.quorate.bench.peers;

import io.quorate.bench.peers.ClosedLoad.Clients;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.load.Quota;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * One client writes many random keys several times over, in batches. The first pass fills the
 * store. Each write has a new random length, which is the same for every store. Meanwhile a second
 * client writes a single key, and a third reads it.
 */
public final class LargeLoad {
  public static final int BATCH_KEYS = 500;
  public static final int PASSES = 3;

  /** Only the last write has this key, so a follower that serves the key has caught up. */
  static final String LAST_KEY = "last-write";

  private static final String LAST_VALUE = "x";

  /** {@link #LAST_KEY} and the key of the second client. */
  private static final int OTHER_KEYS = 2;

  private static final int SAMPLED_KEYS = 200;
  private static final int MIN_VALUE_BYTES = 50;
  private static final int MAX_VALUE_BYTES = 150;
  private static final int PROBE_BYTES = 100;
  private static final int QUORUM = 1;
  private static final Duration PROBE_PAUSE = Duration.ofMillis(2);
  private static final Quota ONCE = Quota.ofWrites(1);
  private static final long KEY_SEED = 0x9e3779b97f4a7c15L;

  private LargeLoad() {}

  /** Whether the third client runs. */
  public enum Reads {
    CHECKED,
    NONE
  }

  /** The result of a load. */
  public record Outcome(double fillSeconds, double keysPerSecond, double longestWriteSeconds) {}

  /**
   * Loads the store.
   *
   * @param keys a multiple of {@link #BATCH_KEYS}
   * @throws CommandException when a write or a read fails
   */
  public static Outcome run(Bench bench, ReplicatedStore store, Reads reads, long keys)
      throws CommandException {
    HttpClient client = bench.client();
    Wire wire = store.wire(QUORUM);
    Clients loader = new Clients(store.name(), 1, () -> wire.connect(client));
    Clients prober =
        new Clients(
            store.name(),
            1,
            () -> new PausingConnection(client.loop(), wire.connect(client), PROBE_PAUSE::toNanos));
    byte[] write = wire.write(SmallPuts.key(0), "x".repeat(PROBE_BYTES));
    byte[] read = wire.read(SmallPuts.key(0));
    Quota reading = reads == Reads.CHECKED ? ClosedLoad.ENDLESS : Quota.ofWrites(0);
    ClosedLoad.run(bench, loader, number -> write, ONCE); // the key exists from here on
    try (ClosedLoad writer = new ClosedLoad(bench, prober, number -> write, ClosedLoad.ENDLESS);
        ClosedLoad reader = new ClosedLoad(bench, prober, number -> read, reading)) {
      long perPass = keys / BATCH_KEYS;
      LongFunction<byte[]> first = number -> wire.batch(batch(number, keys));
      LongFunction<byte[]> later = number -> first.apply(perPass + number);
      double fillSeconds = ClosedLoad.run(bench, loader, first, Quota.ofWrites(perPass)).seconds();
      double laterSeconds =
          ClosedLoad.run(bench, loader, later, Quota.ofWrites((PASSES - 1) * perPass)).seconds();
      double longestWriteSeconds = writer.finish().latencies().getMaxValue() / 1e9;
      reader.finish(); // throws if a read has failed
      ClosedLoad.run(bench, loader, number -> wire.batch(Map.of(LAST_KEY, LAST_VALUE)), ONCE);
      double keysPerSecond = PASSES * keys / (fillSeconds + laterSeconds);
      return new Outcome(fillSeconds, keysPerSecond, longestWriteSeconds);
    }
  }

  /** What a store has after the load: the number of keys, and the values of a sample. */
  public static Follower.Contents expectedContents(long keys) {
    Map<String, String> values = new LinkedHashMap<>();
    for (int sample = 0; sample < SAMPLED_KEYS; sample++) {
      long write = PASSES * keys - 1 - sample * keys / SAMPLED_KEYS;
      values.put(key(write, keys), value(write, keys));
    }
    return new Follower.Contents(keys + OTHER_KEYS, values);
  }

  private static Map<String, String> batch(long number, long keys) {
    Map<String, String> values = new LinkedHashMap<>();
    for (long write = number * BATCH_KEYS; write < (number + 1) * BATCH_KEYS; write++) {
      values.put(key(write, keys), value(write, keys));
    }
    return values;
  }

  /**
   * The value of the write with this number: its pass's letter, repeated a random number of times.
   */
  static String value(long number, long keys) {
    int bytes = new SplittableRandom(number).nextInt(MIN_VALUE_BYTES, MAX_VALUE_BYTES + 1);
    return Character.toString('a' + (int) (number / keys)).repeat(bytes);
  }

  /** The key of the write with this number: {@code user/} and 16 random hexadecimal digits. */
  public static String key(long number, long keys) {
    return "user/" + HexFormat.of().toHexDigits(scramble(KEY_SEED + number % keys));
  }

  /**
   * The finalizer of SplitMix64. Each step can be inverted, so different numbers give different
   * keys, and no table of keys is needed.
   */
  private static long scramble(long number) {
    long bits = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }
}
