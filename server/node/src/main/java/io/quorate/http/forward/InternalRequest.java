package io.quorate.http.forward;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Response;
import io.quorate.peer.connect.ConnectionFailure;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A request that a node sends on its own behalf, not for a client. Owned by one event loop. */
public final class InternalRequest implements LeaderConnectionHandler.Receiver {

  /** The response timeout. Needed because a dead host does not close its connections. */
  public static final long TIMEOUT_SECONDS = 10;

  /** Enough for the status of the largest cluster. */
  private static final int MAX_RESPONSE_BYTES = 2 << 20;

  private final HttpMethod method;
  private final String target;
  private final String body;
  private final BiConsumer<HttpResponseStatus, String> callback;
  private boolean anonymous;
  private boolean done;

  /**
   * @param target path and query
   * @param callback receives the response status and body, or 503 and the reason if there is no
   *     response
   */
  public InternalRequest(
      HttpMethod method,
      String target,
      String body,
      BiConsumer<HttpResponseStatus, String> callback) {
    this.method = method;
    this.target = target;
    this.body = body;
    this.callback = callback;
  }

  /** Leaves out the cluster token. */
  public InternalRequest anonymously() {
    anonymous = true;
    return this;
  }

  public void send(String url, LeaderConnections connections, EventLoop loop) {
    send(url, connections, TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS), loop);
  }

  public void send(String url, LeaderConnections connections, long timeoutNanos, EventLoop loop) {
    connections.acquire(
        loop,
        Destination.anyServer(url),
        Lane.CONTROL,
        Urgency.IN_TURN,
        (connection, failure) -> {
          if (connection == null) {
            onFailure(ConnectionFailure.describe(Objects.requireNonNull(failure)));
          } else {
            loop.schedule(() -> expire(connection), timeoutNanos, TimeUnit.NANOSECONDS);
            connection.send(request(connection.host(), connections.authorization()), this);
          }
        });
  }

  private OutgoingRequest request(String host, String authorization) {
    var request = new OutgoingRequest.Builder(method, target, host);
    // A name may resolve to several nodes, so let the next request reach another one.
    request.field(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    if (!anonymous && !authorization.isEmpty()) {
      request.field(HttpHeaderNames.AUTHORIZATION, authorization);
    }
    return request.build(body.getBytes(StandardCharsets.UTF_8));
  }

  private void expire(LeaderConnectionHandler connection) {
    if (!done) {
      connection.fail("it did not respond in time");
    }
  }

  @Override
  public int maxBufferedBytes() {
    return MAX_RESPONSE_BYTES;
  }

  @Override
  public void onResponse(Response response) {
    done = true;
    String text = response.body().toString(StandardCharsets.UTF_8);
    response.release();
    callback.accept(response.status(), text);
  }

  @Override
  public void onFailure(String reason) {
    done = true;
    callback.accept(HttpResponseStatus.SERVICE_UNAVAILABLE, reason);
  }
}
