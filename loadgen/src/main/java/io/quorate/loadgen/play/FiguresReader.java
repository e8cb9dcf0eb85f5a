package io.quorate.loadgen.play;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the leader's stream of figures through any running node. */
final class FiguresReader implements Runnable {

  private static final long PAUSE_NANOS = 300_000_000;
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);
  private static final String DATA = "data: ";

  /**
   * A leader without followers may be partitioned from the other nodes, which may have a new
   * leader.
   */
  private static final int MAX_EVENTS_WITHOUT_FOLLOWERS = 4;

  private static final String STREAMING_FOLLOWER = "\"state\":\"streaming\"";
  private static final String ELECTION = "\"election\":{";

  private final Transport transport;
  private final Supplier<List<NodeUrl>> nodes;
  private final Consumer<String> listener;
  private volatile @Nullable NodeUrl source;
  private volatile boolean ended;

  /**
   * @param listener receives each event, as JSON
   */
  FiguresReader(Transport transport, Supplier<List<NodeUrl>> nodes, Consumer<String> listener) {
    this.transport = transport;
    this.nodes = nodes;
    this.listener = listener;
  }

  @Override
  public void run() {
    for (int attempt = 0; !ended; attempt++) {
      List<NodeUrl> running = nodes.get();
      if (!running.isEmpty()) {
        NodeUrl node = running.get(attempt % running.size());
        read(node);
        preferCandidate(node, running);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void read(NodeUrl node) {
    try (StreamedResponse response = transport.stream(node, Request.get("/v1/figures"), TIMEOUT)) {
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
      int eventsWithoutFollowers = 0;
      for (String line = lines.readLine();
          line != null && !ended && eventsWithoutFollowers < MAX_EVENTS_WITHOUT_FOLLOWERS;
          line = lines.readLine()) {
        if (line.startsWith(DATA)) {
          source = node;
          eventsWithoutFollowers =
              line.contains(STREAMING_FOLLOWER) ? 0 : eventsWithoutFollowers + 1;
          listener.accept(line.substring(DATA.length()));
        }
      }
    } catch (IOException noLeader) {
      // The next node, or the same one later, may know a leader.
    }
  }

  /** Only a candidate's status explains why there is no leader, and an empty node is none. */
  private void preferCandidate(NodeUrl node, List<NodeUrl> running) {
    NodeUrl current = source;
    if (isCandidate(node)
        && (current == null || !running.contains(current) || !isCandidate(current))) {
      source = node;
    }
  }

  private boolean isCandidate(NodeUrl node) {
    try {
      return transport.send(node, Request.get("/v1/status"), TIMEOUT).text().contains(ELECTION);
    } catch (IOException noResponse) {
      return false;
    }
  }

  /** The node that sent the latest figures, or a candidate since they ended; null before either. */
  @Nullable NodeUrl source() {
    return source;
  }

  void end() {
    ended = true;
  }
}
