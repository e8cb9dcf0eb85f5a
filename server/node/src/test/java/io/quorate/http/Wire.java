package io.quorate.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.access.Credentials;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Routes;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.http.request.FastPathDecoder;
import io.quorate.memory.NodeMemory;
import io.quorate.replication.api.Replica;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongSupplier;

/** One connection to a replica's pipeline, without a socket. */
public final class Wire {

  private static final int MAX_TURNS = 10_000;
  private static final long IMMEDIATE_NANOS = 1_000;

  public final EmbeddedChannel channel;
  private final HttpChannelInitializer pipeline;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();

  public Wire(Replica replica) {
    this(replica, HttpOptions.DEFAULT);
  }

  public Wire(Replica replica, HttpOptions options) {
    this(HttpServer.routes(replica, options), options);
  }

  public Wire(Routes routes, HttpOptions options) {
    this(routes, options, Credentials.UNSECURED);
  }

  public Wire(Routes routes, HttpOptions options, Credentials credentials) {
    this(
        new CurrentRoutes(CurrentRoutes.RoleRoutes.of(routes, options)),
        options,
        credentials,
        Wire::stoppedClock);
  }

  /**
   * @param clock measures the work that takes turns
   */
  public Wire(
      CurrentRoutes routes, HttpOptions options, Credentials credentials, LongSupplier clock) {
    this(
        new HttpChannelInitializer(
            routes,
            options,
            NodeMemory.unlimited(),
            credentials,
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE),
            () -> false,
            routes.get().routes().counts(),
            clock));
  }

  /** A connection without the fast path: Netty's decoder decodes every request. */
  public static Wire withoutFastPath(Replica replica, HttpOptions options) {
    var routes =
        new CurrentRoutes.RoleRoutes(HttpServer.routes(replica, options), FastPathDecoder.none());
    return new Wire(new CurrentRoutes(routes), options, Credentials.UNSECURED, Wire::stoppedClock);
  }

  private Wire(HttpChannelInitializer pipeline) {
    this.pipeline = pipeline;
    channel = new EmbeddedChannel(pipeline);
  }

  /** Work takes no time, so a slow machine defers no request. */
  private static long stoppedClock() {
    return 0;
  }

  /** Opens another connection to the same server. */
  public Wire another() {
    return new Wire(pipeline);
  }

  /** Sends bytes, one per character. */
  public Wire send(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, StandardCharsets.ISO_8859_1));
    return this;
  }

  /** Runs the tasks that are due, and those that they start at once. */
  public void runTasks() {
    long dueNanos = 0;
    for (int turn = 0; turn < MAX_TURNS && dueNanos >= 0 && dueNanos <= IMMEDIATE_NANOS; turn++) {
      channel.runPendingTasks();
      long scheduledNanos = channel.runScheduledPendingTasks();
      dueNanos = channel.hasPendingTasks() ? 0 : scheduledNanos;
    }
  }

  /** The bytes received since the last call. */
  public byte[] received() {
    runTasks();
    received.reset();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      byte[] bytes = new byte[part.readableBytes()];
      part.readBytes(bytes);
      part.release();
      received.writeBytes(bytes);
    }
    return received.toByteArray();
  }

  public List<ReceivedResponse> responses() {
    return ReceivedResponse.parse(received(), false);
  }

  /** The only response received; fails unless there is exactly one. */
  public ReceivedResponse response() {
    List<ReceivedResponse> responses = responses();
    if (responses.size() != 1) {
      throw new AssertionError("not one response: " + responses);
    }
    return responses.get(0);
  }

  /** Sends a request without a body, and returns the response. */
  public ReceivedResponse call(String method, String target, String... fields) {
    return callWithBody(method, target, "", fields);
  }

  public ReceivedResponse put(String target, String value, String... fields) {
    return callWithBody("PUT", target, value, fields);
  }

  /** Sends a request with this body, which may be empty, and returns the response. */
  public ReceivedResponse callWithBody(
      String method, String target, String body, String... fields) {
    send(request(method, target, body, fields));
    List<ReceivedResponse> responses = ReceivedResponse.parse(received(), method.equals("HEAD"));
    if (responses.size() != 1) {
      throw new AssertionError("not one response: " + responses);
    }
    return responses.get(0);
  }

  public static String request(String method, String target, String body, String... fields) {
    StringBuilder text = new StringBuilder(method).append(' ').append(target);
    text.append(" HTTP/1.1\r\nHost: n0\r\n");
    for (String field : fields) {
      text.append(field).append("\r\n");
    }
    if (!body.isEmpty()) {
      text.append("Content-Length: ").append(body.length()).append("\r\n");
    }
    return text.append("\r\n").append(body).toString();
  }

  public boolean isOpen() {
    runTasks();
    return channel.isOpen();
  }
}
