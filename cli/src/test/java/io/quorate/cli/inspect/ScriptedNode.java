package io.quorate.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node that gives prepared responses in order, and repeats the last. JSON has ' for ". */
final class ScriptedNode implements AutoCloseable {
  private record Reply(int status, String body) {}

  private final HttpServer server;
  private final List<Reply> replies = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  ScriptedNode(String role) {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
    Reply status = new Reply(200, "{'role':'" + role + "','incarnation':'1'}");
    server.createContext("/v1/status", exchange -> send(exchange, status));
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().toString());
          send(exchange, replies.get(Math.min(requests.size(), replies.size()) - 1));
        });
    server.start();
  }

  static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static void send(HttpExchange exchange, Reply reply) throws IOException {
    String type = reply.status() == 200 ? "application/json" : "application/problem+json";
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.getResponseHeaders().add("Connection", "close");
    exchange.sendResponseHeaders(reply.status(), 0);
    exchange.getResponseBody().write(json(reply.body()));
    exchange.close();
  }

  void respond(String body) {
    replies.add(new Reply(200, body));
  }

  void refuse(int status, String detail) {
    replies.add(new Reply(status, "{'detail':'" + detail + "'}"));
  }

  List<String> requests() {
    return List.copyOf(requests);
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
