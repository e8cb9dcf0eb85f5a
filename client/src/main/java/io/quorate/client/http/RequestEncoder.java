package io.quorate.client.http;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/** Encodes requests to one node, many into one buffer. */
final class RequestEncoder {
  private final String path;
  private final String versionAndHost;
  private final StringBuilder head = new StringBuilder();

  RequestEncoder(NodeUrl node) {
    path = node.path();
    versionAndHost = " HTTP/1.1\r\nHost: " + node.authority() + "\r\n";
  }

  void encode(Request request, String token, ByteBuf out) {
    head.setLength(0);
    head.append(request.method())
        .append(' ')
        .append(path)
        .append(request.target())
        .append(versionAndHost);
    if (!token.isEmpty()) {
      head.append("Authorization: Bearer ").append(token).append("\r\n");
    }
    request
        .headers()
        .forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    if (!request.method().equals("GET")) {
      head.append("Content-Length: ").append(request.body().length).append("\r\n");
    }
    out.writeBytes(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
    out.writeBytes(request.body());
  }
}
