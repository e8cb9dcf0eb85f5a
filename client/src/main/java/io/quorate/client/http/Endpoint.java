package io.quorate.client.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** What the blocking and the pipelined connections know about one URL. Thread-safe. */
final class Endpoint {
  private static final int MAX_IDLE = 64;

  /** After this time, a connection does without a look-up, if an earlier one has had a result. */
  static final long REPEATED_LOOK_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Looks up a host name, which can neither be interrupted nor be given a timeout. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final NodeUrl url;
  private final Resolver resolver;
  private final BlockingDeque<Connection> idle = new LinkedBlockingDeque<>(MAX_IDLE);

  /** The blocking connections that are open, idle or not. */
  private final Set<Connection> open = ConcurrentHashMap.newKeySet();

  private volatile boolean aborted;
  private final AtomicInteger failures = new AtomicInteger();
  private volatile boolean pipelining;

  /** The addresses that have failed, the most recent one last. Guarded by this. */
  private final List<InetAddress> suspects = new ArrayList<>();

  /** The latest look-up. Guarded by this. */
  private @Nullable CompletableFuture<List<InetAddress>> lookUp;

  /** The result of the last look-up that had one. Guarded by this. */
  private List<InetAddress> known = List.of();

  Endpoint(NodeUrl url, Resolver resolver) {
    this.url = url;
    this.resolver = resolver;
  }

  NodeUrl url() {
    return url;
  }

  /** The host's addresses, in the order in which to try them. Concurrent callers share a thread. */
  synchronized CompletableFuture<List<InetAddress>> addresses() {
    if (lookUp == null || lookUp.isDone()) {
      var result = new CompletableFuture<List<InetAddress>>();
      if (url.isAddress()) {
        resolve(result);
      } else {
        resolveInBackground(result);
      }
      lookUp = result;
    }
    return lookUp;
  }

  /** What stands in for a look-up that is slow. Empty if none has had a result. */
  synchronized List<InetAddress> knownAddresses() {
    return suspectsLast(known);
  }

  private void resolveInBackground(CompletableFuture<List<InetAddress>> result) {
    try {
      Threads.daemon("resolver", () -> resolve(result)).start();
    } catch (OutOfMemoryError noThread) {
      if (known.isEmpty()) {
        result.completeExceptionally(new UnknownHostException("no thread is free for the look-up"));
      } else {
        result.complete(knownAddresses());
      }
    }
  }

  private void resolve(CompletableFuture<List<InetAddress>> result) {
    try {
      result.complete(remember(List.of(resolver.resolve(url.socketHost()))));
    } catch (UnknownHostException | RuntimeException | Error unknown) {
      result.completeExceptionally(new UnknownHostException("the host name is unknown"));
    }
  }

  private synchronized List<InetAddress> remember(List<InetAddress> addresses) {
    known = addresses;
    return knownAddresses();
  }

  private List<InetAddress> suspectsLast(List<InetAddress> addresses) {
    suspects.retainAll(addresses);
    List<InetAddress> ordered = new ArrayList<>(addresses);
    ordered.removeAll(suspects);
    ordered.addAll(suspects);
    return ordered;
  }

  /** Makes new connections try this address last. */
  synchronized void suspect(InetAddress address) {
    suspects.remove(address);
    suspects.add(address);
  }

  /** The time to connect to one address, so that a silent one leaves time for the others. */
  static int connectMillis(long deadlineNanos, int addressesLeft) {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) / addressesLeft;
    return (int) Math.min(Integer.MAX_VALUE, Math.max(1, millis));
  }

  /**
   * Distrusts all idle connections, because whatever has broken one may have dropped them silently.
   */
  void onConnectionFailed(InetAddress address) {
    suspect(address);
    failures.incrementAndGet();
    closeIdle();
  }

  /** A pipelined connection is trusted if this count has not changed since its last response. */
  int failures() {
    return failures.get();
  }

  /**
   * Learns whether a node or a proxy is at the other end. Proxies serve pipelined requests one at a
   * time. They either name themselves, or drop the node's hop-by-hop headers.
   */
  void onResponse(Response response) {
    String connection = response.header("connection");
    if (!connection.equals("close")) {
      pipelining =
          connection.equals("keep-alive")
              && !response.header("keep-alive").isEmpty()
              && response.header("server").isEmpty()
              && response.header("via").isEmpty();
    }
  }

  boolean supportsPipelining() {
    return pipelining;
  }

  /** Takes an idle blocking connection; null if there is none. */
  @Nullable Connection acquire() {
    Connection connection = idle.pollLast();
    while (connection != null && !connection.isReusable()) {
      connection.close();
      connection = idle.pollLast();
    }
    return connection;
  }

  void release(Connection connection) {
    if (!idle.offerLast(connection)) {
      connection.close();
    }
  }

  void closeIdle() {
    for (Connection connection = idle.poll(); connection != null; connection = idle.poll()) {
      connection.close();
    }
  }

  void onOpened(Connection connection) {
    open.add(connection);
    if (aborted) {
      connection.close();
    }
  }

  void onClosed(Connection connection) {
    open.remove(connection);
  }

  /** Closes all blocking connections, and any that are opened later. */
  void abort() {
    aborted = true;
    for (Connection connection : open) {
      connection.close();
    }
  }
}
