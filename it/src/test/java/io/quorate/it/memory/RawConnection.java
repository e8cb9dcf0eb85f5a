package io.quorate.it.memory;

import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** A plaintext connection on which requests are sent without waiting for their responses. */
final class RawConnection implements AutoCloseable {

  /** A response. The head has its lines in lower case. */
  record Reply(int status, String head, String body) {}

  private static final String LENGTH = "content-length:";

  private final Socket socket;
  private final InputStream input;

  /** Requests whose responses have not been read. */
  private int unanswered;

  RawConnection(NodeHandle node) {
    URI url = URI.create(node.url());
    socket = Unchecked.get(() -> new Socket(url.getHost(), url.getPort()));
    input = new BufferedInputStream(Unchecked.get(socket::getInputStream));
    Unchecked.run(() -> socket.setSoTimeout((int) Eventually.LIMIT.toMillis()));
    Unchecked.run(() -> socket.setTcpNoDelay(true));
  }

  void send(byte[] request, int copies) {
    for (int copy = 0; copy < copies; copy++) {
      Unchecked.run(() -> socket.getOutputStream().write(request));
      unanswered++;
    }
  }

  boolean hasReply() {
    return Unchecked.get(input::available) > 0;
  }

  /** Reads the next response. */
  Reply receive() {
    return Unchecked.get(this::read);
  }

  /** Reads the responses to all requests. */
  void drain() {
    while (unanswered > 0) {
      receive();
    }
  }

  private Reply read() throws IOException {
    StringBuilder head = new StringBuilder();
    int length = 0;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      head.append(line).append('\n');
      if (line.startsWith(LENGTH)) {
        length = Integer.parseInt(line.substring(LENGTH.length()).strip());
      }
    }
    StringBuilder body = new StringBuilder(readText(length));
    if (head.indexOf("transfer-encoding: chunked") >= 0) {
      do {
        length = Integer.parseInt(readLine(), 16);
        body.append(readText(length));
        readLine();
      } while (length > 0);
    }
    unanswered = head.indexOf("connection: close") >= 0 ? 0 : unanswered - 1;
    return new Reply(Integer.parseInt(head.substring(9, 12)), head.toString(), body.toString());
  }

  private String readText(int length) throws IOException {
    return new String(input.readNBytes(length), StandardCharsets.UTF_8);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read(); next != '\n'; next = input.read()) {
      if (next < 0) {
        throw new EOFException("the node closed the connection");
      }
      line.append((char) next);
    }
    return line.toString().strip().toLowerCase(Locale.ROOT);
  }

  @Override
  public void close() {
    Unchecked.run(socket::close);
  }
}
