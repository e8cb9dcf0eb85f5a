package io.quorate.http.forward;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A GET that a node sends to another member for a client, with that client's rights. Owned by the
 * event loop of the client's connection.
 */
public final class ReportRequest implements LeaderConnectionHandler.Receiver {

  /** The reason of a request that has timed out. */
  public static final String TIMED_OUT = "it did not respond in time";

  private static final int MAX_RESPONSE_BYTES = 2 << 20;

  /** Exactly one of the methods is called, once. */
  public interface Listener {
    void onResponse(HttpResponseStatus status, byte[] body);

    void onTooLarge();

    void onFailure(String reason);
  }

  private final LeaderConnections connections;
  private final Exchange exchange;
  private final Destination member;
  private final Listener listener;

  /** Null until the request is sent. */
  private @Nullable LeaderConnectionHandler connection;

  /** Null unless the listener waits for its call. */
  private @Nullable ScheduledFuture<?> timeout;

  public ReportRequest(
      LeaderConnections connections,
      Exchange exchange,
      String url,
      @Nullable String clusterId,
      Listener listener) {
    this.connections = connections;
    this.exchange = exchange;
    // Without a token to protect, the report itself shows whether a node has responded.
    this.member =
        exchange.request().authorizations().isEmpty()
            ? Destination.anyServer(url)
            : Destination.member(url, clusterId);
    this.listener = listener;
  }

  /** Whether earlier requests occupy all connections to the member. */
  public boolean wouldQueue() {
    return connections.isExhausted(exchange.loop(), member, Lane.REPORT);
  }

  /**
   * Sends the request.
   *
   * @param target path and query
   * @param timeoutMillis includes the wait for a connection
   */
  public void send(String target, long timeoutMillis) {
    timeout = exchange.loop().schedule(this::expire, timeoutMillis, TimeUnit.MILLISECONDS);
    connections.acquire(
        exchange.loop(),
        member,
        Lane.REPORT,
        Urgency.IN_TURN,
        (acquired, failure) -> {
          if (acquired == null) {
            onFailure(LeaderConnections.describe(Objects.requireNonNull(failure)));
          } else if (timeout == null) {
            acquired.returnToPool();
          } else {
            connection = acquired;
            acquired.send(request(target, acquired.host()), this);
          }
        });
  }

  private OutgoingRequest request(String target, String host) {
    return ForwardedHeaders.addTo(
            new OutgoingRequest.Builder(HttpMethod.GET, target, host), exchange)
        .build();
  }

  private void expire() {
    if (connection == null) {
      onFailure(TIMED_OUT);
    } else {
      connection.fail(TIMED_OUT);
    }
  }

  @Override
  public int maxBufferedBytes() {
    return MAX_RESPONSE_BYTES;
  }

  @Override
  public void onResponse(Response response) {
    boolean streamed = response.parts() != null;
    byte[] body = ByteBufUtil.getBytes(response.body());
    response.release();
    if (!finish()) {
      return;
    }
    if (streamed) {
      listener.onTooLarge();
    } else {
      listener.onResponse(response.status(), body);
    }
  }

  @Override
  public void onFailure(String reason) {
    if (finish()) {
      listener.onFailure(reason);
    }
  }

  /** Returns false if the request has finished before. */
  private boolean finish() {
    if (timeout == null) {
      return false;
    }
    timeout.cancel(false);
    timeout = null;
    return true;
  }
}
