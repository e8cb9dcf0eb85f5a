package io.quorate.it.strain;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Clients that send requests, read the first status line, and then stop reading. */
final class StalledConnections implements AutoCloseable {

  private static final int RECEIVE_BUFFER_BYTES = 4096;
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final String OK = "HTTP/1.1 200";

  private final List<Socket> sockets = new ArrayList<>();

  /** Opens a connection with pipelined GETs, and returns whether the first got status 200. */
  boolean open(NodeAddress node, List<String> paths) {
    return Unchecked.get(
        () -> {
          Socket socket = connect(URI.create(node.client().url()));
          String requests =
              paths.stream().map(StalledConnections::request).collect(Collectors.joining());
          socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
          byte[] status = socket.getInputStream().readNBytes(OK.length());
          return new String(status, StandardCharsets.US_ASCII).equals(OK);
        });
  }

  private Socket connect(URI url) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), TIMEOUT_MILLIS);
    if (!Access.isSecured()) {
      return socket;
    }
    return Access.adminCredentials()
        .sslContext()
        .getSocketFactory()
        .createSocket(socket, url.getHost(), url.getPort(), true);
  }

  private static String request(String path) {
    String token = Access.adminCredentials().token();
    String authorization = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
    return "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + authorization + "\r\n";
  }

  @Override
  public void close() {
    sockets.forEach(socket -> Unchecked.run(socket::close));
  }
}
