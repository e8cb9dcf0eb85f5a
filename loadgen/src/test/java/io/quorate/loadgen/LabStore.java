package io.quorate.loadgen;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A leader and five followers as a student might write them: HTTP/1.0, with a switch for each
 * mistake.
 */
final class LabStore implements AutoCloseable {
  static final int FOLLOWERS = 5;

  enum Switch {
    CORRECT,
    /** Correct, but replication queues for one thread per follower. */
    SMALL_POOL,
    /** Correct, but some writes are not replicated, and get a 200 that says so. */
    ERRORS_IN_BODY,
    WAITS_FOR_ALL,
    WAITS_FOR_NONE,
    SEQUENTIAL,
    COUNTS_LEADER,
    NO_VERSIONS,
    CANCELS_AFTER_QUORUM
  }

  private record Entry(String value, long version) {}

  private final Switch behavior;
  private final int maxDelayMs;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<Map<String, Entry>> data = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ExecutorService replication;
  private final AtomicLong versions = new AtomicLong();
  private volatile int quorum;

  /** The write of this version empties all nodes, as a restart would. */
  volatile long restartsAt;

  /** Below this quorum, writes are confirmed and never replicated. */
  volatile int replicatesFrom;

  LabStore(Switch behavior, int maxDelayMs) throws IOException {
    this(behavior, maxDelayMs, 1, Collections.nCopies(FOLLOWERS + 1, 0));
  }

  private LabStore(Switch behavior, int maxDelayMs, int quorum, List<Integer> ports)
      throws IOException {
    this.quorum = quorum;
    this.behavior = behavior;
    this.maxDelayMs = maxDelayMs;
    replication = behavior == Switch.SMALL_POOL ? Executors.newFixedThreadPool(FOLLOWERS) : threads;
    for (int port : ports) {
      ServerSocket listener = new ServerSocket(port, 10, InetAddress.getLoopbackAddress());
      Map<String, Entry> entries = new ConcurrentHashMap<>();
      listeners.add(listener);
      data.add(entries);
      threads.submit(
          () -> {
            while (true) {
              Socket socket = listener.accept();
              threads.submit(
                  () -> {
                    serve(socket, entries);
                    return null;
                  });
            }
          });
    }
  }

  /** Runs a correct store until it is killed. The arguments are its quorum and its ports. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<Integer> numbers = Stream.of(arguments).map(Integer::valueOf).toList();
    try (LabStore store =
        new LabStore(Switch.CORRECT, 1, numbers.get(0), numbers.subList(1, numbers.size()))) {
      store.threads.awaitTermination(10, TimeUnit.MINUTES);
    }
  }

  List<Integer> ports() {
    return listeners.stream().map(ServerSocket::getLocalPort).toList();
  }

  String url(int node) {
    return "http://localhost:" + listeners.get(node).getLocalPort();
  }

  String targetFile() {
    return String.join(
        "\n",
        "leader = " + url(0),
        "followers = "
            + IntStream.rangeClosed(1, FOLLOWERS)
                .mapToObj(this::url)
                .collect(Collectors.joining(", ")),
        "delay = 0-" + maxDelayMs + " ms",
        "write = POST /set {\"key\": \"{key}\", \"value\": \"{value}\"}",
        "read = GET /dump",
        "follower.read = GET /kv/{key}",
        "quorum.request = POST /quorum {\"w\": {w}}",
        "settle = 2s",
        "");
  }

  private void serve(Socket socket, Map<String, Entry> entries)
      throws IOException, InterruptedException {
    try (socket) {
      var in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
      if (head.isEmpty()) {
        return;
      }
      byte[] body =
          new byte
              [head.stream()
                  .filter(line -> line.startsWith("Content-Length"))
                  .mapToInt(line -> Integer.parseInt(line.replaceAll("\\D", "")))
                  .sum()];
      for (int at = 0; at < body.length; at++) {
        body[at] = (byte) in.read();
      }
      Object result = handle(head.get(0).split(" ", 3)[1], Json.parse(body), entries);
      String response =
          result == null
              ? "404 Not Found\r\n\r\nnothing here"
              : "200 OK\r\n\r\n" + Json.compact(result);
      socket.getOutputStream().write(("HTTP/1.0 " + response).getBytes(StandardCharsets.UTF_8));
    }
  }

  private @Nullable Object handle(String path, JsonNode body, Map<String, Entry> entries)
      throws InterruptedException {
    return switch (path) {
      case "/set" ->
          Map.of("success", write(body.path("key").asText(), body.path("value").asText()));
      case "/dump" -> Map.of("data", entries);
      case "/quorum" -> {
        quorum = body.path("w").asInt();
        yield body;
      }
      default -> entries.get(path.replace("/kv/", ""));
    };
  }

  private boolean write(String key, String value) throws InterruptedException {
    Entry entry = new Entry(value, versions.incrementAndGet());
    if (entry.version() == restartsAt) {
      data.forEach(Map::clear);
    }
    data.get(0).merge(key, entry, LabStore::newer);
    if (behavior == Switch.ERRORS_IN_BODY && entry.version() % 25 == 0) {
      return false;
    }
    if (quorum < replicatesFrom) {
      return true;
    }
    CountDownLatch acknowledgements =
        new CountDownLatch(
            switch (behavior) {
              case WAITS_FOR_ALL -> FOLLOWERS;
              case WAITS_FOR_NONE -> 0;
              case COUNTS_LEADER -> quorum - 1;
              default -> quorum;
            });
    List<Future<?>> calls = new ArrayList<>();
    List<Map<String, Entry>> followers = data.subList(1, data.size());
    for (var inTurn :
        behavior == Switch.SEQUENTIAL
            ? List.of(followers)
            : followers.stream().map(List::of).toList()) {
      calls.add(
          replication.submit(
              () -> {
                for (Map<String, Entry> follower : inTurn) {
                  Thread.sleep(ThreadLocalRandom.current().nextInt(maxDelayMs + 1));
                  follower.merge(
                      key,
                      entry,
                      (old, arrived) ->
                          behavior == Switch.NO_VERSIONS ? arrived : newer(old, arrived));
                  acknowledgements.countDown();
                }
                return null;
              }));
    }
    acknowledgements.await();
    if (behavior == Switch.CANCELS_AFTER_QUORUM) {
      calls.forEach(call -> call.cancel(true));
    }
    return true;
  }

  private static Entry newer(Entry one, Entry other) {
    return one.version() > other.version() ? one : other;
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdownNow();
    replication.shutdownNow();
  }
}
