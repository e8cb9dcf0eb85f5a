package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
 * One client writes many keys several times over, in batches and in a scattered order. Each write
 * has a new random length, which is the same for every store. Meanwhile a second one writes single
 * keys, and a third reads them.
 */
public final class LargeLoad {
  public static final int BATCH_KEYS = 500;
  public static final int PASSES = 3;

  private static final int MIN_VALUE_BYTES = 50;
  private static final int MAX_VALUE_BYTES = 150;
  private static final int PROBE_BYTES = 100;
  private static final int QUORUM = 1;
  private static final Duration PROBE_PAUSE = Duration.ofMillis(2);

  /** A prime above any number of keys, so that its multiples reach each key once. */
  private static final long STRIDE = 1_000_000_007;

  private LargeLoad() {}

  /** The requests of a store. */
  public interface Dialect {
    /** Writes all these keys at once. */
    String batch(Map<String, String> values, int quorum);

    /** Reads a key; null if reads are not checked. */
    @Nullable String read(String key);
  }

  /** The result of a load. */
  public record Outcome(double keysPerSecond, double longestWriteSeconds) {}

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
      // The key exists from here on.
      Iterator<ByteBuffer> first = List.of(write.duplicate()).iterator();
      batches.start(protocols.get(), () -> first.hasNext() ? first.next() : null);
      batches.await();
      writer.start(protocols.get(), paced(write));
      if (read != null) {
        reader.start(protocols.get(), paced(encode(read)));
      }
      long startNanos = System.nanoTime();
      PrimitiveIterator.OfLong numbers = LongStream.range(0, PASSES * keys / BATCH_KEYS).iterator();
      batches.start(
          protocols.get(),
          () -> numbers.hasNext() ? batch(dialect, numbers.nextLong(), keys) : null);
      batches.await();
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      Outcome outcome = new Outcome(PASSES * keys / seconds, writer.stop().getMaxValue() / 1e9);
      reader.stop(); // throws if a read has failed
      return outcome;
    }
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

  /** The key of the write with this number: twelve bytes, for up to a hundred million keys. */
  static String key(long number, long keys) {
    return "key" + (100_000_000 + number % keys * STRIDE % keys);
  }

  private static ByteBuffer encode(String request) {
    return ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
  }
}
