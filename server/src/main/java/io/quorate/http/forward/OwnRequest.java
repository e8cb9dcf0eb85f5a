package io.quorate.http.forward;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.quorate.http.exchange.Response;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A request that a node sends in its own name, not for a client. Owned by one loop. */
 public final class OwnRequest implements LeaderConnectionHandler.Receiver {

  /** How long the answer may take: a machine that is gone closes no connection. */
   public static final long LIMIT_SECONDS = 10;

  /** Enough for the status of the largest cluster. */
  private static final int MOST_ANSWER_BYTES = 2 << 20;

  private final HttpMethod method;
  private final String target;
  private final String body;
  private final BiConsumer<HttpResponseStatus, String> then;
  private boolean over;

  /**
   * @param target path and query
   * @param then gets status and body of the answer; if there is none, 503 and why not
   */
   public OwnRequest(
      HttpMethod method, String target, String body, BiConsumer<HttpResponseStatus, String> then) {
    this.method = method;
    this.target = target;
    this.body = body;
    this.then = then;
  }

   public void send(String url, LeaderConnections connections, EventLoop loop) {
    connections.take(
        loop,
        url,
        false,
        (taken, failure) -> {
          if (taken == null) {
            broken("it cannot be reached");
          } else {
            loop.schedule(() -> expire(taken), LIMIT_SECONDS, TimeUnit.SECONDS);
            taken.send(request(taken.host(), connections.authorization()), this);
          }
        });
  }

  private FullHttpRequest request(String host, String authorization) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            method,
            target,
            Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
    request
        .headers()
        .set(HttpHeaderNames.HOST, host)
        // A name may stand for several nodes, and the next request should be free to find another.
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
        .set(HttpHeaderNames.CONTENT_LENGTH, request.content().readableBytes());
    if (!authorization.isEmpty()) {
      request.headers().set(HttpHeaderNames.AUTHORIZATION, authorization);
    }
    return request;
  }

  private void expire(LeaderConnectionHandler connection) {
    if (!over) {
      connection.fail("it has not answered in time");
    }
  }

  @Override
  public int mostBytesAtOnce() {
    return MOST_ANSWER_BYTES;
  }

  @Override
  public void answered(Response answer) {
    over = true;
    String text = answer.body().toString(StandardCharsets.UTF_8);
    answer.release();
    then.accept(answer.status(), text);
  }

  @Override
  public void broken(String why) {
    over = true;
    then.accept(HttpResponseStatus.SERVICE_UNAVAILABLE, why);
  }
}
