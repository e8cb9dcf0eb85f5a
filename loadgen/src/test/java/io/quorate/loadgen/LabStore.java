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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A leader and five followers as a student might write them: HTTP/1.0, with a switch for each
 * mistake.
 */
final class LabStore implements AutoCloseable {
  static final int FOLLOWERS = 5;

  /** More writes at once than this occur only under the load, not in the experiments. */
  private static final int OVERLOAD = 6;

  private static final Map<String, Boolean> SUCCESS = Map.of("success", true);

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
    CANCELS_AFTER_QUORUM,
    /** Correct: followers forward writes, and fetch the leader's data when they restart. */
    FORWARDS_AND_CATCHES_UP,
    /** Correct, but the quorum is always 5. */
    CONSTANT_QUORUM,
    /** Correct, but the target file has a fifth of the real delay. */
    WRONG_DELAY,
    LOSES_OVERWRITES,
    ONE_AT_A_TIME,
    FOLLOWERS_ACCEPT_WRITES,
    NEEDS_ALL_FOLLOWERS,
    /** Counts a failed call as finished. For every third put, that call is among the first. */
    COUNTS_FINISHED,
    /**
     * Never repairs a follower, which keeps its data. But calls to a stopped one hang for a while.
     */
    CALLS_HANG,
    /** Calls to a stopped follower never return their connection, of which there are 14. */
    LEAKS_CONNECTIONS,
    CONFIRMS_WITHOUT_QUORUM,
    /** Gives up on a stopped follower after one failed write, and lowers the quorum. */
    LOWERS_QUORUM,
    CRASHES_UNDER_LOAD,
    FAILS_UNDER_LOAD,
    /** Responds with 500 to each write, after it has been replicated. */
    THROWS_AFTER_WRITE,
    /** Waits for the first follower before it calls the others, even if that call fails. */
    SYNCHRONOUS_FOLLOWER,
    /** Counts the second follower even if its call has failed. */
    TRUSTS_ONE_FOLLOWER,
    /** Fails a write if the call to the second follower fails. */
    NEEDS_ONE_FOLLOWER,
    /** Removes the key of a put that has missed its quorum. */
    ROLLS_BACK,
    /** Correct, but a restarted follower refuses all writes, because it has missed some. */
    FOLLOWERS_NEVER_REJOIN,
    DELETES_THROW,
    IGNORES_DELETES,
    DELETES_ONLY_ON_LEADER,
    DELETES_WITHOUT_QUORUM,
    /** Followers forget the version of a deleted key. */
    NO_TOMBSTONES,
    /** Followers never replace a tombstone. */
    DELETES_ARE_FINAL,
    EVERY_SECOND_DELETE_FAILS,
    /** Responds with 500 to a put of a deleted key. */
    REFUSES_DELETED_KEYS,
    /** Followers acknowledge a delete, and apply it once a read has found the key. */
    APPLIES_DELETES_LATE,
    /** Fails a delete while the second follower is stopped. */
    DELETES_NEED_ONE_FOLLOWER,
    /** Fails an overwrite while the second follower is stopped. */
    OVERWRITES_NEED_ONE_FOLLOWER,
    /** Undoes a refused write, and gives its version to the key's next write. */
    REUSES_VERSIONS,
    /** As {@link #REUSES_VERSIONS}, and followers refuse a version that they already have. */
    REFUSES_REUSED_VERSIONS,
    /** As {@link #REUSES_VERSIONS}, but only if the refused write is a delete. */
    REUSES_VERSIONS_OF_DELETES,
    /** As {@link #REUSES_VERSIONS}, but only if the next write is a delete. */
    REUSES_VERSIONS_FOR_DELETES,
    /** A restarted follower acknowledges writes, and applies none. */
    RESTARTED_IGNORES_WRITES,
    RESTARTED_IGNORES_DELETES,
    FOLLOWERS_ACCEPT_DELETES,
    FOLLOWERS_ACCEPT_OVERWRITES,
    /** A missed quorum empties the leader, as a crash under a supervisor would. */
    EMPTIED_BY_REFUSAL,
    /** Correct, but setting the quorum empties all nodes. */
    EMPTIED_BY_QUORUM
  }

  /** A tombstone has no value. */
  private record Entry(@Nullable String value, long version) {}

  private final Switch behavior;
  private final int maxDelayMs;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<Map<String, Entry>> data = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ExecutorService replication;
  private final AtomicLong versions = new AtomicLong();
  private final AtomicInteger writing = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger(14);
  private final AtomicInteger putsInOutage = new AtomicInteger();
  private final Object turn = new Object();
  private volatile int quorum;

  /** Where the target file's commands leave their files; null without commands. */
  private volatile @Nullable Path control;

  /** The follower that was stopped when last seen, or 0. */
  private int stopped;

  private final Set<Integer> restarted = ConcurrentHashMap.newKeySet();
  private final AtomicInteger deletes = new AtomicInteger();

  /** By key, the version of a refused write that the next write gets again. */
  private final Map<String, Long> reusable = new ConcurrentHashMap<>();

  /** By follower and key, the deletes that were acknowledged and not yet applied. */
  private final Map<List<Object>, Entry> queued = new ConcurrentHashMap<>();

  private volatile boolean missedQuorum;

  /** The write of this version empties all nodes, as a restart would. */
  volatile long restartsAt;

  /** Below this quorum, writes are confirmed and never replicated. */
  volatile int replicatesFrom;

  /** The body of the 200 response to a write that misses its quorum. */
  volatile Object refusal = Map.of("success", false);

  /** Whether the leader drops the first write after a follower has been stopped. */
  volatile boolean dropsOneWrite;

  /** How many further connections are closed without a response, as by Docker during a start. */
  final AtomicInteger starting = new AtomicInteger();

  /** After this many writes without the stopped follower, a supervisor restarts that follower. */
  final AtomicInteger writesUntilReturn = new AtomicInteger(Integer.MAX_VALUE);

  /** Whether no route returns data. */
  volatile boolean unreadable;

  /** Whether a missed quorum ends the leader. */
  volatile boolean exitsWithoutQuorum;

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
      int node = data.size();
      listeners.add(listener);
      data.add(new ConcurrentHashMap<>());
      threads.submit(
          () -> {
            while (true) {
              Socket socket = listener.accept();
              threads.submit(
                  () -> {
                    serve(socket, node);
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
    return targetFile(ports(), maxDelayMs);
  }

  static String targetFile(List<Integer> ports, int maxDelayMs) {
    List<String> urls = ports.stream().map(port -> "http://localhost:" + port).toList();
    return String.join(
        "\n",
        "leader = " + urls.get(0),
        "followers = " + String.join(", ", urls.subList(1, urls.size())),
        "delay = 0-" + maxDelayMs + " ms",
        "write = POST /set {\"key\": \"{key}\", \"value\": \"{value}\"}",
        "read = GET /dump",
        "follower.read = GET /kv/{key}",
        "quorum.request = POST /quorum {\"w\": {w}}",
        "settle = 2s",
        "");
  }

  /**
   * As {@link #targetFile()}, with deletes, and commands that stop each follower and start it
   * again.
   */
  String targetFile(Path directory) throws IOException {
    Path files = Files.createTempDirectory(directory, "control");
    control = files;
    String text = targetFile();
    if (behavior == Switch.CONSTANT_QUORUM || behavior == Switch.WAITS_FOR_ALL) {
      text =
          text.replace("quorum.request", "#")
              + "quorum.command = "
              + Json.compact(List.of("sh", "-c", "echo {w} >\"$0\"", files + "/quorum"))
              + "\n";
    }
    if (behavior == Switch.WRONG_DELAY) {
      text = text.replace("0-" + maxDelayMs + " ms", "0-" + maxDelayMs / 5 + " ms");
    }
    StringBuilder lines = new StringBuilder(text + "delete = DELETE /kv/{key}\noutage = 1s\n");
    for (int follower = 1; follower <= FOLLOWERS; follower++) {
      String file = files + "/stopped" + follower;
      lines.append("follower.stop = " + Json.compact(List.of("touch", file)) + "\n");
      lines.append("follower.start = " + Json.compact(List.of("rm", file)) + "\n");
    }
    return lines.toString();
  }

  /** Whether any follower is stopped. */
  boolean isStopped() {
    return stoppedFollower() > 0;
  }

  private boolean isStopped(int node) {
    return node > 0 && stoppedFollower() == node;
  }

  /** The follower that is stopped, or 0. It restarts empty. */
  private synchronized int stoppedFollower() {
    Path files = control;
    int now =
        files == null || writesUntilReturn.get() <= 0
            ? 0
            : IntStream.rangeClosed(1, FOLLOWERS)
                .filter(follower -> Files.exists(files.resolve("stopped" + follower)))
                .findFirst()
                .orElse(0);
    if (stopped > 0 && now != stopped && behavior != Switch.CALLS_HANG) {
      restarted.add(stopped);
      data.get(stopped).clear();
      if (behavior == Switch.FORWARDS_AND_CATCHES_UP) {
        data.get(stopped).putAll(data.get(0));
      }
    }
    stopped = now;
    return now;
  }

  private int quorum() throws IOException {
    Path files = control;
    if (behavior == Switch.CONSTANT_QUORUM) {
      return FOLLOWERS;
    }
    return files != null && Files.exists(files.resolve("quorum"))
        ? Integer.parseInt(Files.readString(files.resolve("quorum")).strip())
        : quorum;
  }

  private void serve(Socket socket, int node) throws IOException, InterruptedException {
    try (socket) {
      var in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
      if (head.isEmpty() || starting.getAndDecrement() > 0 || isStopped(node)) {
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
      if (dropsOneWrite && head.get(0).startsWith("POST /set") && isStopped()) {
        dropsOneWrite = false;
        return;
      }
      String path = head.get(0).split(" ", 3)[1];
      Object result =
          head.get(0).startsWith("DELETE ")
              ? delete(node, path)
              : handle(path, Json.parse(body), node);
      String response =
          result == null
              ? "404 Not Found\r\n\r\nnothing here"
              : (result instanceof Integer status ? status + " Error" : "200 OK")
                  + "\r\n\r\n"
                  + Json.compact(result);
      socket.getOutputStream().write(("HTTP/1.0 " + response).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The body of the response; a number is an error's status, and null is 404. */
  private @Nullable Object handle(String path, JsonNode body, int node)
      throws IOException, InterruptedException {
    Map<String, Entry> entries = unreadable ? Map.of() : data.get(node);
    return switch (path) {
      case "/set" -> set(node, body.path("key").asText(), body.path("value").asText());
      case "/dump" -> Map.of("data", entries);
      case "/quorum" -> {
        quorum = body.path("w").asInt();
        if (behavior == Switch.EMPTIED_BY_QUORUM) {
          data.forEach(Map::clear);
        }
        yield body;
      }
      default -> {
        String key = path.replace("/kv/", "");
        Entry found = entries.get(key);
        Entry late = queued.remove(List.of(node, key));
        if (late != null) {
          data.get(node).merge(key, late, this::winner);
        }
        yield found;
      }
    };
  }

  private @Nullable Object delete(int node, String path) throws IOException, InterruptedException {
    String key = path.replace("/kv/", "");
    Entry entry = data.get(0).get(key);
    if (entry == null || entry.value() == null) {
      return null;
    }
    return switch (behavior) {
      case DELETES_THROW -> 500;
      case EVERY_SECOND_DELETE_FAILS ->
          deletes.incrementAndGet() % 2 == 0 ? 500 : set(node, key, null);
      case DELETES_NEED_ONE_FOLLOWER -> isStopped(2) ? 500 : set(node, key, null);
      case IGNORES_DELETES -> SUCCESS;
      case DELETES_ONLY_ON_LEADER -> {
        data.get(0).remove(key);
        yield SUCCESS;
      }
      case DELETES_WITHOUT_QUORUM -> {
        write(key, null);
        yield SUCCESS;
      }
      default -> set(node, key, null);
    };
  }

  private Object set(int node, String key, @Nullable String value)
      throws IOException, InterruptedException {
    Entry before = data.get(node).get(key);
    if (node > 0 && followerAccepts(before, value)) {
      data.get(node).put(key, new Entry(value, 0));
      return SUCCESS;
    }
    if (node > 0 && behavior != Switch.FORWARDS_AND_CATCHES_UP) {
      return 403;
    }
    if (before != null && value != null && failsPutOver(before)) {
      return 500;
    }
    try {
      boolean overloaded = writing.incrementAndGet() > OVERLOAD;
      if (overloaded && behavior == Switch.CRASHES_UNDER_LOAD) {
        close();
      }
      if (overloaded && behavior == Switch.FAILS_UNDER_LOAD) {
        return 500;
      }
      boolean confirmed;
      if (behavior == Switch.ONE_AT_A_TIME) {
        synchronized (turn) {
          confirmed = write(key, value);
        }
      } else {
        confirmed = write(key, value);
      }
      if (!confirmed) {
        if (behavior == Switch.ROLLS_BACK) {
          data.get(0).remove(key);
        }
        if (behavior == Switch.EMPTIED_BY_REFUSAL) {
          data.get(0).clear();
        }
        if (reusesVersionOf(value)) {
          reusable.put(key, Objects.requireNonNull(data.get(0).get(key)).version());
          data.get(0).compute(key, (same, refused) -> before);
        }
        if (exitsWithoutQuorum) {
          listeners.get(0).close();
        }
        return refusal;
      }
      return behavior == Switch.THROWS_AFTER_WRITE ? 500 : SUCCESS;
    } finally {
      writing.decrementAndGet();
    }
  }

  private boolean followerAccepts(@Nullable Entry before, @Nullable String value) {
    return switch (behavior) {
      case FOLLOWERS_ACCEPT_WRITES -> true;
      case FOLLOWERS_ACCEPT_DELETES -> value == null;
      case FOLLOWERS_ACCEPT_OVERWRITES -> before != null && value != null;
      default -> false;
    };
  }

  private boolean failsPutOver(Entry before) {
    return switch (behavior) {
      case REFUSES_DELETED_KEYS -> before.value() == null;
      case OVERWRITES_NEED_ONE_FOLLOWER -> isStopped(2);
      default -> false;
    };
  }

  private boolean reusesVersionOf(@Nullable String refused) {
    return switch (behavior) {
      case REUSES_VERSIONS, REFUSES_REUSED_VERSIONS, REUSES_VERSIONS_FOR_DELETES -> true;
      case REUSES_VERSIONS_OF_DELETES -> refused == null;
      default -> false;
    };
  }

  private long nextVersion(String key, @Nullable String value) {
    Long again = reusable.remove(key);
    return again == null || (behavior == Switch.REUSES_VERSIONS_FOR_DELETES && value != null)
        ? versions.incrementAndGet()
        : again;
  }

  private boolean write(String key, @Nullable String value)
      throws IOException, InterruptedException {
    Entry entry = new Entry(value, nextVersion(key, value));
    if (entry.version() == restartsAt) {
      data.forEach(Map::clear);
    }
    if (isStopped()) {
      writesUntilReturn.decrementAndGet();
    }
    data.get(0).merge(key, entry, this::winner);
    if (behavior == Switch.ERRORS_IN_BODY && entry.version() % 25 == 0) {
      return false;
    }
    // Deletes do not count: with some seeds, they would take all of the first failures.
    if (behavior == Switch.COUNTS_FINISHED
        && value != null
        && isStopped()
        && putsInOutage.incrementAndGet() % 3 == 0) {
      return false;
    }
    if (behavior == Switch.LEAKS_CONNECTIONS && isStopped() && connections.decrementAndGet() < 0) {
      return false;
    }
    int required = behavior == Switch.LOWERS_QUORUM && missedQuorum ? FOLLOWERS - 1 : quorum();
    if (required < replicatesFrom) {
      return true;
    }
    BlockingQueue<Boolean> results = new LinkedBlockingQueue<>();
    List<Future<?>> calls = new ArrayList<>();
    List<Integer> followers = IntStream.rangeClosed(1, FOLLOWERS).boxed().toList();
    if (behavior == Switch.SYNCHRONOUS_FOLLOWER) {
      results.add(replicate(1, key, entry));
      followers = followers.subList(1, FOLLOWERS);
    }
    if ((behavior == Switch.NEEDS_ONE_FOLLOWER && isStopped(2))
        || (behavior == Switch.NEEDS_ALL_FOLLOWERS && isStopped())) {
      return false;
    }
    for (List<Integer> inTurn :
        behavior == Switch.SEQUENTIAL
            ? List.of(followers)
            : followers.stream().map(List::of).toList()) {
      calls.add(
          replication.submit(
              () -> {
                for (int follower : inTurn) {
                  results.add(replicate(follower, key, entry));
                }
                return null;
              }));
    }
    boolean confirmed = awaitQuorum(required, results);
    if (!confirmed) {
      missedQuorum = true;
    }
    if (behavior == Switch.CANCELS_AFTER_QUORUM) {
      calls.forEach(call -> call.cancel(true));
    }
    return confirmed;
  }

  private boolean replicate(int follower, String key, Entry entry) throws InterruptedException {
    if (behavior == Switch.CALLS_HANG && isStopped(follower)) {
      Thread.sleep(2_000);
    }
    if (isStopped(follower)) {
      return behavior == Switch.TRUSTS_ONE_FOLLOWER && follower == 2;
    }
    if (behavior == Switch.FOLLOWERS_NEVER_REJOIN && restarted.contains(follower)) {
      return false;
    }
    Thread.sleep(ThreadLocalRandom.current().nextInt(maxDelayMs + 1));
    Entry held = data.get(follower).get(key);
    if (held != null && held.version() == entry.version()) {
      return behavior != Switch.REFUSES_REUSED_VERSIONS;
    }
    if (behavior == Switch.APPLIES_DELETES_LATE && entry.value() == null) {
      queued.put(List.of(follower, key), entry);
    } else if (!restarted.contains(follower) || !isIgnoredAfterRestart(entry)) {
      data.get(follower).compute(key, (same, old) -> applied(old, entry));
    }
    return true;
  }

  private boolean isIgnoredAfterRestart(Entry entry) {
    return behavior == Switch.RESTARTED_IGNORES_WRITES
        || (behavior == Switch.RESTARTED_IGNORES_DELETES && entry.value() == null);
  }

  /** What a follower keeps when an entry arrives. */
  private @Nullable Entry applied(@Nullable Entry old, Entry arrived) {
    if (behavior == Switch.DELETES_ARE_FINAL && old != null && old.value() == null) {
      return old;
    }
    Entry kept = old == null || behavior == Switch.NO_VERSIONS ? arrived : winner(old, arrived);
    return behavior == Switch.NO_TOMBSTONES && kept.value() == null ? null : kept;
  }

  private boolean awaitQuorum(int required, BlockingQueue<Boolean> results)
      throws InterruptedException {
    int needed =
        switch (behavior) {
          case WAITS_FOR_NONE -> 0;
          case COUNTS_LEADER -> required - 1;
          default -> required;
        };
    int acknowledged = 0;
    for (int ended = 0;
        ended < FOLLOWERS && (acknowledged < needed || behavior == Switch.WAITS_FOR_ALL);
        ended++) {
      if (results.take()) {
        acknowledged++;
      }
    }
    return acknowledged >= needed || behavior == Switch.CONFIRMS_WITHOUT_QUORUM;
  }

  private Entry winner(Entry one, Entry other) {
    return (one.version() > other.version()) != (behavior == Switch.LOSES_OVERWRITES) ? one : other;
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
