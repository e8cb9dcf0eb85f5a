package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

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

  /**
   * Keeps rejected clients from taking the CPU time that an election needs. The closed loop adds 20
   * ms of its own.
   */
  private static final Duration RETRY_PAUSE = Duration.ofMillis(30);

  /** With {@link #RESPONSE_TIMEOUT}, limits the probes in flight to about 120. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(5);

  private static final Duration CONFIRMED_TIMEOUT = Duration.ofSeconds(60);

  private final Bench bench;
  private final KillableCluster servers;

  /** A write of each key. The last key is that of the probes. */
  private final List<byte[]> puts;

  private final ClosedLoad load;

  /** What the latest call of {@link #confirmedAfter} waits for. */
  private volatile FirstConfirmation awaited = new FirstConfirmation(System.nanoTime());

  private FailoverClients(Bench bench, KillableCluster servers) {
    this.bench = bench;
    this.servers = servers;
    puts = IntStream.rangeClosed(0, CLIENTS).mapToObj(servers::put).toList();
    AtomicInteger firstServer = new AtomicInteger();
    ClosedLoad.Clients clients =
        new ClosedLoad.Clients(
            "the cluster", CLIENTS, () -> new MovingConnection(firstServer.getAndIncrement()));
    load =
        new ClosedLoad(
            bench, clients, number -> puts.get((int) (number % CLIENTS)), ClosedLoad.ENDLESS);
  }

  public static FailoverClients start(Bench bench, KillableCluster servers) {
    return new FailoverClients(bench, servers);
  }

  private HttpConnection connection(int server) {
    List<NodeUrl> urls = servers.urls();
    return bench.client().connection(urls.get(server % urls.size()), RESPONSE_TIMEOUT);
  }

  /** Sends one write on a connection of its own, to a key that no client uses. */
  private void probe(int server) {
    HttpConnection connection = connection(server);
    connection
        .submit(Unpooled.wrappedBuffer(puts.get(CLIENTS)))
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
    load.close();
  }

  /** Moves to the next server after each failure. Confined to the event loop. */
  private final class MovingConnection implements Connection {
    private int server;
    private Connection current;

    MovingConnection(int server) {
      this.server = server;
      current = connection(server);
    }

    @Override
    public void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse) {
      current.send(request, keepsBody, response -> receive(response, onResponse));
    }

    private void receive(Response response, Consumer<Response> onResponse) {
      awaited.offer(response);
      if (response.status() == Response.OK) {
        onResponse.accept(response);
        return;
      }
      current.close();
      server++;
      current = connection(server);
      bench
          .client()
          .loop()
          .schedule(() -> onResponse.accept(response), RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
      current.close();
    }
  }
}
