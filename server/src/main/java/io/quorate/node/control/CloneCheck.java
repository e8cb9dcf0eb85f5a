package io.quorate.node.control;
import io.quorate.http.forward.OwnRequest;
import io.quorate.http.forward.LeaderConnections;

import com.fasterxml.jackson.core.JsonParser;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.Identity;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this node is a clone of one that is running. No leader contacts a clone, so it
 * would stand for election in its original's name, without the writes that the original has
 * acknowledged since. Runs on the loop of the node's core.
 *
 * @param unreachedUrl the URL that the node's data belongs to, while no leader makes contact; else
 *     null
 * @param found receives the reason why this node must stop
 */
public record CloneCheck(
    Identity identity,
    Supplier<@Nullable String> unreachedUrl,
    LeaderConnections connections,
    EventLoop loop,
    Consumer<String> found) {

  private static final long PAUSE_MILLIS = 1_000;

  /** Checks now, and again for as long as the node runs. */
  public void start() {
    loop.execute(this::poll);
  }

  /** Checks one URL, and waits briefly for the result. Not on the loop. */
  public void checkNow(String url) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    loop.execute(() -> check(url, () -> done.complete(true)));
    done.completeOnTimeout(false, PAUSE_MILLIS, TimeUnit.MILLISECONDS).join();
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
    new OwnRequest(
            HttpMethod.GET,
            "/v1/status",
            "",
            (code, status) -> {
              if (isOfOriginal(status, sentMillis)) {
                found.accept(
                    "DATA_DIR is a copy of that of "
                        + url
                        + ", which is running: start this node with an empty one");
              }
              then.run();
            })
        .send(url, connections, loop);
  }

  private void checkLater() {
    loop.schedule(this::poll, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** This process would have reported an uptime between that at the request and that now. */
  private boolean isOfOriginal(String status, long sentMillis) {
    boolean sameData = false;
    boolean otherProcess = false;
    try (JsonParser json = JsonText.FACTORY.createParser(status)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        switch (name) {
          case "incarnation" ->
              sameData = identity.incarnationHex().equals(json.getValueAsString());
          case "uptime_ms" ->
              otherProcess =
                  json.getValueAsLong() < sentMillis
                      || json.getValueAsLong() > identity.uptimeMillis();
          default -> json.skipChildren();
        }
      }
    } catch (IOException noStatus) {
      return false;
    }
    return sameData && otherProcess;
  }
}
