package io.quorate.client;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * A server on loopback that reports a status, and responds to other requests as scripted. JSON may
 * use single quotes.
 */
final class FakeNode implements AutoCloseable {
  /** The status of a reply that closes the connection instead. */
  static final int HANG_UP = 0;

  static final String WRITTEN = "{'epoch':1,'version':7,'acks':1,'required':1}";

  record Received(String target, Headers headers, String body) {
    String header(String name) {
      return Objects.requireNonNullElse(headers.getFirst(name), "");
    }
  }

  private record Reply(int status, String type, String body) {}

  private record Rule(Predicate<Received> matches, Reply reply) {}

  /** Every request, including those for the status. */
  final List<Received> all = new CopyOnWriteArrayList<>();

  volatile String status = "'role':'leader','id':'a','cluster_id':'c'";
  volatile int statusCode = 200;
  volatile String location = "";

  private final Queue<Reply> script = new ConcurrentLinkedQueue<>();
  private final List<Rule> rules = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  FakeNode() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Appends a reply. The last one is repeated. */
  FakeNode then(int code, String body) {
    script.add(reply(code, body));
    return this;
  }

  /** Replies so to all matching requests. This overrides the script and earlier rules. */
  void when(Predicate<Received> matches, int code, String body) {
    rules.add(0, new Rule(matches, reply(code, body)));
  }

  private static Reply reply(int code, String body) {
    return body.contains("'detail'")
        ? new Reply(code, "application/problem+json", "{'status':" + code + "," + body.substring(1))
        : new Reply(code, body.startsWith(": ") ? "text/event-stream" : "application/json", body);
  }

  private Reply replyTo(Received request) {
    return rules.stream()
        .filter(rule -> rule.matches().test(request))
        .map(Rule::reply)
        .findFirst()
        .orElseGet(() -> Objects.requireNonNull(script.size() > 1 ? script.poll() : script.peek()));
  }

  /** Appends a reply with exactly this content. */
  FakeNode then(int code, String type, String body) {
    script.add(new Reply(code, type, body));
    return this;
  }

  FakeNode thenProblem(int code, String outcome) {
    return then(code, "{'detail':'problem " + code + "','outcome':'" + outcome + "'}");
  }

  List<Received> requests() {
    return all.stream().filter(request -> !request.target().equals("/v1/status")).toList();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String target = exchange.getRequestURI().toString();
      Received request = new Received(target, exchange.getRequestHeaders(), sent);
      all.add(request);
      Reply reply =
          target.equals("/v1/status")
              ? new Reply(statusCode, "application/json", "{'incarnation':'1'," + status + "}")
              : replyTo(request);
      if (reply.status() != HANG_UP) {
        byte[] body = reply.body().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", reply.type());
        exchange.getResponseHeaders().set("Location", location);
        exchange.sendResponseHeaders(reply.status(), body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
