package io.quorate.it.support.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.client.Revision;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Watches one node. When the stream ends, resumes at the next node from the last event id, as
 * browsers do.
 */
public final class Watcher implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long PAUSE_NANOS = 20_000_000;

  /**
   * A write as the change feed reports it.
   *
   * @param value null for a delete
   */
  public record Event(Revision revision, String key, @Nullable String value) {}

  private final HttpClient client = Access.client().build();
  private final List<NodeHandle> nodes;
  private final List<Event> events = new CopyOnWriteArrayList<>();
  private final AtomicInteger reconnects = new AtomicInteger();
  private final Thread thread;
  private final String name;
  private volatile boolean stopping;
  private volatile @Nullable InputStream stream;

  /**
   * The event id to resume from; empty before the first event. Only the watcher's thread uses this
   * field.
   */
  private String lastId = "";

  /** Watches from the first write on. */
  public Watcher(List<NodeHandle> nodes, NodeHandle first) {
    this.nodes = nodes;
    this.name = "watch of " + first.name();
    this.thread = new Thread(() -> watch(nodes.indexOf(first)), name);
    thread.start();
  }

  public String name() {
    return name;
  }

  public List<Event> events() {
    return List.copyOf(events);
  }

  /** How often the watcher has reconnected to another node. */
  public int reconnects() {
    return reconnects.get();
  }

  public void awaitRevision(Revision revision) {
    Eventually.present(
        name + " reaches " + revision,
        () ->
            !events.isEmpty() && events.get(events.size() - 1).revision().compareTo(revision) >= 0
                ? revision
                : null);
  }

  private void watch(int first) {
    for (int node = first; !stopping; node = (node + 1) % nodes.size()) {
      try {
        read(nodes.get(node).client().url());
      } catch (IOException disconnected) {
        LockSupport.parkNanos(PAUSE_NANOS);
      } catch (InterruptedException interrupted) {
        return;
      }
      reconnects.incrementAndGet();
    }
  }

  private void read(String url) throws IOException, InterruptedException {
    HttpRequest.Builder request = Access.request(url + "/v1/watch?prefix=key-&from=0.0");
    if (!lastId.isEmpty()) {
      request.header("Last-Event-ID", lastId);
    }
    HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
    stream = response.body();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      String kind = "";
      String id = lastId;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.isEmpty()) {
          lastId = id;
        } else if (line.startsWith("id: ")) {
          id = line.substring("id: ".length());
        } else if (line.startsWith("event: ")) {
          kind = line.substring("event: ".length());
        } else if (line.startsWith("data: ") && !kind.equals("cut")) {
          addEvent(JSON.readTree(line.substring("data: ".length())));
        }
      }
    }
  }

  private void addEvent(JsonNode write) {
    events.add(
        new Event(
            new Revision(write.path("epoch").asLong(), write.path("version").asLong()),
            write.path("key").asText(),
            write.has("value") ? write.path("value").asText() : null));
  }

  @Override
  public void close() {
    stopping = true;
    thread.interrupt();
    InputStream reading = stream;
    try {
      if (reading != null) {
        reading.close();
      }
    } catch (IOException ended) {
      // The stream is closed either way.
    }
  }
}
