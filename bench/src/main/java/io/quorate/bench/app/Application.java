package io.quorate.bench.app;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
  private static final List<String> SAME_KEY = Collections.nCopies(ASYNC_KEYS.size(), "one-key");
  private static final byte[] VALUE = new byte[64];
  private static final Duration LOCK_HOLD = Duration.ofMillis(1);
  private static final int SCAN_THREADS = 8;
  private static final int SCAN_RECORDS = 50;

  /** The clients that are compared. */
  public enum Store {
    QUORATE("Quorate", ""),
    JEDIS("Valkey", "Jedis"),
    LETTUCE("Valkey", "Lettuce"),
    JETCD("etcd", "jetcd"),
    ZOOKEEPER("ZooKeeper", "");

    private final String system;
    private final String client;

    Store(String system, String client) {
      this.system = system;
      this.client = client;
    }

    /** The system and its client, as reports name them. */
    public String label() {
      return label("");
    }

    /** The same with a {@link Load#variant}. */
    public String label(String variant) {
      String details =
          Stream.of(client, variant)
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(", "));
      return details.isEmpty() ? system : system + " (" + details + ")";
    }
  }

  /** What the application does. A client runs only the loads whose interface it implements. */
  public enum Load {
    YCSB_A,
    YCSB_B,
    ASYNC_PUTS,
    BATCHED_PUTS("batch"),
    ONE_KEY,
    BATCHED_ONE_KEY("batch"),
    COUNTER,
    ALONE,
    LOCK,
    TRANSFER,
    TRANSFER_WITH_BACKOFF("backoff"),
    SCAN,
    WATCH,
    SHARED_WATCH("shared");

    private final String variant;

    Load() {
      this("");
    }

    Load(String variant) {
      this.variant = variant;
    }

    /** How this load differs from the one before it, in a word; empty unless it is a variant. */
    public String variant() {
      return variant;
    }
  }

  private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);
  private final StoreClient store;
  private final Ycsb halfReads;
  private final Ycsb mostlyReads;
  private final AtomicInteger lockHolders = new AtomicInteger();

  Application(StoreClient store) throws WorkloadException {
    this.store = store;
    halfReads = new Ycsb(store, 0.5);
    mostlyReads = new Ycsb(store, 0.95);
  }

  /** An application in this JVM, for the leader of Quorate at this port of loopback. */
  public static Application ofQuorate(int port) throws WorkloadException {
    return new Application(new QuorateStore(port));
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
      case JEDIS -> new JedisStore(port);
      case LETTUCE -> new LettuceStore(port);
      case JETCD -> new EtcdStore(port);
      case ZOOKEEPER -> new ZooKeeperStore(port);
    };
  }

  /** Inserts the records that YCSB and the scans read. */
  public void insertRecords() throws ExecutionException, InterruptedException {
    runAll(Ycsb.RECORDS, halfReads::insertNextRecord);
  }

  /** Returns the operations per second. */
  public double run(Load load, Duration length) throws ExecutionException, InterruptedException {
    return switch (load) {
      case YCSB_A -> repeat(THREADS, length, halfReads::runOperation);
      case YCSB_B -> repeat(THREADS, length, mostlyReads::runOperation);
      case ASYNC_PUTS -> puts(ASYNC_KEYS, as(PipeliningClient.class)::putConcurrently, length);
      case BATCHED_PUTS -> puts(ASYNC_KEYS, as(BatchClient.class)::putBatch, length);
      case ONE_KEY -> puts(SAME_KEY, as(PipeliningClient.class)::putConcurrently, length);
      case BATCHED_ONE_KEY -> puts(SAME_KEY, as(BatchClient.class)::putBatch, length);
      case COUNTER -> repeat(THREADS, length, () -> as(DataClient.class).increment("counter"));
      case ALONE -> repeat(1, length, () -> store.put("alone", VALUE));
      case LOCK ->
          repeat(THREADS, length, () -> as(LockingClient.class).withLock("lock", this::holdLock));
      case TRANSFER -> transfers(as(LockingClient.class)::transfer, length);
      case TRANSFER_WITH_BACKOFF ->
          transfers(as(OptimisticClient.class)::transferWithBackoff, length);
      case SCAN -> repeat(SCAN_THREADS, length, this::scan);
      case WATCH -> watchedPuts(WatchedKey.open(as(CoordinationClient.class)), length);
      case SHARED_WATCH -> watchedPuts(WatchedKey.openShared(as(CoordinationClient.class)), length);
    };
  }

  private <T extends StoreClient> T as(Class<T> operations) {
    return operations.cast(store);
  }

  private double puts(List<String> keys, BiConsumer<List<String>, byte[]> method, Duration length)
      throws ExecutionException, InterruptedException {
    return keys.size() * repeat(1, length, () -> method.accept(keys, VALUE));
  }

  private void holdLock() {
    if (lockHolders.incrementAndGet() > 1) {
      throw new IllegalStateException("the lock has two holders");
    }
    try {
      Thread.sleep(LOCK_HOLD.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    lockHolders.decrementAndGet();
  }

  private double transfers(BiConsumer<String, String> method, Duration length)
      throws ExecutionException, InterruptedException {
    Accounts accounts = new Accounts(store);
    double perSecond = repeat(THREADS, length, () -> accounts.transfer(method));
    accounts.requireSameTotal();
    return perSecond;
  }

  /**
   * YCSB's keys are {@code user} and a hash below 9.3e18, so hundreds follow each of these starts.
   */
  private void scan() {
    String from = "user" + ThreadLocalRandom.current().nextInt(100, 850);
    int records = as(CoordinationClient.class).scan("user", from, SCAN_RECORDS);
    if (records != SCAN_RECORDS) {
      throw new IllegalStateException("a scan returned " + records + " records");
    }
  }

  private double watchedPuts(WatchedKey key, Duration length)
      throws ExecutionException, InterruptedException {
    try (key) {
      return repeat(1, length, key::put);
    }
  }

  /**
   * Returns the rate until the first thread ends. After that the load is no longer complete, and a
   * single thread that pauses between its attempts would lower the rate of all.
   */
  private double repeat(int threads, Duration length, Runnable step)
      throws ExecutionException, InterruptedException {
    LongAdder steps = new LongAdder();
    CompletableFuture<Double> perSecond = new CompletableFuture<>();
    long startNanos = System.nanoTime();
    runAll(
        threads,
        () -> {
          do {
            step.run();
            steps.increment();
          } while (System.nanoTime() - startNanos < length.toNanos());
          perSecond.complete(steps.sum() * 1e9 / (System.nanoTime() - startNanos));
        });
    return perSecond.get();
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
    store.close();
  }
}
