package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Closed loops with a thread and a blocking socket for each connection, as in most applications.
 * Every response is checked. Unlike {@link ClosedLoopClient}, a server wakes a thread for each one.
 */
public final class ThreadedClient implements AutoCloseable {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int SIGNIFICANT_DIGITS = 3;

  private final Bench bench;
  private final String server;
  private final int port;
  private final List<Loop> loops = new ArrayList<>();
  private volatile boolean ending;

  /** The requests of one connection. */
  public interface Source {
    /** The next request, or null after the last. */
    @Nullable ByteBuffer next();
  }

  /** Opens no connection yet. The server is on loopback, and has this name in messages. */
  public ThreadedClient(Bench bench, String server, int port) {
    this.bench = bench;
    this.server = server;
    this.port = port;
  }

  /**
   * Loads a server with random requests, on one connection for each protocol, and returns their
   * latencies in nanoseconds. Each request follows a random pause of up to {@code maxPause}.
   */
  static Histogram run(
      Bench bench,
      String server,
      int port,
      List<Protocol> protocols,
      Duration maxPause,
      Duration length)
      throws CommandException {
    try (ThreadedClient client = new ThreadedClient(bench, server, port)) {
      for (int seed = 0; seed < protocols.size(); seed++) {
        List<ByteBuffer> requests = protocols.get(seed).requests();
        SplittableRandom random = new SplittableRandom(seed);
        client.start(
            protocols.get(seed),
            () -> {
              if (!maxPause.isZero()) {
                LockSupport.parkNanos(random.nextLong(maxPause.toNanos()));
              }
              return requests.get(random.nextInt(requests.size())).clear();
            });
      }
      bench.pause(length);
      return client.stop();
    }
  }

  /** Starts a loop on a new connection and thread. */
  public void start(Protocol protocol, Source requests) throws CommandException {
    try {
      Loop loop = new Loop(new BlockingConnection(port, protocol), requests);
      loops.add(loop);
      loop.thread.start();
    } catch (IOException failed) {
      throw CommandException.failed(server + ": " + failed.getMessage());
    }
  }

  /** Ends the loops after their current requests, and returns like {@link #await}. */
  public Histogram stop() throws CommandException {
    ending = true;
    return await();
  }

  /**
   * Waits until the loops have ended, and returns the latencies of all requests in nanoseconds.
   *
   * @throws CommandException when a response was wrong or missing, or the user requested a stop
   */
  public Histogram await() throws CommandException {
    Histogram all = new Histogram(SIGNIFICANT_DIGITS);
    for (Loop loop : loops) {
      while (!loop.awaitEnd()) {
        bench.pause(Duration.ZERO);
        if (System.nanoTime() - loop.respondedNanos > RESPONSE_TIMEOUT.toNanos()) {
          throw CommandException.failed(
              server
                  + " left a request without a response for "
                  + RESPONSE_TIMEOUT.toSeconds()
                  + " s");
        }
      }
      Exception failure = loop.failure;
      if (failure != null) {
        throw CommandException.failed(server + ": " + failure.getMessage());
      }
      all.add(loop.latencies);
    }
    return all;
  }

  @Override
  public void close() {
    ending = true;
    // An interrupt also closes the connection that the thread is waiting for.
    loops.forEach(loop -> loop.thread.interrupt());
  }

  private final class Loop {
    private final Thread thread;
    private final Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    private volatile long respondedNanos = System.nanoTime();
    private volatile @Nullable Exception failure;

    Loop(BlockingConnection connection, Source requests) {
      this.thread = new Thread(() -> run(connection, requests), "client");
    }

    private void run(BlockingConnection connection, Source requests) {
      try (connection) {
        for (ByteBuffer next = requests.next(); next != null && !ending; next = requests.next()) {
          latencies.recordValue(connection.exchange(next));
          respondedNanos = System.nanoTime();
        }
      } catch (IOException | RuntimeException failed) {
        failure = failed;
      }
    }

    boolean awaitEnd() throws CommandException {
      try {
        thread.join(POLL.toMillis());
        return !thread.isAlive();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw CommandException.failed(StopSignal.STOPPED);
      }
    }
  }
}
