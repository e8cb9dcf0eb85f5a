package io.quorate.admin.backup.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.client.http.NodeUrl;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState.Ancestor;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.http.status.BackupReport;
import io.quorate.log.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A leader with one key, whose responses a test can replace with errors. Thread-safe. */
final class ScriptedNode implements AutoCloseable {

  static final String KEY = "key";
  static final String PROBLEM = "application/problem+json";

  private static final long HEARTBEAT_MILLIS = 20;

  private record Fault(int status, String type, AtomicInteger remaining) {}

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Fault> faults = new ConcurrentHashMap<>();

  /** The value at index i has version i + 1. */
  private final List<String> values = new CopyOnWriteArrayList<>();

  private final List<String> reportedAges = new CopyOnWriteArrayList<>();

  /** A watch ends when this changes. */
  private final AtomicInteger disconnects = new AtomicInteger();

  private volatile List<String> members = List.of("http://node-1");
  private volatile long incarnation = 1;

  /** A watch needs a position of at least this version. */
  private volatile int historyStart;

  ScriptedNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  NodeUrl url() {
    return new NodeUrl("127.0.0.1", server.getAddress().getPort());
  }

  void put(String value) {
    values.add(value);
  }

  /** Ends the watches, and responds to the next requests for this path with an error. */
  void fail(String path, int status, String type, int times) {
    faults.put(path, new Fault(status, type, new AtomicInteger(times)));
    disconnects.incrementAndGet();
  }

  /** The backup's age in each request for the status; empty for one that has none. */
  List<String> reportedAges() {
    return List.copyOf(reportedAges);
  }

  void dropHistory() {
    historyStart = values.size();
  }

  /** To a backup, this is a new leader. */
  void restartWith(List<String> newMembers) {
    members = newMembers;
    incarnation = 2;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Fault fault = faults.get(path);
      if (fault != null && fault.remaining().getAndDecrement() > 0) {
        sendError(exchange, fault.status(), fault.type());
      } else if (path.equals("/v1/status")) {
        reportedAges.add(
            Objects.toString(exchange.getRequestHeaders().getFirst(BackupReport.HEADER), ""));
        sendStatus(exchange);
      } else if (path.equals("/v1/snapshot")) {
        sendSnapshot(exchange);
      } else {
        sendWrites(exchange);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendError(HttpExchange exchange, int status, String type) throws IOException {
    String oldest = "1." + (values.size() + 1);
    send(begin(exchange, status, type), "{'detail':'scripted error','oldest':'" + oldest + "'}");
  }

  private void sendStatus(HttpExchange exchange) throws IOException {
    send(
        begin(exchange, 200, "application/json"),
        "{'id':'node','role':'leader','cluster_id':'cluster','epoch':1,'incarnation':'"
            + incarnation
            + "','confirmed_version':"
            + values.size()
            + "}");
  }

  private void sendSnapshot(HttpExchange exchange) throws IOException {
    int version = values.size();
    var lineage = new Lineage(List.of(new Ancestor(new Leadership(1, 11), Long.MAX_VALUE)), false);
    var state = lineage.headAt(new Revision(1, version)).orElseThrow();
    var snapshot = new SnapshotFile.Writer(new SnapshotFile.Head(7, 1, 0, state, members));
    WritableByteChannel out = Channels.newChannel(begin(exchange, 200, "application/octet-stream"));
    out.write(snapshot.bytes());
    if (version > 0) {
      byte[] value = values.get(version - 1).getBytes(UTF_8);
      var attributes = new Attributes(0, 0, false, 0, null, false);
      if (snapshot.add(new Mutation(Key.of(KEY), value, 1, version, attributes))) {
        out.write(snapshot.bytes());
      }
    }
    out.write(snapshot.end(0));
  }

  private void sendWrites(HttpExchange exchange) throws IOException, InterruptedException {
    int connection = disconnects.get();
    String query = Objects.requireNonNull(exchange.getRequestURI().getQuery());
    int sent = Integer.parseInt(query.replaceAll(".*after=[0-9]+\\.([0-9]+).*", "$1"));
    if (sent < historyStart) {
      sendError(exchange, 410, PROBLEM);
      return;
    }
    OutputStream out = begin(exchange, 200, "text/event-stream");
    while (disconnects.get() == connection) {
      if (sent < values.size()) {
        String value = values.get(sent++);
        send(out, "event: put\ndata: {'key':'" + KEY + "','value':'" + value + "',");
        send(out, "'epoch':1,'version':" + sent + "}\n\n");
      } else {
        send(out, "id: 1." + sent + "\n\n");
        Thread.sleep(HEARTBEAT_MILLIS);
      }
    }
  }

  private static OutputStream begin(HttpExchange exchange, int status, String type)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, 0);
    return exchange.getResponseBody();
  }

  private static void send(OutputStream out, String text) throws IOException {
    out.write(text.replace('\'', '"').getBytes(UTF_8));
    out.flush();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
