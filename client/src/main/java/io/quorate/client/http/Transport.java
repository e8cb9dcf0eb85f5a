package io.quorate.client.http;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends single requests to single nodes, over pooled connections. Never retries, and never follows
 * a redirect. Thread-safe.
 */
public final class Transport implements AutoCloseable {
  private static final int MAX_IDLE_PER_NODE = 64;

  /** Ends requests that take too long. A socket's own timeout does not cover writes. */
  private static final ScheduledThreadPoolExecutor TIMER = newTimer();

  private final Credentials credentials;
  private final Map<NodeUrl, BlockingDeque<Connection>> idle = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** The part of an exchange that follows the head of the response. */
  private interface Receiver<T> {
    T receive(StreamedResponse response) throws IOException;
  }

  public Transport(Credentials credentials) {
    this.credentials = credentials;
  }

  private static ScheduledThreadPoolExecutor newTimer() {
    var timer = new ScheduledThreadPoolExecutor(1, task -> Threads.daemon("timer", task));
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(1, TimeUnit.MINUTES);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /**
   * Sends a request, and waits for its whole response.
   *
   * @throws NotSentException if the node has not seen the request
   * @throws IOException if it may have
   */
  public Response send(NodeUrl node, Request request, Duration timeout) throws IOException {
    return send(node, request, credentials.token(), timeout);
  }

  /** As {@link #send(NodeUrl, Request, Duration)}, without the token. */
  public Response sendAnonymously(NodeUrl node, Request request, Duration timeout)
      throws IOException {
    return send(node, request, "", timeout);
  }

  private Response send(NodeUrl node, Request request, String token, Duration timeout)
      throws IOException {
    BlockingDeque<Connection> pool =
        idle.computeIfAbsent(node, first -> new LinkedBlockingDeque<>(MAX_IDLE_PER_NODE));
    Connection connection = pool.pollLast();
    while (connection != null && !connection.isReusable()) {
      connection.close();
      connection = pool.pollLast();
    }
    connection = connection == null ? open(node) : connection;
    Response response = exchange(connection, request, token, timeout, StreamedResponse::readAll);
    if (!pool.offerLast(connection) || closed) {
      connection.close();
    }
    return response;
  }

  /**
   * Sends a request on a connection of its own, and waits for the head of the response.
   *
   * @param timeout for the head, and then for each read of the body
   */
  public StreamedResponse stream(NodeUrl node, Request request, Duration timeout)
      throws IOException {
    Connection connection = open(node);
    return exchange(
        connection,
        request,
        credentials.token(),
        timeout,
        response -> {
          connection.limitSilence(timeout);
          return response;
        });
  }

  private static Connection open(NodeUrl node) throws NotSentException {
    try {
      return new Connection(node);
    } catch (IOException noSocket) {
      throw new NotSentException(noSocket);
    }
  }

  private <T> T exchange(
      Connection connection, Request request, String token, Duration timeout, Receiver<T> receiver)
      throws IOException {
    AtomicBoolean late = new AtomicBoolean();
    ScheduledFuture<?> deadline =
        TIMER.schedule(
            () -> {
              late.set(true);
              connection.close();
            },
            timeout.toNanos(),
            TimeUnit.NANOSECONDS);
    boolean connected = false;
    try {
      connection.connect(credentials);
      connected = true;
      return receiver.receive(connection.exchange(request, token));
    } catch (IOException failed) {
      connection.close();
      IOException cause =
          late.get()
              ? new SocketTimeoutException("no response within " + timeout.toMillis() + " ms")
              : failed;
      throw connected ? cause : new NotSentException(cause);
    } finally {
      deadline.cancel(false);
    }
  }

  /** Why a request failed, in one line: the message of the root cause. */
  public static String reason(Throwable failure) {
    String message = rootCause(failure).getMessage();
    return message == null
        ? rootCause(failure).getClass().getSimpleName()
        : message.replaceAll("[\\s\\p{Cntrl}]+", " ");
  }

  static Throwable rootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : rootCause(cause);
  }

  /** Closes the idle connections. The others close when their request ends. */
  @Override
  public void close() {
    closed = true;
    idle.values().forEach(pool -> pool.forEach(Connection::close));
  }
}
