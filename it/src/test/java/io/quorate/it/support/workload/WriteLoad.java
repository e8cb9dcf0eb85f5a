package io.quorate.it.support.workload;

import io.quorate.client.Revision;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.client.WriteTarget;
import io.quorate.it.support.util.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Closed-loop clients that write random keys until they reach the write count or are stopped. The
 * responses are kept, and recorded in a history. After a failed write, a client pauses briefly and
 * continues.
 *
 * <p>Outside the soak, a load without a write count is paced. It runs at full speed while a test
 * waits for its writes, and for a second afterwards, in which the test usually injects its fault.
 * Otherwise its clients pause after each write, and leave the CPU to the nodes that start.
 */
public final class WriteLoad implements AutoCloseable {

  private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(100);
  private static final long PAUSE_NANOS = 20_000_000;
  private static final long FULL_SPEED_NANOS = 1_000_000_000;

  /**
   * What is written.
   *
   * @param writes of all clients together
   * @param quorums each write picks one at random; if there are none, the default applies
   * @param deletePercent the percentage of writes that are deletes
   * @param seed of keys, quorums and deletes
   */
  public record Shape(
      String keyPrefix,
      int keys,
      int clients,
      long writes,
      List<Integer> quorums,
      int deletePercent,
      long seed) {

    /** Prints its random seed, so that the same writes can be repeated. */
    public static Shape of(String keyPrefix, int keys, int clients, Integer... quorums) {
      long seed = System.nanoTime();
      System.out.println("seed of the writes to " + keyPrefix + ": " + seed);
      return new Shape(keyPrefix, keys, clients, Long.MAX_VALUE, List.of(quorums), 0, seed);
    }

    /** A random one of the keys. */
    String key(SplittableRandom random) {
      return keyPrefix + random.nextInt(keys);
    }

    /** The query of a write with a random one of the quorums. */
    String query(SplittableRandom random) {
      return quorums.isEmpty() ? "" : "w=" + quorums.get(random.nextInt(quorums.size()));
    }

    public Shape withWrites(long count) {
      return new Shape(keyPrefix, keys, clients, count, quorums, deletePercent, seed);
    }

    public Shape withDeletes(int percent) {
      return new Shape(keyPrefix, keys, clients, writes, quorums, percent, seed);
    }
  }

  /** A confirmed write and the key's resulting value, which is empty after a delete. */
  private record Confirmed(Revision revision, Optional<VersionedValue> result) {}

  private final RecordingWriter leader;
  private final Shape shape;
  private final LoadThreads clients = new LoadThreads();
  private final AtomicLong issued = new AtomicLong();
  private final Queue<Long> versions = new ConcurrentLinkedQueue<>();
  private final Queue<WriteResult> failures = new ConcurrentLinkedQueue<>();
  private final Map<String, Confirmed> newest = new ConcurrentHashMap<>();
  private volatile boolean paced;
  private volatile long lastAwaitedNanos = System.nanoTime();

  private WriteLoad(RecordingWriter leader, Shape shape) {
    this.leader = leader;
    this.shape = shape;
    paced = shape.writes() == Long.MAX_VALUE && Boolean.getBoolean("quorate.pacedLoad");
  }

  public static WriteLoad start(WriteTarget leader, Shape shape, History history) {
    return start(new RecordingWriter(leader, history), shape);
  }

  public static WriteLoad start(RecordingWriter writer, Shape shape) {
    WriteLoad load = new WriteLoad(writer, shape);
    for (int client = 0; client < shape.clients(); client++) {
      SplittableRandom random = new SplittableRandom(shape.seed() + client);
      load.clients.start(() -> load.write(random));
    }
    return load;
  }

  private void write(SplittableRandom random) {
    while (!clients.isStopping()) {
      long number = issued.getAndIncrement();
      if (number >= shape.writes()) {
        return;
      }
      String key = shape.key(random);
      String query = shape.query(random);
      if (random.nextInt(100) < shape.deletePercent()) {
        recordResult(key, leader.delete(key, query), Optional.empty());
      } else {
        String value = "write " + number + " of seed " + shape.seed();
        recordResult(key, leader.put(key, value, query), Optional.of(value));
      }
      if (paced && System.nanoTime() - lastAwaitedNanos > FULL_SPEED_NANOS) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void recordResult(String key, WriteResult response, Optional<String> value) {
    if (response.status() != 200) {
      failures.add(response);
      LockSupport.parkNanos(PAUSE_NANOS);
      return;
    }
    versions.add(response.version());
    Optional<VersionedValue> result =
        value.map(written -> new VersionedValue(written, response.epoch(), response.version()));
    newest.merge(
        key,
        new Confirmed(new Revision(response.epoch(), response.version()), result),
        (known, other) -> known.revision().compareTo(other.revision()) > 0 ? known : other);
  }

  /** The versions of all confirmed writes, in the order of their responses. */
  public List<Long> versions() {
    return List.copyOf(versions);
  }

  /** All writes that got no response, or a status other than 200. */
  public List<WriteResult> failures() {
    return List.copyOf(failures);
  }

  /**
   * The expected value of each written key, provided that no write failed: that of its newest
   * confirmed write.
   */
  public Map<String, Optional<VersionedValue>> newest() {
    Map<String, Optional<VersionedValue>> result = new ConcurrentHashMap<>();
    newest.forEach((key, confirmed) -> result.put(key, confirmed.result()));
    return result;
  }

  /** For a test of races between a catch-up and new writes. */
  public void keepFullSpeed() {
    paced = false;
  }

  /** Waits for {@code more} further confirmed writes. */
  public void awaitConfirmed(int more) {
    int before = versions.size();
    Eventually.present(
        more + " more writes are confirmed; failed: " + failures,
        () -> {
          lastAwaitedNanos = System.nanoTime();
          return versions.size() >= before + more ? versions : null;
        });
  }

  /** Waits until all clients have finished. */
  public void awaitCompletion() {
    clients.await(FINISH_TIMEOUT);
  }

  /** Stops the clients after their current writes. */
  public void stop() {
    clients.requestStop();
    awaitCompletion();
  }

  @Override
  public void close() {
    clients.close();
  }
}
