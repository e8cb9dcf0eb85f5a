package io.quorate.client.http;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.jspecify.annotations.Nullable;

/**
 * A blocking HTTP/1.1 connection, used by one thread at a time. An interrupt closes it, and any
 * thread may.
 *
 * <p>The JDK's clients do not fit: one resends requests silently and lacks PATCH, the other rejects
 * host names with an underscore, and neither says whether a failed request was sent.
 */
final class Connection implements Closeable {
  /** The JDK passes each read and write through direct memory, which the thread then keeps. */
  private static final int BUFFER_BYTES = 16 << 10;

  private static final Http1Config LIMITS =
      Http1Config.custom()
          .setBufferSize(BUFFER_BYTES)
          .setMaxLineLength(64 << 10)
          .setMaxHeaderCount(200)
          .build();

  /** After this many responses, the peer has shown that it keeps the connection open. */
  private static final int PROVEN_RESPONSES = 16;

  /** No idle timeout is this short, and any other close can cross a request despite a probe. */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A paused client may read a response long after it came, and the node has closed since. */
  private static final long PROMPT_EXCHANGE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NodeUrl node;
  private final Endpoint peer;
  private final InetAddress address;

  /** Whether the address is that of an HTTP proxy. */
  private final boolean proxied;

  private final SocketChannel channel;
  private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
  private final Watchdog watchdog;

  /** Null before the handshake. The watchdog's thread reads it, too. */
  private volatile @Nullable EndpointDetails traffic;

  private boolean keepAlive;
  private long responses;
  private long lastRequestNanos;
  private long lastResponseNanos;

  private Connection(NodeUrl node, Endpoint peer, InetAddress address, Watchdog.Timer timer)
      throws IOException {
    this.node = node;
    this.address = address;
    this.peer = peer;
    this.proxied = !peer.url().equals(node);
    this.channel = SocketChannel.open();
    this.watchdog = new Watchdog(timer, this::receivedBytes, this::close);
  }

  /**
   * Connects to the first address that accepts.
   *
   * @param peer the node, or an HTTP proxy
   */
  static Connection open(NodeUrl node, Endpoint peer, Watchdog.Timer timer, long deadlineNanos)
      throws IOException {
    List<InetAddress> addresses = resolve(peer, deadlineNanos);
    for (int i = 0; ; i++) {
      Connection connection = new Connection(node, peer, addresses.get(i), timer);
      peer.onOpened(connection);
      try {
        Socket socket = connection.channel.socket();
        socket.setTcpNoDelay(true);
        socket.connect(
            new InetSocketAddress(connection.address, peer.url().port()),
            Endpoint.connectMillis(deadlineNanos, addresses.size() - i));
        return connection;
      } catch (IOException failed) {
        connection.close();
        peer.suspect(connection.address);
        if (i == addresses.size() - 1) {
          throw failed;
        }
      }
    }
  }

  private static List<InetAddress> resolve(Endpoint peer, long deadlineNanos) throws IOException {
    List<InetAddress> known = peer.knownAddresses();
    long leftNanos = deadlineNanos - System.nanoTime();
    long waitNanos =
        known.isEmpty() ? leftNanos : Math.min(leftNanos, Endpoint.REPEATED_LOOK_UP_NANOS);
    try {
      return peer.addresses().get(waitNanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException unknown) {
      throw new IOException(unknown);
    } catch (TimeoutException late) {
      if (known.isEmpty()) {
        throw new UnknownHostException("the look-up of the host name has timed out");
      }
      return known;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  NodeUrl node() {
    return node;
  }

  InetAddress address() {
    return address;
  }

  Watchdog watchdog() {
    return watchdog;
  }

  /** Prepares the connection for requests, unless that has been done. */
  void handshake(Credentials credentials) throws IOException {
    if (http.isOpen()) {
      return;
    }
    Socket socket = channel.socket();
    if (node.encrypted()) {
      if (proxied) {
        openTunnel(socket);
      }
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
    traffic = http.getEndpointDetails();
  }

  private long receivedBytes() {
    EndpointDetails counted = traffic;
    return counted == null ? 0 : counted.getReceivedBytesCount();
  }

  private void openTunnel(Socket socket) throws IOException {
    var proxy = new DefaultBHttpClientConnection(LIMITS);
    proxy.bind(socket);
    var connect = new BasicClassicHttpRequest("CONNECT", null, null, node.authority());
    connect.addHeader("Host", node.authority());
    try {
      proxy.sendRequestHeader(connect);
      proxy.flush();
      int status = proxy.receiveResponseHeader().getCode();
      if (status != 200) {
        throw new IOException("the proxy has refused a tunnel with status " + status);
      }
    } catch (HttpException malformed) {
      throw new IOException("the proxy's response is not HTTP", malformed);
    }
  }

  /** Sends the request, and reads the head of its response. */
  StreamedResponse exchange(Request request, String token) throws IOException {
    String origin = proxied && !node.encrypted() ? node.scheme() + node.authority() : "";
    ClassicHttpRequest message =
        new BasicClassicHttpRequest(
            request.method(), null, null, origin + node.path() + request.target());
    message.addHeader("Host", node.authority());
    request.headers().forEach(message::addHeader);
    if (!token.isEmpty()) {
      message.addHeader("Authorization", "Bearer " + token);
    }
    if (!request.method().equals("GET")) {
      message.addHeader("Content-Length", Integer.toString(request.body().length));
      message.setEntity(
          new EntityTemplate(request.body().length, null, null, out -> write(request.body(), out)));
    }
    lastRequestNanos = System.nanoTime();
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

  private static void write(byte[] body, OutputStream out) throws IOException {
    for (int offset = 0; offset < body.length; offset += BUFFER_BYTES) {
      out.write(body, offset, Math.min(BUFFER_BYTES, body.length - offset));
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
    responses++;
    lastResponseNanos = System.nanoTime();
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
    channel
        .socket()
        .setSoTimeout(
            (int) Math.min(Integer.MAX_VALUE, Math.max(1, TimeUnit.MILLISECONDS.convert(timeout))));
  }

  /** Whether another request can be sent: the node has neither announced nor begun a close. */
  boolean isReusable() {
    boolean busy =
        responses >= PROVEN_RESPONSES
            && lastResponseNanos - lastRequestNanos < PROMPT_EXCHANGE_NANOS
            && System.nanoTime() - lastResponseNanos < BUSY_NANOS;
    return keepAlive && !watchdog.hasExpired() && (busy ? channel.isOpen() : isSilent());
  }

  /** Probes for a close or unexpected bytes, which takes five system calls. */
  private boolean isSilent() {
    try {
      channel.configureBlocking(false);
      boolean silent = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return silent;
    } catch (IOException closed) {
      return false;
    }
  }

  @Override
  public void close() {
    peer.onClosed(this);
    watchdog.cancel();
    try {
      channel.close();
    } catch (IOException ignored) {
      // The descriptor is released anyway.
    }
  }
}
