package io.quorate.loadgen.grader.external;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/** A leader and two followers behind one port. A test decides what becomes of each write. */
final class ScriptedStore implements AutoCloseable {
  /** Whether the write with this number, from 1, is confirmed. */
  volatile IntPredicate confirms = number -> true;

  /** Whether the second follower stores a write. It acknowledges the write in any case. */
  volatile BooleanSupplier reachesAll = () -> true;

  private final AtomicInteger writes = new AtomicInteger();
  private final Map<String, byte[]> data = new ConcurrentHashMap<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  ScriptedStore() throws IOException {
    server.createContext("/", this::handle);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (body.length > 0) {
        if (!confirms.test(writes.incrementAndGet())) {
          exchange.sendResponseHeaders(503, -1);
          return;
        }
        data.put(path, body);
        data.put(path.replace("/leader/", "/first/"), body);
        if (reachesAll.getAsBoolean()) {
          data.put(path.replace("/leader/", "/second/"), body);
        }
      }
      exchange.sendResponseHeaders(data.containsKey(path) ? 200 : 404, 0);
      exchange.getResponseBody().write(data.getOrDefault(path, new byte[0]));
    }
  }

  String targetText() {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    return String.join(
        "\n",
        "leader = " + url + "/leader",
        "followers = " + url + "/first, " + url + "/second",
        "delay = 0 ms",
        "write = PUT /{key} {value}",
        "read = GET /{key}",
        "");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
