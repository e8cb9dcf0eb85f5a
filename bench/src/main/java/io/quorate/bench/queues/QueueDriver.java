package io.quorate.bench.queues;

import io.quorate.client.FencedLock;
import io.quorate.client.LockLostException;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Quorum;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Times calls of the Java client, with its default settings. The argument is a node's URL.
 *
 * <p>Each line of input has jobs, separated by commas, which run at the same time with a client
 * each. A job is {@code put|lock W COUNT BYTES MILLISECONDS}. It makes one call, and repeats that
 * call until the time has passed. A call of {@code put} is COUNT concurrent puts. {@code lock}
 * holds a lock throughout, and its call is a fenced put. The response has a line for each job, with
 * a word for each call: its milliseconds, or its failure.
 *
 * <p>This class runs with only another build's client beside it. So it has no nested class, and
 * uses only the client's released API. {@code queue_driver.py} is its counterpart.
 */
public final class QueueDriver {
  private static final Duration LOCK_TTL = Duration.ofSeconds(10);

  /** Pauses are random, so that the calls do not fall into step with the cluster's batches. */
  private static final int MAX_PAUSE_MILLIS = 200;

  private final QuorateClient client;
  private final String prefix;

  private QueueDriver(String url, int position) {
    client = QuorateClient.connect(url);
    prefix = "java/" + position + "/";
  }

  public static void main(String[] arguments)
      throws IOException, ExecutionException, InterruptedException {
    // Other threads must not keep the process alive after an error.
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> System.exit(1));
    ExecutorService threads = Executors.newCachedThreadPool();
    List<QueueDriver> drivers = new ArrayList<>();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<Future<List<String>>> jobs = new ArrayList<>();
      for (String job : line.split(",", -1)) {
        if (drivers.size() == jobs.size()) {
          drivers.add(new QueueDriver(arguments[0], drivers.size()));
        }
        QueueDriver driver = drivers.get(jobs.size());
        jobs.add(threads.submit(() -> driver.run(job)));
      }
      for (Future<List<String>> job : jobs) {
        System.out.println(String.join(" ", job.get()));
      }
    }
    System.exit(0);
  }

  private List<String> run(String job) throws InterruptedException {
    String[] words = job.split(" ", -1);
    Quorum quorum = words[1].equals("default") ? Quorum.DEFAULT : Quorum.parse(words[1]);
    int count = Integer.parseInt(words[2]);
    byte[] value = new byte[Integer.parseInt(words[3])];
    ThreadLocalRandom.current().nextBytes(value);
    Duration length = Duration.ofMillis(Long.parseLong(words[4]));
    return words[0].equals("lock")
        ? repeatUnderLock(value, length)
        : repeat(() -> putAll(count, value, quorum), length);
  }

  private void putAll(int count, byte[] value, Quorum quorum) {
    CompletableFuture<?>[] puts = new CompletableFuture<?>[count];
    for (int key = 0; key < count; key++) {
      puts[key] = client.async().write(Operation.put(prefix + key, value), quorum);
    }
    CompletableFuture.allOf(puts).join();
  }

  /** Each lock has a new name, because the last one may not have been released. */
  private List<String> repeatUnderLock(byte[] value, Duration length) throws InterruptedException {
    List<String> outcomes = new ArrayList<>();
    try (FencedLock lock = client.lock(prefix + UUID.randomUUID(), LOCK_TTL)) {
      outcomes.addAll(repeat(() -> lock.write(Operation.put(prefix + "fenced", value)), length));
    } catch (LockLostException lost) {
      outcomes.add("lock_lost");
    } catch (QuorateException failure) {
      outcomes.add(name(failure));
    }
    return outcomes;
  }

  private static List<String> repeat(Runnable call, Duration length) throws InterruptedException {
    long startNanos = System.nanoTime();
    List<String> outcomes = new ArrayList<>(List.of(time(call)));
    while (System.nanoTime() - startNanos < length.toNanos()) {
      Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS));
      outcomes.add(time(call));
    }
    return outcomes;
  }

  private static String time(Runnable call) {
    long startNanos = System.nanoTime();
    try {
      call.run();
      return Double.toString((System.nanoTime() - startNanos) / 1e6);
    } catch (QuorateException failure) {
      return name(failure);
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof QuorateException failure) {
        return name(failure);
      }
      throw wrapped;
    }
  }

  private static String name(QuorateException failure) {
    return failure.code().orElse(failure.getClass().getSimpleName());
  }
}
