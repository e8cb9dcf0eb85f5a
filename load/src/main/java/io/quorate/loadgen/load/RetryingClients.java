package io.quorate.loadgen.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Offers a store more than it can serve. Requests are due at a fixed rate, whether or not earlier
 * ones have ended. Each occupies a client with a connection of its own, which retries until the
 * request succeeds. A request that is due while all clients are busy is dropped.
 *
 * <p>Any thread may call the methods. Only the event loop changes the state.
 */
public final class RetryingClients implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(2);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /** More requests per second than any client can send. */
  private static final double UNLIMITED_RATE = 1e9;

  /** One client's connection. Called on the event loop, with one request at a time. */
  public interface Connection {
    /**
     * Sends the request of this number.
     *
     * @param onEnd called later, on the event loop, with the kind of failure, or null for success
     */
    void send(long number, Consumer<@Nullable String> onEnd);

    void close();
  }

  private final EventLoop loop;
  private final LongSupplier clock;
  private final Supplier<Connection> connector;
  private final Future<?> ticker;
  private final SplittableRandom random = new SplittableRandom(0);
  private final List<Connection> connections = new ArrayList<>();
  private final ArrayDeque<Connection> idle = new ArrayDeque<>();
  private final AtomicLong succeeded = new AtomicLong();
  private final Map<String, Long> failures = new ConcurrentHashMap<>();

  /** Clients that wait for a response or pause before a retry. */
  private final AtomicInteger busy = new AtomicInteger();

  private double perSecond;

  /** Zero while the load is stopped. */
  private int maxClients;

  /** Requests that have become due since the last tick, and have not begun. */
  private double due;

  private long lastTickNanos;
  private long nextNumber;

  /** Sends nothing until a load is offered. */
  public RetryingClients(EventLoop loop, LongSupplier clock, Supplier<Connection> connector) {
    this.loop = loop;
    this.clock = clock;
    this.connector = connector;
    this.ticker = loop.scheduleWithFixedDelay(this::tick, 0, TICK.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Changes the rate. Requests that have begun go on. */
  public void offer(double requestsPerSecond, int clients) {
    loop.execute(
        () -> {
          perSecond = requestsPerSecond;
          maxClients = clients;
          due = 0;
          lastTickNanos = clock.getAsLong();
        });
  }

  /** Changes to a closed loop: each client begins a request when its last one has succeeded. */
  public void keepBusy(int clients) {
    offer(UNLIMITED_RATE, clients);
  }

  /** Ends the load and its retries. Requests in flight still get their responses. */
  public void stop() {
    offer(0, 0);
  }

  public long succeeded() {
    return succeeded.get();
  }

  /** How many attempts have failed, by the kind of failure. */
  public Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  public boolean isIdle() {
    return busy.get() == 0;
  }

  private void tick() {
    long nowNanos = clock.getAsLong();
    double fractionOfNext = due % 1;
    due = fractionOfNext + perSecond * (nowNanos - lastTickNanos) / 1e9;
    lastTickNanos = nowNanos;
    beginDue();
  }

  private void beginDue() {
    while (due >= 1 && busy.get() < maxClients) {
      due--;
      busy.incrementAndGet();
      attempt(idle.isEmpty() ? connect() : idle.pop(), nextNumber++, FIRST_PAUSE.toNanos());
    }
  }

  private Connection connect() {
    Connection connection = connector.get();
    connections.add(connection);
    return connection;
  }

  private void attempt(Connection connection, long number, long pauseNanos) {
    if (maxClients == 0) {
      release(connection);
      return;
    }
    connection.send(
        number,
        failure -> {
          if (failure == null) {
            succeeded.incrementAndGet();
            release(connection);
          } else {
            failures.merge(failure, 1L, Long::sum);
            retry(connection, number, pauseNanos);
          }
        });
  }

  private void retry(Connection connection, long number, long pauseNanos) {
    long nextPauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE.toNanos());
    loop.schedule(
        () -> attempt(connection, number, nextPauseNanos),
        random.nextLong(pauseNanos / 2, pauseNanos),
        TimeUnit.NANOSECONDS);
  }

  private void release(Connection connection) {
    idle.push(connection);
    busy.decrementAndGet();
    beginDue();
  }

  @Override
  public void close() {
    stop();
    ticker.cancel(false);
    loop.execute(() -> connections.forEach(Connection::close));
  }
}
