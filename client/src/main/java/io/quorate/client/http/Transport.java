package io.quorate.client.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends single requests to single nodes, over pooled connections. Never retries, and never follows
 * a redirect. Thread-safe.
 */
public final class Transport implements AutoCloseable {

  /** Stands for any longer timeout, so that deadlines do not overflow. */
  private static final long MAX_TIMEOUT_NANOS = Long.MAX_VALUE / 4;

  /** Serves the {@link Watchdog} of each connection. */
  private final ScheduledThreadPoolExecutor timer;

  private final ThreadFactory threads;
  private final Credentials credentials;
  private final Endpoint.Resolver resolver;
  private final @Nullable ProxySelector proxies;
  private final Map<NodeUrl, Endpoint> endpoints = new ConcurrentHashMap<>();
  private volatile boolean closed;
  private volatile boolean aborted;

  /** The part of an exchange that follows the head of the response. */
  private interface Receiver<T> {
    T receive(StreamedResponse response) throws IOException;
  }

  /** Connects to nodes directly. */
  public Transport(Credentials credentials) {
    this(credentials, null);
  }

  /** Connects through the HTTP proxy that the selector names first for a node, if any. */
  public Transport(Credentials credentials, @Nullable ProxySelector proxies) {
    this(credentials, proxies, task -> Threads.daemon("timer", task));
  }

  /** Takes the thread that ends late requests from this factory. */
  public Transport(
      Credentials credentials, @Nullable ProxySelector proxies, ThreadFactory threads) {
    this(credentials, proxies, threads, InetAddress::getAllByName);
  }

  Transport(
      Credentials credentials,
      @Nullable ProxySelector proxies,
      ThreadFactory threads,
      Endpoint.Resolver resolver) {
    this.threads = threads;
    this.timer = newTimer(threads);
    this.credentials = credentials;
    this.proxies = proxies;
    this.resolver = resolver;
  }

  /** The token and the TLS settings that requests use. */
  public Credentials credentials() {
    return credentials;
  }

  /** Whether the last response from this URL came straight from a node, not through a proxy. */
  public boolean supportsPipelining(NodeUrl node) {
    return endpoint(node).supportsPipelining();
  }

  Endpoint endpoint(NodeUrl url) {
    Endpoint known = endpoints.get(url);
    return known != null
        ? known
        : endpoints.computeIfAbsent(url, first -> new Endpoint(url, resolver));
  }

