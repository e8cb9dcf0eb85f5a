package io.quorate.loadgen.engine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.charts.json.Json;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** A scriptable fake node. A write reaches all nodes at once. */
public final class FakeNode implements AutoCloseable {
  /** A value on a node. Not to be compared with {@code equals}. */
  @SuppressWarnings("ArrayRecordComponent")
  public record StoredValue(Revision version, byte[] value) {}

  static {
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  public final Map<String, StoredValue> store = new ConcurrentHashMap<>();
  public final List<FakeNode> followers;
  public final AtomicLong writes = new AtomicLong();

  public final AtomicLong reads = new AtomicLong();
  public final AtomicLong notFound = new AtomicLong();

  /** The bodies of the PATCH requests for its settings, in their order. */
  public final List<String> patches = new CopyOnWriteArrayList<>();

  /** The response status for each PATCH of the settings, by number from 1. */
  public volatile IntUnaryOperator patchStatus = number -> 200;

  /** The {@code completions} member of the status, with a trailing comma. */
  public volatile Supplier<String> completions = () -> "";

  /** The response status for each write, by number from 1. */
  public volatile LongUnaryOperator writeStatus = number -> 200;

  /** A value for {@link #status}: close the connection without a response. */
  public static final String NO_RESPONSE = "no response";

  /** The status body; if empty, a normal node status. */
  public volatile String status = "";

  public volatile String convergence = "";

  /** The body of {@code GET /v1/config}. */
  public volatile String config = "{\"min_delay_ms\":0.1,\"max_delay_ms\":1}";

  /** Convergence requests block on this latch. */
  public volatile CountDownLatch convergenceGate = new CountDownLatch(0);

  public volatile String lastWriteTarget = "";

  /** The query of each write. */
  public final Set<String> writeQueries = ConcurrentHashMap.newKeySet();

  /** More members for this node in its own status and its leader's, with a trailing comma. */
  public volatile String members = "";

  /** The leader to which this follower forwards requests, if they request it. */
  public volatile FakeNode forwardsTo = this;

  /** Whether the leader's writes pass this follower by. */
  public volatile boolean missesWrites;

  /** The node that serves the confirmed reads that this one receives. */
  private volatile FakeNode leader = this;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final String role;
  private final String incarnation = UUID.randomUUID().toString();

  private FakeNode(String role, List<FakeNode> followers) {
    this.role = role;
    this.followers = followers;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    server.setExecutor(threads);
    server.createContext("/v1/kv/", exchange -> serve(exchange, target(exchange)::keyValue));
    server.createContext("/v1/kv", exchange -> serve(exchange, target(exchange)::list));
    server.createContext("/v1/status", exchange -> serve(exchange, target(exchange)::status));
    server.createContext(
        "/v1/convergence", exchange -> serve(exchange, target(exchange)::convergence));
    server.createContext("/v1/config", exchange -> serve(exchange, target(exchange)::config));
    server.createContext("/readyz", exchange -> serve(exchange, each -> reply(each, 200, "{}")));
    server.start();
  }

  public static FakeNode follower() {
    return new FakeNode("follower", List.of());
  }

  public static FakeNode leader(FakeNode... followers) {
    FakeNode leader = new FakeNode("leader", List.of(followers));
    leader.followers.forEach(follower -> follower.leader = leader);
    return leader;
  }

  public NodeUrl url() {
    return new NodeUrl("127.0.0.1", server.getAddress().getPort());
  }

  public List<NodeUrl> followerUrls() {
    return followers.stream().map(FakeNode::url).toList();
  }

  /** Puts a value on this node only. */
  public void hold(int key, Revision version, byte[] value) {
    store.put(keyName(key), new StoredValue(version, value));
  }

  /** The name of a key under the default prefix. */
  public static String keyName(int key) {
    return Workload.uniform(1, 1, Workload.MIN_VALUE_BYTES).keyName(key);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private FakeNode target(HttpExchange exchange) {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    if (request.startsWith("GET /v1/kv")) {
      return request.contains("consistency=local") || request.contains("min_version=")
          ? this
          : leader;
    }
    boolean needsLeader = !request.startsWith("GET /v1/status");
    return request.contains("leader=true")
            || (needsLeader && exchange.getRequestHeaders().containsKey("Follower-Writes"))
        ? forwardsTo
        : this;
  }

  private interface Handler {
    void handle(HttpExchange exchange) throws IOException;
  }

  private static void serve(HttpExchange exchange, Handler handler) throws IOException {
    try (exchange) {
      handler.handle(exchange);
    }
  }

  private void keyValue(HttpExchange exchange) throws IOException {
    String key = exchange.getRequestURI().getPath().substring("/v1/kv/".length());
    if (exchange.getRequestMethod().equals("PUT")) {
      put(exchange, key);
      return;
    }
    reads.incrementAndGet();
    StoredValue stored = store.get(key);
    if (stored == null) {
      notFound.incrementAndGet();
      reply(exchange, 404, "{}");
      return;
    }
    exchange.getResponseHeaders().set("ETag", "\"" + stored.version() + "\"");
    reply(exchange, 200, stored.value());
  }

  /** Lists the keys after the query's last parameter, in short pages. */
  private void list(HttpExchange exchange) throws IOException {
    String after = exchange.getRequestURI().getQuery().replaceAll(".*after=", "");
    ObjectNode page = Json.MAPPER.createObjectNode().putNull("next");
    ArrayNode keys = page.putArray("keys");
    new TreeMap<>(store)
        .tailMap(after, false).entrySet().stream()
            .limit(8)
            .forEach(
                entry -> {
                  Revision revision = entry.getValue().version();
                  keys.addObject()
                      .put("key", entry.getKey())
                      .put("epoch", revision.epoch())
                      .put("version", revision.version());
                  page.put("next", entry.getKey());
                });
    reply(exchange, 200, page.toString());
  }

  private void put(HttpExchange exchange, String key) throws IOException {
    byte[] value = exchange.getRequestBody().readAllBytes();
    writeQueries.add(String.valueOf(exchange.getRequestURI().getQuery()));
    long number = writes.incrementAndGet();
    lastWriteTarget = exchange.getRequestURI().toString();
    int statusCode = (int) writeStatus.applyAsLong(number);
    StoredValue stored = new StoredValue(new Revision(1, number), value);
    if (statusCode == 200 || statusCode == 504) {
      apply(key, stored);
      followers.stream()
          .filter(follower -> !follower.missesWrites)
          .forEach(follower -> follower.apply(key, stored));
    }
    exchange.getResponseHeaders().set("ETag", "\"1." + number + "\"");
    reply(exchange, statusCode, "{}");
  }

  private void apply(String key, StoredValue stored) {
    store.merge(
        key, stored, (old, given) -> given.version().compareTo(old.version()) > 0 ? given : old);
  }

  private void status(HttpExchange exchange) throws IOException {
    if (status.equals(NO_RESPONSE)) {
      return;
    }
    if (!status.isEmpty()) {
      reply(exchange, 200, status);
      return;
    }
    StringBuilder listed = new StringBuilder();
    for (FakeNode follower : followers) {
      listed
          .append(listed.isEmpty() ? "" : ",")
          .append("{\"id\":\"f\",\"url\":\"" + follower.url() + "\",\"state\":\"streaming\",")
          .append(follower.members)
          .append("\"acknowledged_version\":0,")
          .append("\"injected_delay_error_us\":{\"count\":7,\"p50\":1.5,\"p99\":2,\"max\":3}}");
    }
    reply(
        exchange,
        200,
        "{\"id\":\"n\",\"role\":\""
            + role
            + "\",\"incarnation\":\""
            + incarnation
            + "\",\"leader\":\"http://127.0.0.1:1\",\"transport\":\"nio\",\"min_delay_ms\":0.1,"
            + "\"max_delay_ms\":1,\"last_version\":0,\"min_write_quorum\":1,"
            + "\"min_write_quorum_mode\":\"fixed\","
            + completions.get()
            + members
            + "\"followers\":["
            + listed
            + "]}");
  }

  private void convergence(HttpExchange exchange) throws IOException {
    try {
      convergenceGate.await();
    } catch (InterruptedException closing) {
      return;
    }
    if (!convergence.isEmpty()) {
      reply(exchange, 200, convergence);
      return;
    }
    String each = "{\"id\":\"f\",\"equal\":true}";
    String all = String.join(",", followers.stream().map(follower -> each).toList());
    reply(
        exchange,
        200,
        "{\"converged\":true,\"digest\":\"abc\",\"followers\":["
            + all
            + "],\"differences\":[],\"reason\":null}");
  }

  private void config(HttpExchange exchange) throws IOException {
    if (exchange.getRequestMethod().equals("GET")) {
      reply(exchange, 200, config);
      return;
    }
    patches.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    reply(exchange, patchStatus.applyAsInt(patches.size()), "{}");
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    reply(exchange, status, body.getBytes(StandardCharsets.UTF_8));
  }

  private static void reply(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }
}
