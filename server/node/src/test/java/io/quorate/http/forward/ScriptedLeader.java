package io.quorate.http.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A server that responds to each request with scripted bytes, and records the request heads. */
final class ScriptedLeader implements AutoCloseable {

  /** What the script returns to close the connection after its bytes, if there are any. */
  static final String CLOSE = "<close>";

  private final ServerSocket server;
  private final Function<String, String> script;
  final List<String> heads = new CopyOnWriteArrayList<>();

  /**
   * @param script gets the head of a request, and returns the bytes of the response
   */
  ScriptedLeader(Function<String, String> script) throws IOException {
    this.script = script;
    this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        start(() -> serve(socket));
      } catch (IOException over) {
        return; // the test has ended
      }
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "scripted-leader");
    thread.setDaemon(true);
    thread.start();
  }

  private void serve(Socket client) {
    try (Socket socket = client) {
      respond(socket);
    } catch (IOException gone) {
      // The node under test has closed the connection.
    }
  }

  private void respond(Socket socket) throws IOException {
    for (String head = head(socket.getInputStream());
        !head.isEmpty();
        head = head(socket.getInputStream())) {
      heads.add(head);
      String response = script.apply(head);
      socket.getOutputStream().write(response.replace(CLOSE, "").getBytes(ISO_8859_1));
      if (response.endsWith(CLOSE)) {
        return;
      }
    }
  }

  /** Reads the next request head and skips its body; empty at end of input. */
  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        return "";
      }
      head.append((char) next);
    }
    String length = head.toString().replaceAll("(?is).*content-length: (\\d+).*", "$1");
    in.skipNBytes(length.matches("\\d+") ? Long.parseLong(length) : 0);
    return head.toString();
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