  private static ScheduledThreadPoolExecutor newTimer(ThreadFactory threads) {
    var timer = new ScheduledThreadPoolExecutor(1, threads);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(1, TimeUnit.MINUTES);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  private ScheduledFuture<?> schedule(Runnable task, long deadlineNanos) {
    long delayNanos = deadlineNanos - System.nanoTime();
    try {
      return timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException afterClose) {
      ScheduledThreadPoolExecutor once = newTimer(threads);
      ScheduledFuture<?> scheduled = once.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      once.shutdown();
      return scheduled;
    }
  }

  private static long nanos(Duration timeout) {
    return Math.max(0, Math.min(MAX_TIMEOUT_NANOS, TimeUnit.NANOSECONDS.convert(timeout)));
  }

  /**
   * Sends a request, and waits for its whole response.
   *
   * @throws NotSentException if the node has not seen the request
   * @throws IOException if it may have
   */
  public Response send(NodeUrl node, Request request, Duration timeout) throws IOException {
    return send(node, request, timeout, System.nanoTime());
  }

  /**
   * As {@link #send(NodeUrl, Request, Duration)}, but waits longer for a response that keeps
   * arriving at a kibibyte per second or more.
   *
   * @param cutoffNanos the {@link System#nanoTime} at which the wait for such a response ends
   */
  public Response send(NodeUrl node, Request request, Duration timeout, long cutoffNanos)
      throws IOException {
    return send(node, request, timeout, cutoffNanos, null);
  }

  /**
   * As {@link #send(NodeUrl, Request, Duration, long)}, but also waits longer while a condition
   * holds.
   *
   * @param keepWaiting polled on another thread once the timeout has passed. It must not block
   */
  public Response send(
      NodeUrl node,
      Request request,
      Duration timeout,
      long cutoffNanos,
      @Nullable BooleanSupplier keepWaiting)
      throws IOException {
    return send(node, request, credentials.token(), timeout, cutoffNanos, keepWaiting);
  }

  /** As {@link #send(NodeUrl, Request, Duration)}, without the token. */
  public Response sendAnonymously(NodeUrl node, Request request, Duration timeout)
      throws IOException {
    return send(node, request, "", timeout, System.nanoTime(), null);
  }

  private Response send(
      NodeUrl node,
      Request request,
      String token,
      Duration timeout,
      long cutoffNanos,
      @Nullable BooleanSupplier keepWaiting)
      throws IOException {
    Endpoint endpoint = endpoint(node);
    long deadlineNanos = System.nanoTime() + nanos(timeout);
    Connection idle = endpoint.acquire();
    Connection connection = idle != null ? idle : open(node, deadlineNanos);
    Response response =
        exchange(
            connection,
            deadlineNanos,
            cutoffNanos,
            keepWaiting,
            request,
            token,
            timeout,
            StreamedResponse::readAll);
    endpoint.onResponse(response);
    endpoint.release(connection);
    if (closed) {
      endpoint.closeIdle();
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
    return stream(node, request, timeout, timeout);
  }

  /**
   * As {@link #stream(NodeUrl, Request, Duration)}, with a separate limit for reads of the body.
   */
  public StreamedResponse stream(
      NodeUrl node, Request request, Duration timeout, Duration maxSilence) throws IOException {
    String token = credentials.token();
    long deadlineNanos = System.nanoTime() + nanos(timeout);
    Connection connection = open(node, deadlineNanos);
    return exchange(
        connection,
        deadlineNanos,
        deadlineNanos,
        /* keepWaiting= */ null,
        request,
        token,
        timeout,
        response -> {
          connection.watchdog().cancel();
          connection.limitSilence(maxSilence);
          return response;
        });
  }

  private Connection open(NodeUrl node, long deadlineNanos) throws NotSentException {
    try {
      Endpoint peer = endpoint(firstHop(node));
      if (aborted) {
        throw new IOException("the client is closed");
      }
      return Connection.open(node, peer, this::schedule, deadlineNanos);
    } catch (IOException failed) {
      throw new NotSentException(failed);
    }
  }

  private NodeUrl firstHop(NodeUrl node) {
    Proxy proxy =
        proxies == null
            ? Proxy.NO_PROXY
            : proxies.select(URI.create(node.scheme() + node.authority())).get(0);
    return proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress address
        ? new NodeUrl(address.getHostString(), address.getPort())
        : node;
  }

  private <T> T exchange(
      Connection connection,
      long deadlineNanos,
      long cutoffNanos,
      @Nullable BooleanSupplier keepWaiting,
      Request request,
      String token,
      Duration timeout,
      Receiver<T> receiver)
      throws IOException {
    Watchdog watchdog = connection.watchdog();
    boolean connected = false;
    try {
      arm(watchdog, deadlineNanos, cutoffNanos, keepWaiting);
      connection.handshake(credentials);
      connected = true;
      return receiver.receive(connection.exchange(request, token));
    } catch (IOException failed) {
      connection.close();
      if (!Thread.currentThread().isInterrupted()) {
        endpoint(connection.node()).onConnectionFailed(connection.address());
      }
      IOException cause =
          watchdog.hasExpired() ? SlowResponses.timeout(nanos(timeout), keepWaiting) : failed;
      throw connected ? cause : new NotSentException(cause);
    } catch (RuntimeException | Error failed) {
      connection.close();
      throw failed;
    } finally {
      watchdog.disarm();
    }
  }

  private static void arm(
      Watchdog watchdog,
      long deadlineNanos,
      long cutoffNanos,
      @Nullable BooleanSupplier keepWaiting)
      throws IOException {
    try {
      watchdog.arm(deadlineNanos, cutoffNanos, keepWaiting);
    } catch (OutOfMemoryError noThread) {
      throw new IOException("the client cannot start its timer", noThread);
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

  /** Whether {@link #close} or {@link #abort} has been called. */
  public boolean isClosed() {
    return closed;
  }

  /** Closes the idle connections. The others close when their request ends. */
  @Override
  public void close() {
    closed = true;
    timer.shutdown();
    endpoints.values().forEach(Endpoint::closeIdle);
  }

  /** As {@link #close}, but also fails the requests and streams in progress, and all later ones. */
  public void abort() {
    aborted = true;
    timer.shutdown();
    for (Endpoint endpoint : endpoints.values()) {
      endpoint.abort();
    }
  }
}
