package io.quorate.bench.app;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import site.ycsb.WorkloadException;

/**
 * The program that {@link ApplicationProcess} runs. Its arguments are a {@link Store} and its
 * leader's port. For each input line with a {@link Load} and milliseconds, it prints the operations
 * per second. It exits at the end of the input, or prints the first failure and exits.
 */
public final class Application implements AutoCloseable {
  private static final int THREADS = 32;
  private static final List<String> ASYNC_KEYS =
      IntStream.range(0, 512).mapToObj(key -> "async/" + key).toList();
  private static final byte[] ASYNC_VALUE = new byte[64];

  /** The systems that are compared. */
  public enum Store {
    QUORATE,
    VALKEY,
    ETCD
  }

  /** What the application does. */
  public enum Load {
    YCSB_A,
    YCSB_B,
    ASYNC_PUTS
  }

  private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);
  private final StoreClient store;
  private final Ycsb halfReads;
  private final Ycsb mostlyReads;

  Application(StoreClient store) throws WorkloadException {
    this.store = store;
    halfReads = new Ycsb(store, 0.5);
    mostlyReads = new Ycsb(store, 0.95);
  }

  public static void main(String[] arguments) {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (Application application =
        new Application(connect(Store.valueOf(arguments[0]), Integer.parseInt(arguments[1])))) {
      application.insertRecords();
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", 2);
        System.out.println(
            application.run(Load.valueOf(words[0]), Duration.ofMillis(Long.parseLong(words[1]))));
      }
    } catch (Exception | LinkageError failure) {
      System.out.println(failure instanceof ExecutionException ? failure.getCause() : failure);
      System.exit(1);
    }
    System.exit(0); // ends the clients' threads
  }

  private static StoreClient connect(Store store, int port) {
    return switch (store) {
      case QUORATE -> new QuorateStore(port);
      case VALKEY -> new ValkeyStore(port);
      case ETCD -> new EtcdStore(port);
    };
  }

  void insertRecords() throws ExecutionException, InterruptedException {
    runAll(Ycsb.RECORDS, halfReads::insertNextRecord);
  }

  /** Returns the operations per second. */
  double run(Load load, Duration length) throws ExecutionException, InterruptedException {
    return switch (load) {
      case YCSB_A -> repeat(THREADS, length, halfReads::runOperation);
      case YCSB_B -> repeat(THREADS, length, mostlyReads::runOperation);
      case ASYNC_PUTS ->
          ASYNC_KEYS.size()
              * repeat(1, length, () -> store.putConcurrently(ASYNC_KEYS, ASYNC_VALUE));
    };
  }

  private double repeat(int threads, Duration length, Runnable step)
      throws ExecutionException, InterruptedException {
    LongAdder steps = new LongAdder();
    long startNanos = System.nanoTime();
    runAll(
        threads,
        () -> {
          do {
            step.run();
            steps.increment();
          } while (System.nanoTime() - startNanos < length.toNanos());
        });
    return steps.sum() * 1e9 / (System.nanoTime() - startNanos);
  }

  private void runAll(int copies, Runnable task) throws ExecutionException, InterruptedException {
    for (Future<?> outcome :
        pool.invokeAll(Collections.nCopies(copies, Executors.callable(task)))) {
      outcome.get();
    }
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
