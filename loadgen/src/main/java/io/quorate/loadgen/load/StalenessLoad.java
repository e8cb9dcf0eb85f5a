package io.quorate.loadgen.load;

import io.netty.channel.EventLoop;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.HttpConnectionHandler;
import io.quorate.loadgen.client.KeyVersion;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one value after the other. After each answer it reads the key from a random follower at
 * once, and if that does not show the write yet, waits until it does. Records this time as the
 * latency of a read: 0 if the follower shows the write at once.
 */
public final class StalenessLoad implements AutoCloseable {
  private static final long FAILED_PAUSE_MILLIS = 20;
  private static final Duration ANSWER_SLACK = Duration.ofSeconds(2);

  /** A write that was answered. */
  private record Written(String key, KeyVersion version, long answeredNanos) {}

  private final EventLoop loop;
  private final HttpConnectionHandler leader;
  private final List<HttpConnectionHandler> followers;
  private final String terms;
  private final String wait;
  private final WriteLog log;
  private final Quota quota;
  private final PassRecording recording;
  private final SplittableRandom random;
  private final AtomicLong stale = new AtomicLong();
  private final CompletableFuture<RunEnd> done = new CompletableFuture<>();
  private long startNanos;
  private long begun;
  private boolean ending;

  /**
   * @param quorum the {@code w} of every write
   * @param timeout how long the leader may take to confirm a write, and a follower to show it
   */
  public StalenessLoad(
      HttpClient client,
      NodeUrl leader,
      List<NodeUrl> followers,
      int quorum,
      Duration timeout,
      WriteLog log,
      Quota quota,
      PassRecording recording) {
    Duration limit = timeout.plus(ANSWER_SLACK);
    this.loop = client.loop();
    this.leader = client.connection(leader, limit);
    this.followers = followers.stream().map(node -> client.connection(node, limit)).toList();
    this.wait = "timeout=" + timeout.toMillis() + "ms";
    this.terms = "?w=" + quorum + "&" + wait + " HTTP/1.1\r\ncontent-length: ";
    this.log = log;
    this.quota = quota;
    this.recording = recording;
    this.random = new SplittableRandom(log.workload().seed() + quorum);
  }

  /** Runs until the quota is used up. */
  public CompletableFuture<RunEnd> start() {
    loop.execute(
        () -> {
          startNanos = System.nanoTime();
          write();
        });
    return done;
  }

  /** How many reads did not show their write at once, and did later. */
  public long stale() {
    return stale.get();
  }

  private void write() {
    long elapsedNanos = System.nanoTime() - startNanos;
    @Nullable String full =
        log.isFull() ? "more than " + WriteLog.MOST_UNCONFIRMED + " writes failed" : null;
    if (ending || full != null || quota.isUsedUp(begun, elapsedNanos)) {
      done.complete(new RunEnd(elapsedNanos / 1e9, null, full));
      return;
    }
    begun++;
    long number = log.begin();
    String key = Workload.keyName(log.workload().key(number));
    byte[] value = log.workload().value(number);
    Request request = new Request("PUT /v1/kv/" + key + terms + value.length + "\r\n", value);
    recording.writes().sent();
    leader.send(request, false, answer -> written(number, key, answer));
  }

  private void written(long number, String key, Response answer) {
    KeyVersion version = answer.version();
    if (answer.status() != Response.OK || version == null) {
      log.unconfirmed(number);
      recording.writes().failed(answer.kind());
      writeLater();
      return;
    }
    log.confirmed(number, version);
    recording.writes().succeeded(answer.arrivedNanos() - answer.sentNanos());
    int follower = random.nextInt(followers.size());
    Written written = new Written(key, version, answer.arrivedNanos());
    recording.reads().sent();
    read(follower, key, "", seen -> seen(follower, written, seen));
  }

  private void read(int follower, String key, String query, Consumer<Response> then) {
    Request request = Request.get("/v1/kv/" + key + query);
    followers.get(follower).send(request, false, then);
  }

  /** The follower has answered the read that was sent at once. */
  private void seen(int follower, Written written, Response answer) {
    if (answer.status() != Response.OK && answer.status() != Response.NOT_FOUND) {
      failed(answer);
      return;
    }
    KeyVersion shown = answer.version();
    if (shown != null && shown.compareTo(written.version()) >= 0) {
      recording.reads().succeeded(0);
      write();
      return;
    }
    read(
        follower,
        written.key(),
        "?min_version=" + written.version() + "&" + wait,
        later -> shown(written, later));
  }

  private void shown(Written written, Response answer) {
    if (answer.status() == Response.OK) {
      stale.incrementAndGet();
      recording.reads().succeeded(answer.arrivedNanos() - written.answeredNanos());
      write();
    } else {
      failed(answer);
    }
  }

  private void failed(Response answer) {
    recording.reads().failed(answer.kind());
    writeLater();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // what runs later checks whether it is over
  private void writeLater() {
    loop.schedule(this::write, FAILED_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Lets the write under way end, and begins no more. */
  public void end() {
    loop.execute(() -> ending = true);
  }

  /** Closes the connections. */
  @Override
  public void close() {
    end();
    leader.close();
    followers.forEach(HttpConnectionHandler::close);
  }
}
