package io.quorate.loadgen.play;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls the cluster's events until interrupted, so that a saved session has a timeline. */
final class TimelineRecorder implements Runnable {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** Consecutive responses overlap, even if a poll between them times out. */
  static final Request RECENT_EVENTS = Request.get("/v1/events?timeline=true&since=12s");

  private final Transport transport;
  private final Supplier<Optional<NodeUrl>> node;
  private final SessionLog log;

  TimelineRecorder(Transport transport, Supplier<Optional<NodeUrl>> node, SessionLog log) {
    this.transport = transport;
    this.node = node;
    this.log = log;
  }

  @Override
  public void run() {
    try {
      while (true) {
        poll();
        Thread.sleep(INTERVAL.toMillis());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Records the latest events now. Any thread may call this. */
  void poll() {
    latest().ifPresent(json -> log.add("events", json));
  }

  /** The latest events as JSON, which this does not record; empty if no node responds. */
  Optional<String> latest() {
    return node.get().flatMap(this::read);
  }

  private Optional<String> read(NodeUrl url) {
    try {
      Response response = transport.send(url, RECENT_EVENTS, TIMEOUT);
      return response.status() == HttpURLConnection.HTTP_OK
          ? Optional.of(response.text())
          : Optional.empty();
    } catch (IOException noResponse) {
      // The node was killed or paused. The next poll uses another one.
      return Optional.empty();
    }
  }
}
