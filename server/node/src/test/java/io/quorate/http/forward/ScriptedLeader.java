package io.quorate.http.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A server that responds to each request with scripted bytes, and records the request heads. By
 * default it passes the check of a connection, and marks its responses, like a node.
 */
final class ScriptedLeader implements AutoCloseable {

  /** What the script returns to close the connection after its bytes, if there are any. */
  static final String CLOSE = "<close>";

  private static final String MARK = Response.NODE_MARK + ": true\r\n";

  /** Passes the check of a follower that has no cluster ID. */
  static final String CHECKED =
      "HTTP/1.1 200 OK\r\n" + MARK + "keep-alive: timeout=50\r\ncontent-length: 0\r\n\r\n";

  private final ServerSocket server;
  private final boolean actsAsNode;
  private final Function<String, String> script;
  final List<String> heads = new CopyOnWriteArrayList<>();
  final AtomicInteger accepted = new AtomicInteger();

  /** The connections that the other side has reset. */
  final AtomicInteger reset = new AtomicInteger();

  /**
   * @param script gets the head of a request, and returns the bytes of the response
   */
  ScriptedLeader(Function<String, String> script) throws IOException {
    this(script, /* actsAsNode= */ true);
  }

  /** A server whose script gets every request, and whose responses are sent unchanged. */
  static ScriptedLeader verbatim(Function<String, String> script) throws IOException {
    return new ScriptedLeader(script, /* actsAsNode= */ false);
  }

  private ScriptedLeader(Function<String, String> script, boolean actsAsNode) throws IOException {
    this.actsAsNode = actsAsNode;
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
        accepted.incrementAndGet();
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
      reset.incrementAndGet();
    }
  }

  private void respond(Socket socket) throws IOException {
    for (String head = head(socket.getInputStream());
        !head.isEmpty();
        head = head(socket.getInputStream())) {
      String response = responseTo(head);
      socket.getOutputStream().write(response.replace(CLOSE, "").getBytes(ISO_8859_1));
      if (response.endsWith(CLOSE)) {
        return;
      }
    }
  }

  private String responseTo(String head) {
    if (actsAsNode && isCheck(head)) {
      return CHECKED;
    }
    heads.add(head);
    String response = script.apply(head);
    return actsAsNode ? marked(response) : response;
  }

  static boolean isCheck(String head) {
    return head.contains(Request.FORWARDED + ": " + Request.CONNECTION_CHECK);
  }

  static String marked(String responses) {
    return responses.replaceAll("HTTP/1.1 [^\r]*\r\n", "$0" + MARK);
  }

  /** Reads the next request head and skips its body; empty at end of input. */
  static String head(InputStream in) throws IOException {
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
