package io.quorate.http.forward;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.client.http.JsonObject;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, without a token, whether a new connection leads to a node of this cluster. Another
 * program may have taken a dead node's port, and a gateway may respond by itself. Neither must get
 * a client's token, or have its responses relayed.
 *
 * <p>A node names its cluster in the response to a forwarded {@code /livez}. One of 2.0 does so
 * only in its status, or in the 401 for that. The status takes more work, so it is requested
 * second. Owned by the connection's event loop.
 */
final class ConnectionCheck implements LeaderConnectionHandler.Receiver {

  /** Enough for the status of the largest cluster. */
  private static final int MAX_RESPONSE_BYTES = 2 << 20;

  private final Channel channel;
  private final LeaderConnectionHandler connection;
  private final @Nullable String clusterId;
  private final Promise<Channel> result;

  /** The route of the request that is in flight. */
  private Route route = Route.LIVE;

  /**
   * @param result fails after the connection was closed
   */
  ConnectionCheck(
      Channel channel,
      LeaderConnectionHandler connection,
      @Nullable String clusterId,
      Promise<Channel> result) {
    this.channel = channel;
    this.connection = connection;
    this.clusterId = clusterId;
    this.result = result;
  }

  void start(long timeoutNanos) {
    Future<?> timeout =
        channel
            .eventLoop()
            .schedule(
                () -> connection.fail("it did not respond in time"),
                timeoutNanos,
                TimeUnit.NANOSECONDS);
    result.addListener(done -> timeout.cancel(false));
    send();
  }

  private void send() {
    var request =
        new OutgoingRequest.Builder(HttpMethod.GET, route.path(), connection.host())
            .field(HttpHeaderNames.VIA, Request.VIA_FOLLOWER)
            .field(Request.FORWARDED, "true");
    connection.send(request.build(), this);
  }

  @Override
  public int maxBufferedBytes() {
    return MAX_RESPONSE_BYTES;
  }

  @Override
  public void onResponse(Response response) {
    byte[] body = ByteBufUtil.getBytes(response.body());
    response.release();
    JsonObject json = JsonObject.parse(body);
    String found = json.getString("cluster_id");
    boolean isNode = connection.marksResponses();
    boolean isOurs = clusterId == null ? isNode && found == null : clusterId.equals(found);
    if (isOurs && channel.isActive()) {
      result.setSuccess(channel);
    } else if (isOurs) {
      onFailure(
          "it closes its connections after one response; if that is a proxy, enable keep-alive");
    } else if (found != null) {
      onFailure(
          clusterId == null
              ? "this node does not know its cluster's ID yet"
              : "a node of another cluster responds at its address; start the node there, or correct NODE_URL");
    } else if (route == Route.LIVE && channel.isActive()) {
      route = Route.STATUS;
      send();
    } else if (isNode) {
      onFailure(json.getString("detail", "it does not know its cluster's ID yet"));
    } else {
      onFailure(LeaderConnectionHandler.otherServer(response.status()));
    }
  }

  @Override
  public void onFailure(String reason) {
    channel.close();
    result.setFailure(new FailedCheckException(reason));
  }

  /** Says why a connection is not known to lead to this cluster. */
  @SuppressWarnings("serial") // never serialized
  static final class FailedCheckException extends Exception {
    FailedCheckException(String reason) {
      super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }
}
