package io.quorate.node.control;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.client.http.JsonObject;
import io.quorate.cluster.Identity;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects that this node's data directory is a clone of a running node's. No leader contacts a
 * clone, so the clone would start an election under the original's identity, without the writes
 * that the original has acknowledged since. Runs on the core's event loop.
 *
 * @param unreachedUrl the URL that the node's data belongs to, while no leader contacts this node;
 *     otherwise null
 * @param found receives the reason why this node must stop
 */
public record CloneCheck(
    Identity identity,
    Supplier<@Nullable String> unreachedUrl,
    LeaderConnections connections,
    EventLoop loop,
    Consumer<String> found) {

  private static final long POLL_INTERVAL_MILLIS = 1_000;

  /** Checks now, and periodically for as long as the node runs. */
  public void start() {
    loop.execute(this::poll);
  }

  /** Checks one URL, and waits briefly for the result. Must not be called on the event loop. */
  public void checkNow(String url) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    loop.execute(() -> check(url, () -> done.complete(true)));
    done.completeOnTimeout(false, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  private void poll() {
    String url = unreachedUrl.get();
    if (url == null) {
      checkLater();
    } else {
      check(url, this::checkLater);
    }
  }

  private void check(String url, Runnable then) {
    long sentMillis = identity.uptimeMillis();
    new InternalRequest(
            HttpMethod.GET,
            "/v1/status",
            "",
            (code, status) -> {
              if (isOfOriginal(status, sentMillis)) {
                found.accept(
                    "DATA_DIR is a copy of the data directory of "
                        + url
                        + ", which is running: start this node with an empty directory");
              }
              then.run();
            })
        .send(url, connections, loop);
  }

  private void checkLater() {
    loop.schedule(this::poll, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Whether the status shows the same data in another process. This process would report an uptime
   * between that at the request and the current one.
   */
  private boolean isOfOriginal(String status, long sentMillis) {
    JsonObject json = JsonObject.parse(status.getBytes(StandardCharsets.UTF_8));
    long uptimeMillis = json.getLong("uptime_ms", sentMillis);
    boolean sameData = identity.incarnationHex().equals(json.getString("incarnation"));
    boolean otherProcess = uptimeMillis < sentMillis || uptimeMillis > identity.uptimeMillis();
    return sameData && otherProcess;
  }
}
