package io.quorate.http.forward;

import com.fasterxml.jackson.core.JsonParser;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.Identity;
import java.io.IOException;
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
    loop.execute(this::check);
  }

  private void check() {
    String url = unreachedUrl.get();
    if (url == null) {
      checkLater();
    } else {
      new OwnRequest(HttpMethod.GET, "/v1/status", "", (code, status) -> onStatus(url, status))
          .send(url, connections, loop);
    }
  }

  private void onStatus(String url, String status) {
    if (isOfOriginal(status)) {
      found.accept(
          "DATA_DIR is a copy of that of "
              + url
              + ", which is running: start this node with an empty one");
    } else {
      checkLater();
    }
  }

  private void checkLater() {
    loop.schedule(this::check, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** A process that has run for longer than this one is another process. */
  private boolean isOfOriginal(String status) {
    boolean sameData = false;
    boolean older = false;
    try (JsonParser json = JsonText.FACTORY.createParser(status)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        switch (name) {
          case "incarnation" ->
              sameData = identity.incarnationHex().equals(json.getValueAsString());
          case "uptime_ms" -> older = json.getValueAsLong() > identity.uptimeMillis();
          default -> json.skipChildren();
        }
      }
    } catch (IOException noStatus) {
      return false;
    }
    return sameData && older;
  }
}
