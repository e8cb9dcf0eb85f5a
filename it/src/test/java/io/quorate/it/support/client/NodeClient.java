package io.quorate.it.support.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Transport;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A client of one node. Throws {@link UncheckedIOException} if the node does not respond. */
public final class NodeClient implements WriteTarget {

  /** One pool of connections per set of credentials. */
  private static final Map<ClientCredentials, Transport> TRANSPORTS = new ConcurrentHashMap<>();

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final String url;
  private final Duration limit;
  private final ClientCredentials credentials;

  /** Null for the shared pool. */
  private final @Nullable Transport ownTransport;

  private final boolean forwarding;

  public NodeClient(String url) {
    this(url, Access.adminCredentials());
  }

  public NodeClient(String url, ClientCredentials credentials) {
    this(url, LIMIT, credentials, null, /* forwarding= */ false);
  }

  private NodeClient(
      String url,
      Duration limit,
      ClientCredentials credentials,
      @Nullable Transport ownTransport,
      boolean forwarding) {
    this.url = url;
    this.limit = limit;
    this.credentials = credentials;
    this.ownTransport = ownTransport;
    this.forwarding = forwarding;
  }

  @Override
  public NodeClient withTimeout(Duration limit) {
    return new NodeClient(url, limit, credentials, ownTransport, forwarding);
  }

  /** The same client, with the connections of this transport instead of the shared ones. */
  public NodeClient over(Transport transport) {
    return new NodeClient(url, limit, credentials, transport, forwarding);
  }

  /** The same client, whose requests a follower forwards even if it is set to redirect. */
  public NodeClient forwarding() {
    return new NodeClient(url, limit, credentials, ownTransport, /* forwarding= */ true);
  }

  public ClientCredentials credentials() {
    return credentials;
  }

  /** The same client, for another node. */
  public NodeClient at(String url) {
    return new NodeClient(url, limit, credentials, ownTransport, forwarding);
  }

  @Override
  public String url() {
    return url;
  }

  @Override
  public WriteResult put(String key, String value, String query) {
    return WriteResult.of(send("PUT", keyPath(key, query), utf8(value)));
  }

  @Override
  public WriteResult delete(String key, String query) {
    return WriteResult.of(send("DELETE", keyPath(key, query), new byte[0]));
  }

  /** A put with an idempotency key, so that it can be retried. */
  public Response put(String key, String value, String query, String idempotencyKey) {
    return send("PUT", keyPath(key, query), utf8(value), "Idempotency-Key", idempotencyKey);
  }

  /** A put that is applied only if the key still has the version of this entity tag. */
  public Response putIfMatch(String key, String value, String query, String entityTag) {
    return send("PUT", keyPath(key, query), utf8(value), "If-Match", entityTag);
  }

  /** Puts these values in one atomic batch. */
  public Response putBatch(Map<String, String> values, String query) {
    ArrayNode items = JsonNodeFactory.instance.arrayNode();
    values.forEach(
        (key, value) -> items.addObject().put("op", "put").put("key", key).put("value", value));
    return post("/v1/batch?" + query, items.toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The value of a key; empty if there is none.
   *
   * @param query such as {@code consistency=local}, or empty for a confirmed read, which a follower
   *     forwards to the leader
   */
  public Optional<VersionedValue> get(String key, String query) {
    return VersionedValue.of(read(key, query));
  }

  /** The same, without the revision. */
  public Optional<String> value(String key, String query) {
    return get(key, query).map(VersionedValue::value);
  }

  /** Reads a key and returns the raw response, whatever its status. */
  public Response read(String key, String query) {
    return send("GET", keyPath(key, query), new byte[0]);
  }

  private static String keyPath(String key, String query) {
    return "/v1/kv/" + URLEncoder.encode(key, StandardCharsets.UTF_8) + "?" + query;
  }

  /** The first page of the node's own keys. */
  public List<String> keys() {
    return ok("GET", "/v1/kv?consistency=local").findValuesAsText("key");
  }

  public JsonNode status() {
    return ok("GET", "/v1/status");
  }

  /**
   * Runs the leader's convergence check, which waits at most {@code timeout} for followers to catch
   * up.
   */
  public JsonNode convergence(String timeout) {
    return ok("GET", "/v1/convergence?timeout=" + timeout);
  }

  /** The leader's report on the write with this revision, or 404. */
  public Response writeReport(String revision) {
    return request("/v1/writes/" + revision);
  }

  /** Promotes the node. */
  public Response promote(String query) {
    return post("/v1/promote?" + query, new byte[0]);
  }

  /** Requests a leadership transfer to another node. */
  public Response switchover(String to, String query) {
    String target = URLEncoder.encode(to, StandardCharsets.UTF_8);
    return post("/v1/switchover?to=" + target + "&" + query, new byte[0]);
  }

  /** The nodes of the cluster, as its leader lists them. */
  public JsonNode members() {
    return ok("GET", "/v1/members").path("members");
  }

  /**
   * Requests a membership change.
   *
   * @param query such as {@code add=http://host:8080&remove=host:8081}
   */
  public Response changeMembers(String query) {
    return post("/v1/members?" + query, new byte[0]);
  }

  /** Writes a snapshot of all the node's data to this file. */
  public void snapshot(Path file) {
    Response response = request("/v1/snapshot?leader=false");
    if (response.status() != 200) {
      throw new AssertionError("a snapshot of " + url + " failed: " + response);
    }
    Unchecked.run(() -> Files.write(file, response.bytes()));
  }

  public Response readiness() {
    return request("/readyz");
  }

  /**
   * Alters a key on this node only, bypassing replication.
   *
   * @param what {@code byte} or {@code version}
   */
  public void alter(String key, String what) {
    ok("POST", "/v1/test/alter?what=" + what + "&key=" + key);
  }

  public Response request(String path) {
    return send("GET", path, new byte[0]);
  }

  public Response post(String path, byte[] body) {
    return send("POST", path, body);
  }

  /** Changes settings of the leader. */
  public Response patchConfig(String json) {
    return send("PATCH", "/v1/config", utf8(json));
  }

  private JsonNode ok(String method, String path) {
    Response response = send(method, path, new byte[0]);
    if (response.status() != 200) {
      throw new AssertionError(method + " " + path + " of " + url + ": " + response);
    }
    return response.json();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private Response send(String method, String path, byte[] body, String... headers) {
    Request request =
        Request.of(method, path).withHeader("Accept", "application/json").withBody(body);
    for (int name = 0; name < headers.length; name += 2) {
      request = request.withHeader(headers[name], headers[name + 1]);
    }
    return send(request);
  }

  /** Sends any request, and returns the response whatever its status. */
  public Response send(Request given) {
    Request request = forwarding ? given.withHeader("Follower-Writes", "forward") : given;
    Transport transport =
        ownTransport != null
            ? ownTransport
            : TRANSPORTS.computeIfAbsent(credentials, one -> new Transport(one.forClient()));
    try {
      return new Response(
          transport.send(Objects.requireNonNull(NodeUrl.parse(url), url), request, limit));
    } catch (IOException noResponse) {
      if (Thread.currentThread().isInterrupted()) {
        throw new AssertionError("interrupted while waiting for " + url, noResponse);
      }
      throw new UncheckedIOException(request.method() + " " + url + request.target(), noResponse);
    }
  }
}
