package io.quorate.loadgen.play;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Threads;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A few clients that continuously write and read on random nodes, and record their operations. */
final class PlayClients implements AutoCloseable {

  private static final int CLIENTS = 4;
  private static final int KEYS = 4;
  private static final long PAUSE_NANOS = Duration.ofMillis(40).toNanos();
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

  private final HttpClient client;
  private final Playground playground;
  private final Supplier<Round> round;
  private final AtomicLong values = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();

  /** Keys that are no longer checked. The clients delete them before they write any new ones. */
  private final Queue<String> retiredKeys = new ConcurrentLinkedQueue<>();

  /** The node that last served a read for the checker; owned by the checker's thread. */
  private @Nullable NodeUrl lastResponsiveNode;

  private volatile boolean closed;

  PlayClients(HttpClient client, Playground playground, Supplier<Round> round) {
    this.client = client;
    this.playground = playground;
    this.round = round;
  }

  void start() {
    for (int number = 1; number <= CLIENTS; number++) {
      SplittableRandom random = new SplittableRandom(number);
      Thread thread = Threads.daemon("player-" + number, () -> run(random));
      thread.start();
      threads.add(thread);
    }
  }

  private void run(SplittableRandom random) {
    while (!closed) {
      List<NodeUrl> nodes = playground.runningNodes();
      if (!nodes.isEmpty()) {
        NodeUrl node = nodes.get(random.nextInt(nodes.size()));
        Round current = round.get();
        String recheckKey = current.toRead(false);
        String retiredKey = recheckKey == null ? retiredKeys.poll() : null;
        String key = key(current, random.nextInt(KEYS));
        int draw = random.nextInt(10);
        if (recheckKey != null) {
          if (!read(client, current, node, recheckKey, Kind.CONFIRMED_READ)) {
            current.readLater(recheckKey);
          }
        } else if (retiredKey != null) {
          // With the default quorum, because the page shows deletes like any other write.
          Request delete = Request.ofKey("DELETE", retiredKey).withParameter("timeout", "2s");
          client.execute(node, delete, RESPONSE_TIMEOUT);
        } else if (draw < 1) {
          String uniqueKey = key(current, KEYS) + values.get() + "-" + random.nextInt(1_000_000);
          write(current, node, uniqueKey);
          current.readLater(uniqueKey);
        } else if (draw < 5) {
          write(current, node, key);
        } else {
          read(client, current, node, key, draw < 8 ? Kind.CONFIRMED_READ : Kind.LOCAL_READ);
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static String key(Round round, int number) {
    return "play/" + round.number + "/" + (char) ('a' + number);
  }

  private void write(Round current, NodeUrl node, String key) {
    String value = "v" + values.incrementAndGet();
    Round.Invocation invocation = current.begin(node.authority(), key, Kind.PUT, value);
    byte[] body = value.getBytes(StandardCharsets.UTF_8);
    Request put = Request.ofKey("PUT", key).withParameter("timeout", "2s").withBody(body);
    Response response = client.execute(node, put, RESPONSE_TIMEOUT);
    JsonNode json = response.json();
    Outcome failure =
        "not_applied".equals(json.path("outcome").textValue())
            ? Outcome.NOT_APPLIED
            : Outcome.UNKNOWN;
    Revision revision = Json.parse(response.body(), Revision.class);
    Outcome outcome = response.status() == Response.OK && json.isObject() ? Outcome.OK : failure;
    current.written(invocation, outcome, revision, json.path("required").asInt(1) > 0);
  }

  /** Returns whether the read succeeded, with a value or with 404. */
  static boolean read(HttpClient client, Round current, NodeUrl node, String key, Kind kind) {
    Round.Invocation invocation = current.begin(node.authority(), key, kind, null);
    String consistency = kind == Kind.LOCAL_READ ? "local" : "confirmed&timeout=2s";
    Response response =
        client.execute(
            node, Request.get("/v1/kv/" + key + "?consistency=" + consistency), RESPONSE_TIMEOUT);
    Revision version = response.version();
    if (response.status() == Response.OK && version != null) {
      current.read(invocation, new String(response.body(), StandardCharsets.UTF_8), version);
      return true;
    }
    if (response.status() == Response.NOT_FOUND) {
      current.read(invocation, null, null);
      return true;
    }
    current.discard(invocation);
    return false;
  }

  /**
   * Reads all keys of a round that is over, and then has the clients delete them.
   *
   * @return whether all could be read
   */
  boolean readAll(Round ended) {
    for (String key = ended.toRead(true); key != null; key = ended.toRead(true)) {
      if (!readAnywhere(ended, key)) {
        ended.readLater(key);
        return false;
      }
    }
    boolean all =
        IntStream.range(0, KEYS).allMatch(number -> readAnywhere(ended, key(ended, number)));
    if (all) {
      retiredKeys.addAll(ended.keys());
    }
    return all;
  }

  /** Tries one node after the other, as some may be cut off. */
  private boolean readAnywhere(Round ended, String key) {
    List<NodeUrl> nodes = new ArrayList<>(playground.runningNodes());
    if (nodes.remove(lastResponsiveNode)) {
      nodes.add(0, lastResponsiveNode);
    }
    for (NodeUrl node : nodes) {
      if (read(client, ended, node, key, Kind.CONFIRMED_READ)) {
        lastResponsiveNode = node;
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join(RESPONSE_TIMEOUT.toMillis());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
