package io.quorate.client;

import io.quorate.client.http.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** A leader on loopback that reads pipelined requests, and leaves each response to the test. */
final class ManualNode implements AutoCloseable {
  static final String KEEP_ALIVE = "connection: keep-alive\r\nkeep-alive: timeout=54\r\n";

  /** A request. The test has to respond to those of one connection in order. */
  record Pending(Socket connection, String line, Map<String, String> headers, String body) {
    void confirm() throws IOException {
      respond(200, KEEP_ALIVE, FakeNode.WRITTEN);
    }

    void respondAbsent() throws IOException {
      respond(404, KEEP_ALIVE, "{'status':404,'detail':'absent','code':'no_such_key'}");
    }

    void respond(int status, String fields, String json) throws IOException {
      String type = status == 200 ? "application/json" : "application/problem+json";
      String head =
          "HTTP/1.1 "
              + status
              + " \r\n"
              + fields
              + "content-type: "
              + type
              + "\r\ncontent-length: "
              + json.length();
      connection
          .getOutputStream()
          .write((head + "\r\n\r\n" + json.replace('\'', '"')).getBytes(StandardCharsets.US_ASCII));
    }
  }

  /** The headers of the status response. */
  volatile String statusFields = KEEP_ALIVE;

  /** The status is sent once this has completed. */
  volatile CompletableFuture<Void> started = CompletableFuture.completedFuture(null);

  private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final List<Socket> connections = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Pending> requests = new LinkedBlockingQueue<>();

  ManualNode() throws IOException {
    Threads.daemon("test", this::accept).start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  Pending next() throws InterruptedException {
    return requests.take();
  }

  List<Socket> connections() {
    return List.copyOf(connections);
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = server.accept();
        connection.setTcpNoDelay(true);
        connections.add(connection);
        Threads.daemon("test", () -> read(connection)).start();
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void read(Socket connection) {
    try (var in =
        new BufferedReader(
            new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        Map<String, String> headers = new HashMap<>();
        for (String field = in.readLine();
            field != null && !field.isEmpty();
            field = in.readLine()) {
          String[] parts = field.split(": ", 2);
          headers.put(parts[0], parts[1]);
        }
        CharBuffer body =
            CharBuffer.allocate(Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
        while (body.hasRemaining()) {
          if (in.read(body) < 0) {
            return;
          }
        }
        Pending request = new Pending(connection, line, headers, body.flip().toString());
        if (line.startsWith("GET /v1/status ")) {
          started.join();
          request.respond(
              200, statusFields, "{'role':'leader','incarnation':'1','sequenced_writes':true}");
        } else {
          requests.add(request);
        }
      }
    } catch (IOException closed) {
      // Either side may hang up.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}
