package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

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
  private static final long KEY_SEED = 0x9e3779b97f4a7c15L;

  private LargeLoad() {}

  /** The requests of a store. */
  public interface Dialect {
    /** Writes all these keys at once. */
    String batch(Map<String, String> values, int quorum);

    /** Reads a key; null if reads are not checked. */
    @Nullable String read(String key);
  }

  /** The result of a load. */
  public record Outcome(double fillSeconds, double keysPerSecond, double longestWriteSeconds) {}

  /**
   * Loads the store.
   *
   * @param keys a multiple of {@link #BATCH_KEYS}
   * @throws CommandException when a write or a read fails
   */
  public static Outcome run(Bench bench, ReplicatedStore store, Dialect dialect, long keys)
      throws CommandException {
    Supplier<Protocol> protocols = () -> store.writes().of(QUORUM, PROBE_BYTES);
    ByteBuffer write = protocols.get().requests().get(0);
    String read = dialect.read(Requests.keys().findFirst().orElseThrow());
    try (ThreadedClient batches = new ThreadedClient(bench, store.name(), store.port());
        ThreadedClient writer = new ThreadedClient(bench, store.name(), store.port());
        ThreadedClient reader = new ThreadedClient(bench, store.name(), store.port())) {
      send(batches, protocols.get(), write.duplicate()); // the key exists from here on
      writer.start(protocols.get(), paced(write));
      if (read != null) {
        reader.start(protocols.get(), paced(encode(read)));
      }
      long startNanos = System.nanoTime();
      long batchesPerPass = keys / BATCH_KEYS;
      batches.start(protocols.get(), batches(dialect, 0, batchesPerPass, keys));
      batches.await();
      double fillSeconds = (System.nanoTime() - startNanos) / 1e9;
      batches.start(
          protocols.get(), batches(dialect, batchesPerPass, PASSES * batchesPerPass, keys));
      batches.await();
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      double longestWriteSeconds = writer.stop().getMaxValue() / 1e9;
      reader.stop(); // throws if a read has failed
      send(batches, protocols.get(), encode(dialect.batch(Map.of(LAST_KEY, LAST_VALUE), QUORUM)));
      return new Outcome(fillSeconds, PASSES * keys / seconds, longestWriteSeconds);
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

  private static void send(ThreadedClient client, Protocol protocol, ByteBuffer request)
      throws CommandException {
    Iterator<ByteBuffer> once = List.of(request).iterator();
    client.start(protocol, () -> once.hasNext() ? once.next() : null);
    client.await();
  }

  /** The batches with numbers from {@code first} to just before {@code end}. */
  private static ThreadedClient.Source batches(Dialect dialect, long first, long end, long keys) {
    PrimitiveIterator.OfLong numbers = LongStream.range(first, end).iterator();
    return () -> numbers.hasNext() ? batch(dialect, numbers.nextLong(), keys) : null;
  }

  private static ThreadedClient.Source paced(ByteBuffer request) {
    return () -> {
      LockSupport.parkNanos(PROBE_PAUSE.toNanos());
      return request.duplicate();
    };
  }

  private static ByteBuffer batch(Dialect dialect, long number, long keys) {
    Map<String, String> values = new LinkedHashMap<>();
    for (long write = number * BATCH_KEYS; write < (number + 1) * BATCH_KEYS; write++) {
      values.put(key(write, keys), value(write, keys));
    }
    return encode(dialect.batch(values, QUORUM));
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

  private static ByteBuffer encode(String request) {
    return ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
  }
}
