package io.quorate.loadgen.load;

import io.netty.buffer.ByteBuf;
import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.HttpConnectionHandler;
import io.quorate.loadgen.client.NodeUrl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the reads and writes of a mix on a number of lanes. Several runs follow one another on the
 * same connections: a warm-up, then the measured one. Nothing here but the recording grows with a
 * run's length.
 */
public final class Traffic implements AutoCloseable {
  private static final int LEADER = 0;

  /** How much longer than the leader's timeout a client waits for an answer. */
  private static final Duration ANSWER_SLACK = Duration.ofSeconds(2);

  /** Gives reads other random numbers than writes, though both use the same seed. */
  private static final long READS_SALT = 0x5DEECE66DL;

  /**
   * The nodes to load, and the load.
   *
   * @param quorum the {@code w} of every write; null: the leader's own
   * @param timeout how long the leader may take to confirm a write
   * @param answerLimit how long to wait for an answer of any kind
   */
  public record Shape(
      NodeUrl leader,
      List<NodeUrl> followers,
      int lanes,
      Mix mix,
      @Nullable Integer quorum,
      Duration timeout,
      Duration answerLimit) {

    public Shape(
        NodeUrl leader,
        List<NodeUrl> followers,
        int lanes,
        Mix mix,
        @Nullable Integer quorum,
        Duration timeout) {
      this(leader, followers, lanes, mix, quorum, timeout, timeout.plus(ANSWER_SLACK));
    }
  }

  private final HttpClient client;
  private final Shape shape;
  private final WriteLog log;
  private final List<NodeUrl> nodes = new ArrayList<>();
  private final LoadRequests requests;
  private final SplittableRandom random;
  private final List<Lane> lanes;

  /** The current run. Only the event loop uses this and the fields below. */
  private PassRecording recording = new PassRecording();

  private @Nullable Pace pace;
  private long writesBegun;
  private boolean stopped;

  public Traffic(HttpClient client, Shape shape, WriteLog log) {
    this.client = client;
    this.shape = shape;
    this.log = log;
    nodes.add(shape.leader());
    nodes.addAll(shape.followers());
    Workload workload = log.workload();
    requests =
        new LoadRequests(
            nodes, client.fields(), workload.keys().keys(), shape.quorum(), shape.timeout());
    random = new SplittableRandom(workload.seed() ^ READS_SALT);
    lanes =
        IntStream.range(0, shape.lanes()).mapToObj(each -> new Lane(this, nodes.size())).toList();
  }

  /** Each lane sends its next request when the last has been answered. */
  public CompletableFuture<RunEnd> closed(Quota quota, PassRecording into) {
    return run(new ClosedLoop(this, client.loop(), quota), into);
  }

  /** Requests start as the schedule says, on whichever lane is free; until one is, they wait. */
  public CompletableFuture<RunEnd> open(ArrivalSchedule schedule, Quota quota, PassRecording into) {
    return run(new OpenLoop(this, client.loop(), schedule, quota), into);
  }

  private CompletableFuture<RunEnd> run(Pace next, PassRecording into) {
    client
        .loop()
        .execute(
            () -> {
              recording = into;
              writesBegun = 0;
              pace = next;
              next.start(lanes);
            });
    return next.done();
  }

  /** Lets the requests of the run under way end, and sends no more. From any thread. */
  public void end() {
    client
        .loop()
        .execute(
            () -> {
              if (pace != null) {
                pace.end();
              }
            });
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

  /** How many writes the run under way has begun. */
  long writesBegun() {
    return writesBegun;
  }

  HttpConnectionHandler connect(int node) {
    return client.connection(nodes.get(node), shape.answerLimit());
  }

  /** Draws the next request for a lane, encodes it, and returns the number of its node. */
  int encodeNext(Lane lane, ByteBuf out) {
    Workload workload = log.workload();
    double reads = shape.mix().reads();
    if (reads > 0 && random.nextDouble() < reads) {
      lane.carries(Workload.NO_NUMBER);
      int node = nodeToReadFrom();
      requests.get(node, workload.keys().key(random.nextDouble()), out);
      return node;
    }
    long number = log.begin();
    writesBegun++;
    lane.carries(number);
    requests.put(workload.key(number), workload.value(number), out);
    return LEADER;
  }

  /** Draws a request that is due but will never be sent, and counts it as failed. */
  void drop() {
    double reads = shape.mix().reads();
    if (reads > 0 && random.nextDouble() < reads) {
      recording.reads().dropped();
    } else {
      writesBegun++;
      recording.writes().dropped();
    }
  }

  private int nodeToReadFrom() {
    Sweep.ReadFrom from = shape.mix().readFrom();
    return switch (from) {
      case LEADER -> LEADER;
      case FOLLOWERS -> random.nextInt(LEADER + 1, nodes.size());
      case BOTH -> random.nextInt(nodes.size());
    };
  }

  void free(Lane lane, boolean succeeded) {
    if (!stopped && pace != null) {
      pace.free(lane, succeeded);
    }
  }

  boolean isStopped() {
    return stopped;
  }

  /**
   * Closes the connections, and returns when nothing more will be recorded. Later answers are
   * ignored, and a run under way never completes. Do not call this on the event loop.
   */
  @Override
  public void close() {
    CompletableFuture.runAsync(this::stop, client.loop()).join();
  }

  private void stop() {
    if (!stopped) {
      stopped = true;
      if (pace != null) {
        pace.stopped();
      }
      lanes.forEach(Lane::close);
    }
  }
}
