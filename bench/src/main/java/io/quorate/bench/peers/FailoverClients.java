package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.HttpConnection;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that write continuously. Each stays with a server that accepts its writes, and moves to
 * the next when a write fails.
 */
public final class FailoverClients implements AutoCloseable {
  private static final int CLIENTS = 16;
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(500);
  private static final Duration POLL = Duration.ofMillis(2);
  private static final Duration CONFIRMED_TIMEOUT = Duration.ofSeconds(60);

  private final Bench bench;
  private final KillableCluster servers;

  /** When the latest confirmed write was sent, and when it was confirmed. */
  private final AtomicLong sentNanos = new AtomicLong(System.nanoTime());

  private final AtomicLong confirmedNanos = new AtomicLong(System.nanoTime());
  private volatile boolean stopped;

  private FailoverClients(Bench bench, KillableCluster servers) {
    this.bench = bench;
    this.servers = servers;
  }

  public static FailoverClients start(Bench bench, KillableCluster servers) {
    FailoverClients clients = new FailoverClients(bench, servers);
    for (int client = 0; client < CLIENTS; client++) {
      clients.write(client, client, clients.connection(client));
    }
    return clients;
  }

  private HttpConnection connection(int server) {
    List<NodeUrl> urls = servers.urls();
    return bench.client().connection(urls.get(server % urls.size()), RESPONSE_TIMEOUT);
  }

  /** Sends the next write once this one has completed. */
  private void write(int client, int server, HttpConnection connection) {
    if (stopped) {
      connection.close();
      return;
    }
    CompletableFuture<Response> pending = connection.submit(servers.put(client));
    pending.thenAcceptAsync(
        response -> {
          if (response.status() == Response.OK) {
            recordConfirmation(response);
            write(client, server, connection);
          } else {
            connection.close();
            write(client, server + 1, connection(server + 1));
          }
        },
        bench.client().loop());
  }

  private void recordConfirmation(Response response) {
    if (response.sentNanos() - sentNanos.get() > 0) {
      sentNanos.set(response.sentNanos());
      confirmedNanos.set(response.arrivedNanos());
    }
  }

  /**
   * Waits until a write sent after {@code nanos} is confirmed, and returns the time of
   * confirmation.
   */
  public long confirmedAfter(long nanos) throws CommandException {
    long deadlineNanos = System.nanoTime() + CONFIRMED_TIMEOUT.toNanos();
    while (sentNanos.get() - nanos <= 0) {
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "no write was confirmed for " + CONFIRMED_TIMEOUT.toSeconds() + " s");
      }
      bench.pause(POLL);
    }
    return confirmedNanos.get();
  }

  @Override
  public void close() {
    stopped = true;
  }
}
