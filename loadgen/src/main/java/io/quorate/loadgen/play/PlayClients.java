package io.quorate.loadgen.play;

import io.quorate.charts.json.JsonValue;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.KeyVersion;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Revision;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A few clients that write and read all the time, at any node, and tell what they saw. */
final class PlayClients implements AutoCloseable {

  private static final int CLIENTS = 4;
  private static final int KEYS = 4;
  private static final long PAUSE_NANOS = Duration.ofMillis(40).toNanos();
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(4);
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final HttpClient client;
  private final Playground playground;
  private final Supplier<Round> round;
  private final AtomicLong values = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();

  /** The node that answered the referee last; owned by the referee's thread. */
  private @Nullable NodeUrl helpful;

  private volatile boolean closed;

  PlayClients(HttpClient client, Playground playground, Supplier<Round> round) {
    this.client = client;
    this.playground = playground;
    this.round = round;
  }

  void start() {
    for (int number = 1; number <= CLIENTS; number++) {
      SplittableRandom random = new SplittableRandom(number);
      Thread thread = new Thread(() -> run(random), "player-" + number);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
  }

  private void run(SplittableRandom random) {
    while (!closed) {
      List<NodeUrl> nodes = playground.answering();
      if (!nodes.isEmpty()) {
        NodeUrl node = nodes.get(random.nextInt(nodes.size()));
        Round present = round.get();
        String again = present.toRead(false);
        String key = key(present, random.nextInt(KEYS));
        int what = random.nextInt(10);
        if (again != null) {
          if (!read(present, node, again, Kind.CONFIRMED_READ)) {
            present.readLater(again);
          }
        } else if (what < 1) {
          String once = key(present, KEYS) + values.get() + "-" + random.nextInt(1_000_000);
          write(present, node, once);
          present.readLater(once);
        } else if (what < 5) {
          write(present, node, key);
        } else {
          read(present, node, key, what < 8 ? Kind.CONFIRMED_READ : Kind.LOCAL_READ);
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static String key(Round round, int number) {
    return "play/" + round.number + "/" + (char) ('a' + number);
  }

  private void write(Round present, NodeUrl node, String key) {
    String value = "v" + values.incrementAndGet();
    Round.Begun begun = present.begin(node.authority(), key, Kind.PUT, value);
    byte[] body = value.getBytes(StandardCharsets.UTF_8);
    String head =
        "PUT /v1/kv/" + key + "?timeout=2s HTTP/1.1\r\ncontent-length: " + body.length + "\r\n";
    Response answer = client.ask(node, new Request(head, body), ANSWER_LIMIT);
    JsonValue said = JsonValue.parseObject(answer.body());
    if (said == null) {
      present.written(begun, Outcome.UNKNOWN, null, true);
      return;
    }
    Long epoch = said.getLong("epoch");
    Long version = said.getLong("version");
    Revision token = epoch == null || version == null ? null : new Revision(epoch, version);
    boolean done = answer.status() == OK;
    Outcome outcome =
        done
            ? Outcome.OK
            : "not_applied".equals(said.getString("outcome"))
                ? Outcome.NOT_APPLIED
                : Outcome.UNKNOWN;
    Long required = said.getLong("required");
    present.written(begun, outcome, token, required == null || required > 0);
  }

  /** Returns whether the answer said what the key holds. */
  private boolean read(Round present, NodeUrl node, String key, Kind kind) {
    Round.Begun begun = present.begin(node.authority(), key, kind, null);
    String consistency = kind == Kind.LOCAL_READ ? "local" : "confirmed&timeout=2s";
    Response answer =
        client.ask(
            node, Request.get("/v1/kv/" + key + "?consistency=" + consistency), ANSWER_LIMIT);
    KeyVersion version = answer.version();
    if (answer.status() == OK && version != null) {
      present.read(
          begun,
          new String(answer.body(), StandardCharsets.UTF_8),
          new Revision(version.epoch(), version.version()));
      return true;
    }
    if (answer.status() == NOT_FOUND) {
      present.read(begun, null, null);
      return true;
    }
    present.unread(begun);
    return false;
  }

  /**
   * Reads all keys of a round that is over, and then deletes them.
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
      ended.keys().forEach(this::delete);
    }
    return all;
  }

  /** Tries one node after the other, as some may be cut off. */
  private boolean readAnywhere(Round ended, String key) {
    List<NodeUrl> nodes = new ArrayList<>(playground.answering());
    if (nodes.remove(helpful)) {
      nodes.add(0, helpful);
    }
    for (NodeUrl node : nodes) {
      if (read(ended, node, key, Kind.CONFIRMED_READ)) {
        helpful = node;
        return true;
      }
    }
    return false;
  }

  /** Nobody looks at these keys any more. */
  private void delete(String key) {
    NodeUrl node = helpful;
    if (node != null) {
      client.ask(node, new Request("DELETE /v1/kv/" + key + "?w=0 HTTP/1.1\r\n"), ANSWER_LIMIT);
    }
  }

  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join(ANSWER_LIMIT.toMillis());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
