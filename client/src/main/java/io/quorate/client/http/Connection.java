package io.quorate.client.http;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * A blocking HTTP/1.1 connection, used by one thread at a time. An interrupt closes it, and any
 * thread may.
 *
 * <p>The JDK's clients do not fit: one resends requests silently and lacks PATCH, the other rejects
 * host names with an underscore, and neither says whether a failed request was sent.
 */
final class Connection implements Closeable {
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(64 << 10).setMaxHeaderCount(200).build();

  private final NodeUrl node;
  private final SocketChannel channel = SocketChannel.open();
  private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
  private boolean keepAlive;

  Connection(NodeUrl node) throws IOException {
    this.node = node;
  }

  /** Connects, unless that has been done. */
  void connect(Credentials credentials) throws IOException {
    if (channel.isConnected()) {
      return;
    }
    InetSocketAddress address = new InetSocketAddress(node.socketHost(), node.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException("the host name is unknown");
    }
    Socket socket = channel.socket();
    socket.setTcpNoDelay(true);
    socket.connect(address);
    if (node.encrypted()) {
      SSLSocket encrypted =
          (SSLSocket)
              credentials.sockets().createSocket(socket, node.socketHost(), node.port(), true);
      SSLParameters parameters = encrypted.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      encrypted.setSSLParameters(parameters);
      encrypted.startHandshake();
      socket = encrypted;
    }
    http.bind(socket);
  }

  /** Sends the request, and reads the head of its response. */
  StreamedResponse exchange(Request request, String token) throws IOException {
    ClassicHttpRequest message =
        new BasicClassicHttpRequest(request.method(), null, null, node.path() + request.target());
    message.addHeader("Host", node.authority());
    request.headers().forEach(message::addHeader);
    if (!token.isEmpty()) {
      message.addHeader("Authorization", "Bearer " + token);
    }
    if (!request.method().equals("GET")) {
      message.addHeader("Content-Length", Integer.toString(request.body().length));
      message.setEntity(new ByteArrayEntity(request.body(), null));
    }
    try {
      try {
        http.sendRequestHeader(message);
        http.sendRequestEntity(message);
        http.flush();
      } catch (IOException closedEarly) {
        // A node responds to an oversized body without reading all of it.
        StreamedResponse refusal = receive(message);
        keepAlive = false;
        return refusal;
      }
      return receive(message);
    } catch (HttpException malformed) {
      throw new IOException("not an HTTP response", malformed);
    }
  }

  private StreamedResponse receive(ClassicHttpRequest request) throws IOException, HttpException {
    ClassicHttpResponse response;
    do {
      response = http.receiveResponseHeader();
    } while (response.getCode() < 200);
    if (MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
      http.receiveResponseEntity(response);
    }
    keepAlive =
        DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
            request, response, HttpCoreContext.create());
    Map<String, String> headers = new HashMap<>();
    for (Header header : response.getHeaders()) {
      headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
    }
    HttpEntity body = response.getEntity();
    return new StreamedResponse(
        response.getCode(),
        headers,
        body == null ? InputStream.nullInputStream() : body.getContent(),
        this);
  }

  /** Makes a read fail after this much silence. */
  void limitSilence(Duration timeout) throws IOException {
    channel.socket().setSoTimeout(Math.toIntExact(Math.max(1, timeout.toMillis())));
  }

  /** Whether another request can be sent: the node has neither announced nor begun a close. */
  boolean isReusable() {
    try {
      channel.configureBlocking(false);
      boolean silent = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return keepAlive && silent;
    } catch (IOException closed) {
      return false;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // The descriptor is released anyway.
    }
  }
}
