package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One client writes many keys several times over, in batches and in a scattered order. Meanwhile a
 * second one writes single keys, and a third reads them.
 */
public final class LargeLoad {
  public static final int BATCH_KEYS = 500;
  public static final int PASSES = 3;
  public static final int VALUE_BYTES = 100;

  private static final int QUORUM = 1;
  private static final Duration PROBE_PAUSE = Duration.ofMillis(2);

  /** A prime above any number of keys, so that its multiples reach each key once. */
  private static final long STRIDE = 1_000_000_007;

  private LargeLoad() {}

  /** The requests of a store. */
  public interface Dialect {
    /** Writes the value to all these keys at once. */
    String batch(List<String> keys, String value, int quorum);

    /** Reads a key; null if reads are not checked. */
    @Nullable String read(String key);
  }

  /** The result of a load. */
  public record Outcome(double keysPerSecond, double longestWriteSeconds, long reads) {}

  /**
   * Loads the store.
   *
   * @param keys a multiple of {@link #BATCH_KEYS}
   * @throws CommandException when a write or a read fails
   */
  public static Outcome run(Bench bench, ReplicatedStore store, Dialect dialect, long keys)
      throws CommandException {
    Supplier<Protocol> protocols = () -> store.writes().of(QUORUM, VALUE_BYTES);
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
      return new Outcome(
          PASSES * keys / seconds,
          writer.stop().getMaxValue() / 1e9,
          reader.stop().getTotalCount());
    }
  }

  private static ThreadedClient.Source paced(ByteBuffer request) {
    return () -> {
      LockSupport.parkNanos(PROBE_PAUSE.toNanos());
      return request.duplicate();
    };
  }

  private static ByteBuffer batch(Dialect dialect, long number, long keys) {
    long first = number * BATCH_KEYS;
    String value = Character.toString('a' + (int) (first / keys)).repeat(VALUE_BYTES);
    List<String> names =
        LongStream.range(first, first + BATCH_KEYS).mapToObj(each -> key(each, keys)).toList();
    return encode(dialect.batch(names, value, QUORUM));
  }

  /** The key of the write with this number: twelve bytes, for up to a hundred million keys. */
  static String key(long number, long keys) {
    return "key" + (100_000_000 + number % keys * STRIDE % keys);
  }

  private static ByteBuffer encode(String request) {
    return ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
  }
}
