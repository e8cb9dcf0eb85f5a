package io.quorate.http.forward;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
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
 * <p>A node names its cluster in its status, and in the 401 for that. Owned by the connection's
 * event loop.
 */
final class ConnectionCheck implements LeaderConnectionHandler.Receiver {

  /** Enough for the status of the largest cluster. */
  private static final int MAX_RESPONSE_BYTES = 2 << 20;

  private final Channel channel;
  private final LeaderConnectionHandler connection;
  private final Destination destination;
  private final Promise<Channel> result;

  /**
   * @param result fails after the connection was closed
   */
  ConnectionCheck(
      Channel channel,
      LeaderConnectionHandler connection,
      Destination destination,
      Promise<Channel> result) {
    this.channel = channel;
    this.connection = connection;
    this.destination = destination;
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

    var request =
        new OutgoingRequest.Builder(HttpMethod.GET, Route.STATUS.path(), connection.host())
            .field(HttpHeaderNames.VIA, Request.VIA_FOLLOWER)
            .field(Request.FORWARDED, Request.CONNECTION_CHECK);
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
    boolean marked = connection.marksResponses();
    if (!destination.accepts(found, marked)) {
      onFailure(describeMismatch(response.status(), json, found));
    } else if (channel.isActive()) {
      result.setSuccess(channel);
    } else if (marked) {
      onFailure("a proxy closes its connections after one response; enable keep-alive there");
    } else {
      // A node of 2.0 does that at its limit of connections.
      result.setFailure(
          new FailedCheckException(
              "it has closed the connection after one response", /* reachedNode= */ true));
    }
  }

  private String describeMismatch(
      HttpResponseStatus status, JsonObject json, @Nullable String foundId) {
    if (foundId != null) {
      return destination.clusterId() == null
          ? "the node that forwards to it does not know its cluster's ID yet"
          : "a node of another cluster responds at its address; start the node there, or correct NODE_URL";
    }
    if (!connection.marksResponses()) {
      return LeaderConnectionHandler.otherServer(status);
    }
    String unnamed = "it does not know its cluster's ID yet";
    return status.equals(HttpResponseStatus.UNAUTHORIZED)
        ? unnamed
        : json.getString("detail", unnamed);
  }

  @Override
  public void onFailure(String reason) {
    channel.close();
    result.setFailure(new FailedCheckException(reason, /* reachedNode= */ false));
  }

  /** Says why a connection is not known to lead to this cluster. */
  @SuppressWarnings("serial") // never serialized
  static final class FailedCheckException extends Exception {
    /**
     * Whether the node is the right one and can be reached, although this connection is of no use.
     */
    final boolean reachedNode;

    FailedCheckException(String reason, boolean reachedNode) {
      super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
      this.reachedNode = reachedNode;
    }
  }
}
