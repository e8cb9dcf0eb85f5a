package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Clients that write continuously. Each stays with a server that accepts its writes, and moves to
 * the next when a write fails.
 *
 * <p>After a freeze these clients all wait for their response timeouts in step, and would notice a
 * new leader only at a multiple of the timeout. So {@link #confirmedAfter} also probes: it sends
 * single writes at a fixed rate to each server in turn, without waiting for earlier responses.
 */
public final class FailoverClients implements AutoCloseable {
  private static final int CLIENTS = 16;
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(500);

  /** Keeps rejected clients from taking the CPU time that an election needs. */
  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

  /** With {@link #RESPONSE_TIMEOUT}, limits the probes in flight to about 120. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(5);

  private static final Duration CONFIRMED_TIMEOUT = Duration.ofSeconds(60);

  private final Bench bench;
  private final KillableCluster servers;

  /** What the latest call of {@link #confirmedAfter} waits for. */
  private volatile FirstConfirmation awaited = new FirstConfirmation(System.nanoTime());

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
    connection
        .submit(servers.put(client))
        .thenAcceptAsync(
            response -> {
              awaited.offer(response);
              if (response.status() == Response.OK) {
                write(client, server, connection);
              } else {
                connection.close();
                retry(client, server + 1);
              }
            },
            bench.client().loop());
  }

  private void retry(int client, int server) {
    bench
        .client()
        .loop()
        .schedule(
            () -> write(client, server, connection(server)),
            RETRY_PAUSE.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /** Sends one write on a connection of its own, to a key that no client uses. */
  private void probe(int server) {
    HttpConnection connection = connection(server);
    connection
        .submit(servers.put(CLIENTS))
        .thenAcceptAsync(
            response -> {
              awaited.offer(response);
              connection.close();
            },
            bench.client().loop());
  }

  /**
   * Waits for the first confirmation of a write sent after {@code nanos}, and returns the time of
   * its arrival. Confirmations that arrived before this call do not count.
   */
  public long confirmedAfter(long nanos) throws CommandException {
    FirstConfirmation first = new FirstConfirmation(nanos);
    awaited = first;
    long deadlineNanos = System.nanoTime() + CONFIRMED_TIMEOUT.toNanos();
    for (int server = 0; first.arrivedNanos().isEmpty(); server++) {
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "no write was confirmed for " + CONFIRMED_TIMEOUT.toSeconds() + " s");
      }
      probe(server);
      bench.pause(PROBE_INTERVAL);
    }
    return first.arrivedNanos().orElseThrow();
  }

  @Override
  public void close() {
    stopped = true;
  }
}
