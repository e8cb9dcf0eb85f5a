package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Protocol;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs the load generator's closed loop with the requests and connections of any system. The loop
 * counts every request as a write.
 */
public final class ClosedLoad implements AutoCloseable {
  static final Quota ENDLESS = new Quota(Long.MAX_VALUE, Long.MAX_VALUE);

  private static final Duration STALL_LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(50);

  /** The loop requires a URL and a workload, which {@link Requests} ignores. */
  private static final NodeUrl NO_URL = new NodeUrl(LocalCluster.HOST, 1);

  private static final Workload NO_WORKLOAD = Workload.uniform(0, 1, Workload.MIN_VALUE_BYTES);

  /**
   * The clients of a load, each with a connection of its own.
   *
   * @param server its name in messages
   * @param connector called on the event loop
   */
  public record Clients(String server, int count, Supplier<Connection> connector) {}

  /**
   * The outcome of a load whose requests have all succeeded.
   *
   * @param latencies in nanoseconds
   */
  public record Result(double seconds, Histogram latencies) {
    double perSecond() {
      return latencies.getTotalCount() / seconds;
    }
  }

  private final Bench bench;
  private final String server;
  private final Requests requests;
  private final Traffic traffic;
  private final PassRecording recording = new PassRecording();
  private final CompletableFuture<RunResult> end;

  /**
   * Starts the load.
   *
   * @param encoder returns the request of each number, from 0. Called on the event loop.
   */
  ClosedLoad(Bench bench, Clients clients, LongFunction<byte[]> encoder, Quota quota) {
    this.bench = bench;
    server = clients.server();
    requests = new Requests(clients.connector(), encoder);
    Traffic.Config config =
        new Traffic.Config(NO_URL, List.of(), clients.count(), Mix.WRITES, null, STALL_LIMIT);
    traffic = new Traffic(bench.client(), config, new WriteLog(NO_WORKLOAD), requests);
    end = traffic.closedLoop(quota, recording);
  }

  /** Starts a load, and returns like {@link #await}. */
  public static Result run(Bench bench, Clients clients, LongFunction<byte[]> encoder, Quota quota)
      throws CommandException {
    try (ClosedLoad load = new ClosedLoad(bench, clients, encoder, quota)) {
      return load.await();
    }
  }

  /** Sends no further request, and returns like {@link #await}. */
  Result finish() throws CommandException {
    traffic.finish();
    return await();
  }

  /**
   * Waits until the last request has its response.
   *
   * @throws CommandException when a response was wrong or missing, or the user requested a stop
   */
  private Result await() throws CommandException {
    String stalled = server + " has not responded for " + STALL_LIMIT.toSeconds() + " s";
    while (!end.isDone() && requests.firstFailure == null) {
      long before = recording.count();
      bench.pause(POLL);
      bench.await(
          () -> end.isDone() || requests.firstFailure != null || recording.count() > before,
          STALL_LIMIT,
          POLL,
          stalled);
    }
    String failure = requests.firstFailure;
    if (failure != null) {
      throw CommandException.failed(server + ": " + failure);
    }
    return new Result(end.join().seconds(), recording.writes().histogram());
  }

  @Override
  public void close() {
    traffic.close();
  }

  private static final class Requests implements Protocol {
    private final Supplier<Connection> connector;
    private final LongFunction<byte[]> encoder;

    /** Written by the event loop alone. */
    private volatile @Nullable String firstFailure;

    Requests(Supplier<Connection> connector, LongFunction<byte[]> encoder) {
      this.connector = connector;
      this.encoder = encoder;
    }

    @Override
    public Connection connect(NodeUrl node) {
      return connector.get();
    }

    @Override
    public void encodeWrite(long number, ByteBuf out) {
      out.writeBytes(encoder.apply(number));
    }

    @Override
    public @Nullable String endWrite(long number, Response response) {
      if (response.status() == Response.OK) {
        return null;
      }
      if (firstFailure == null) {
        firstFailure = response.describe();
      }
      return response.kind();
    }

    @Override
    public void setQuorum(int quorum, @Nullable Integer zones) {
      throw new UnsupportedOperationException("each request names its quorum");
    }

    @Override
    public void encodeRead(int node, int key, ByteBuf out) {
      throw new UnsupportedOperationException("the mix has only writes");
    }
  }
}
