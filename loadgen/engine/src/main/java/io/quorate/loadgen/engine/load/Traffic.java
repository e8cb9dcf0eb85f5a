package io.quorate.loadgen.engine.load;

import io.netty.buffer.ByteBuf;
import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the reads and writes of a mix on a number of workers. Several runs follow one another on
 * the same connections: a warm-up, then the measured one. Nothing here but the recording grows with
 * a run's length.
 */
public final class Traffic implements AutoCloseable {
  private static final int LEADER = 0;

  /** How much longer than the leader's timeout a client waits for a response. */
  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(2);

  /** Gives reads other random numbers than writes, though both use the same seed. */
  private static final long READS_SALT = 0x5DEECE66DL;

  /**
   * The nodes to load, and the load.
   *
   * @param quorum the {@code w} of every write; null: the leader's own
   * @param timeout how long the leader may take to confirm a write
   */
  public record Config(
      NodeUrl leader,
      List<NodeUrl> followers,
      int workers,
      Mix mix,
      @Nullable Integer quorum,
      Duration timeout) {

    /** How long to wait for any response. */
    Duration responseTimeout() {
      return timeout.plus(RESPONSE_SLACK);
    }

    /** The leader, then the followers. */
    List<NodeUrl> nodes() {
      return Stream.concat(Stream.of(leader), followers.stream()).toList();
    }
  }

  private final HttpClient client;
  private final Config config;
  private final WriteLog log;
  private final List<NodeUrl> nodes;
  private final Protocol protocol;
  private final SplittableRandom random;
  private final List<Worker> workers;

  /** The current run. Only the event loop uses this and the fields below. */
  private PassRecording recording = new PassRecording();

  private @Nullable Pacer pace;
  private long writesBegun;
  private boolean stopped;

  /** A load on Quorate. */
  public Traffic(HttpClient client, Config config, WriteLog log) {
    this(client, config, log, new QuorateProtocol(client, log, config));
  }

  public Traffic(HttpClient client, Config config, WriteLog log, Protocol protocol) {
    this.client = client;
    this.config = config;
    this.log = log;
    this.protocol = protocol;
    nodes = config.nodes();
    random = new SplittableRandom(log.workload().seed() ^ READS_SALT);
    workers =
        IntStream.range(0, config.workers())
            .mapToObj(each -> new Worker(this, nodes.size()))
            .toList();
  }

  /**
   * Changes the {@code w} of the writes of the following runs. Thread-safe.
   *
   * @param zones null for the cluster's default
   */
  public void setQuorum(int quorum, @Nullable Integer zones) {
    client.loop().execute(() -> protocol.setQuorum(quorum, zones));
  }

  /** Each worker sends its next request when the previous one has completed. */
  public CompletableFuture<RunResult> closedLoop(Quota quota, PassRecording into) {
    return run(new ClosedLoop(this, client.loop(), quota), into);
  }

  /** Starts requests on schedule, on any free worker; they queue while none is free. */
  public CompletableFuture<RunResult> openLoop(
      ResumableSchedule schedule, Quota quota, PassRecording into) {
    return run(new OpenLoop(this, client.loop(), schedule, quota), into);
  }

  private CompletableFuture<RunResult> run(Pacer next, PassRecording into) {
    client
        .loop()
        .execute(
            () -> {
              recording = into;
              writesBegun = 0;
              pace = next;
              next.start(workers);
            });
    return next.done();
  }

  /** Starts no further request, so the current run ends with those in flight. Thread-safe. */
  public void finish() {
    client.loop().execute(this::stopPacing);
  }

  private void stopPacing() {
    if (pace != null) {
      pace.stopped();
    }
  }

  /** The recording of the current run. */
  PassRecording recording() {
    return recording;
  }

  /** The current time, by the clock that also times the responses. */
  long nanoTime() {
    return client.nanoTime();
  }

  WriteLog log() {
    return log;
  }

  /** How many writes the current run has started. */
  long writesBegun() {
    return writesBegun;
  }

  Connection connect(int node) {
    return protocol.connect(nodes.get(node));
  }

  /** Logs how a write has ended. Returns the kind of its failure, or null. */
  @Nullable String endWrite(long number, Response response) {
    String failure = protocol.endWrite(number, response);
    if (failure != null) {
      log.unconfirmed(number);
    }
    return failure;
  }

  /** Draws the next request for a worker, encodes it, and returns the number of its node. */
  int encodeNext(Worker worker, ByteBuf out) {
    Workload workload = log.workload();
    double reads = config.mix().reads();
    if (reads > 0 && random.nextDouble() < reads) {
      worker.setWriteNumber(Workload.NO_NUMBER);
      int node = nodeToReadFrom();
      protocol.encodeRead(node, workload.keys().key(random.nextDouble()), out);
      return node;
    }
    long number = log.begin();
    writesBegun++;
    worker.setWriteNumber(number);
    protocol.encodeWrite(number, out);
    return LEADER;
  }

  /** Draws a request that is due but will never be sent, and counts it as failed. */
  void drop() {
    double reads = config.mix().reads();
    if (reads > 0 && random.nextDouble() < reads) {
      recording.reads().dropped();
    } else {
      writesBegun++;
      recording.writes().dropped();
    }
  }

  private int nodeToReadFrom() {
    Sweep.ReadFrom from = config.mix().readFrom();
    return switch (from) {
      case LEADER -> LEADER;
      case FOLLOWERS -> random.nextInt(LEADER + 1, nodes.size());
      case BOTH -> random.nextInt(nodes.size());
    };
  }

  void onIdle(Worker worker, boolean succeeded) {
    if (!stopped && pace != null) {
      pace.onIdle(worker, succeeded);
    }
  }

  boolean isStopped() {
    return stopped;
  }

  /**
   * Closes the connections, and returns when nothing more will be recorded. Later responses are
   * ignored, and an unfinished run never completes. Do not call this on the event loop.
   */
  @Override
  public void close() {
    CompletableFuture.runAsync(this::stop, client.loop()).join();
  }

  private void stop() {
    if (!stopped) {
      stopped = true;
      stopPacing();
      workers.forEach(Worker::close);
    }
  }
}
