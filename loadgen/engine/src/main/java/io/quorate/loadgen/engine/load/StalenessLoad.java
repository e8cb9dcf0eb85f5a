package io.quorate.loadgen.engine.load;

import io.netty.channel.EventLoop;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one value at a time. After each confirmation, immediately reads the key from a random
 * follower and, if the write is not visible there yet, waits until it is. Records this wait as the
 * read latency: 0 if the write was visible at once.
 */
public final class StalenessLoad implements AutoCloseable {
  private static final long FAILED_PAUSE_MILLIS = 20;
  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(2);

  /** A confirmed write. */
  private record Written(String key, Revision version, long confirmedNanos) {}

  private final EventLoop loop;
  private final HttpConnection leader;
  private final List<HttpConnection> followers;
  private final String putSuffix;
  private final String timeoutParameter;
  private final WriteLog log;
  private final Quota quota;
  private final PassRecording recording;
  private final SplittableRandom random;
  private final AtomicLong stale = new AtomicLong();
  private final CompletableFuture<RunResult> done = new CompletableFuture<>();
  private long startNanos;
  private long begun;
  private boolean ending;

  /**
   * @param quorum the {@code w} of every write
   * @param zones null for the cluster's default
   * @param timeout how long the leader may take to confirm a write, and a follower to apply it
   */
  public StalenessLoad(
      HttpClient client,
      NodeUrl leader,
      List<NodeUrl> followers,
      int quorum,
      @Nullable Integer zones,
      Duration timeout,
      WriteLog log,
      Quota quota,
      PassRecording recording) {
    Duration limit = timeout.plus(RESPONSE_SLACK);
    this.loop = client.loop();
    this.leader = client.connection(leader, limit);
    this.followers = followers.stream().map(node -> client.connection(node, limit)).toList();
    this.timeoutParameter = "timeout=" + timeout.toMillis() + "ms";
    this.putSuffix =
        QuorateProtocol.quorumQuery(quorum, zones)
            + timeoutParameter
            + " HTTP/1.1\r\ncontent-length: ";
    this.log = log;
    this.quota = quota;
    this.recording = recording;
    this.random = new SplittableRandom(log.workload().seed() + quorum);
  }

  /** Runs until the quota is used up. */
  public CompletableFuture<RunResult> start() {
    loop.execute(
        () -> {
          startNanos = System.nanoTime();
          write();
        });
    return done;
  }

  /** How many reads missed their write at first and saw it later. */
  public long stale() {
    return stale.get();
  }

  private void write() {
    long elapsedNanos = System.nanoTime() - startNanos;
    @Nullable String full =
        log.isFull() ? "more than " + WriteLog.MAX_UNCONFIRMED + " writes failed" : null;
    if (ending || full != null || quota.isUsedUp(begun, elapsedNanos)) {
      done.complete(new RunResult(elapsedNanos / 1e9, null, full));
      return;
    }
    begun++;
    long number = log.begin();
    String key = log.workload().keyName(log.workload().key(number));
    byte[] value = log.workload().value(number);
    LoadRequest request =
        new LoadRequest("PUT /v1/kv/" + key + putSuffix + value.length + "\r\n", value);
    recording.writes().sent();
    leader.send(request, false, response -> onWriteResponse(number, key, response));
  }

  private void onWriteResponse(long number, String key, Response response) {
    Revision version = response.version();
    if (response.status() != Response.OK || version == null) {
      log.unconfirmed(number);
      recording.writes().failed(response.kind());
      writeLater();
      return;
    }
    log.confirmed(number, version);
    recording.writes().succeeded(response.arrivedNanos() - response.sentNanos());
    int follower = random.nextInt(followers.size());
    Written written = new Written(key, version, response.arrivedNanos());
    recording.reads().sent();
    read(follower, key, "?consistency=local", first -> onFirstRead(follower, written, first));
  }

  private void read(int follower, String key, String query, Consumer<Response> callback) {
    LoadRequest request = LoadRequest.get("/v1/kv/" + key + query);
    followers.get(follower).send(request, false, callback);
  }

  /** Handles the response to the read that directly followed the write. */
  private void onFirstRead(int follower, Written written, Response response) {
    if (response.status() != Response.OK && response.status() != Response.NOT_FOUND) {
      failed(response);
      return;
    }
    Revision observed = response.version();
    if (observed != null && observed.compareTo(written.version()) >= 0) {
      recording.reads().succeeded(0);
      write();
      return;
    }
    read(
        follower,
        written.key(),
        "?min_version=" + written.version() + "&" + timeoutParameter,
        later -> onAwaitedRead(written, later));
  }

  private void onAwaitedRead(Written written, Response response) {
    if (response.status() == Response.OK) {
      stale.incrementAndGet();
      recording.reads().succeeded(response.arrivedNanos() - written.confirmedNanos());
      write();
    } else {
      failed(response);
    }
  }

  private void failed(Response response) {
    recording.reads().failed(response.kind());
    writeLater();
  }

  private void writeLater() {
    loop.schedule(this::write, FAILED_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Closes the connections. */
  @Override
  public void close() {
    loop.execute(() -> ending = true);
    leader.close();
    followers.forEach(HttpConnection::close);
  }
}
