package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpConnectionHandler;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that write all the time. Each keeps to a server that takes its writes, and asks the next
 * one when a write fails.
 */
public final class RestlessClients implements AutoCloseable {
  private static final int CLIENTS = 16;
  private static final Duration ANSWER_LIMIT = Duration.ofMillis(500);
  private static final Duration POLL = Duration.ofMillis(2);
  private static final Duration CONFIRMED_LIMIT = Duration.ofSeconds(60);

  private final Bench bench;
  private final Killable servers;

  /** When the latest confirmed write was sent, and when it was confirmed. */
  private final AtomicLong sentNanos = new AtomicLong(System.nanoTime());

  private final AtomicLong confirmedNanos = new AtomicLong(System.nanoTime());
  private volatile boolean stopped;

  private RestlessClients(Bench bench, Killable servers) {
    this.bench = bench;
    this.servers = servers;
  }

  public static RestlessClients start(Bench bench, Killable servers) {
    RestlessClients clients = new RestlessClients(bench, servers);
    for (int client = 0; client < CLIENTS; client++) {
      clients.write(client, client, clients.connection(client));
    }
    return clients;
  }

  private HttpConnectionHandler connection(int server) {
    List<NodeUrl> urls = servers.urls();
    return bench.client().connection(urls.get(server % urls.size()), ANSWER_LIMIT);
  }

  /** Sends the next write once this one has ended. */
  private void write(int client, int server, HttpConnectionHandler connection) {
    if (stopped) {
      connection.close();
      return;
    }
    CompletableFuture<Response> asked = connection.ask(servers.put(client));
    asked.thenAcceptAsync(
        answer -> {
          if (answer.status() == Response.OK) {
            note(answer);
            write(client, server, connection);
          } else {
            connection.close();
            write(client, server + 1, connection(server + 1));
          }
        },
        bench.client().loop());
  }

  private void note(Response answer) {
    if (answer.sentNanos() - sentNanos.get() > 0) {
      sentNanos.set(answer.sentNanos());
      confirmedNanos.set(answer.arrivedNanos());
    }
  }

  /** Waits until a write is confirmed that was sent later than this, and returns when it was. */
  public long confirmedAfter(long nanos) throws Refusal {
    long deadlineNanos = System.nanoTime() + CONFIRMED_LIMIT.toNanos();
    while (sentNanos.get() - nanos <= 0) {
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed("no write was confirmed for " + CONFIRMED_LIMIT.toSeconds() + " s");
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
