package io.quorate.http.wire;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.exchange.WaitBudget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The pending requests and unread response bytes of all connections. Above the limits, key-value
 * requests are rejected, but peer and administrative requests are not. A connection updates the
 * totals after each read batch, so each event loop overshoots by at most one batch. Thread-safe.
 */
public final class NodeLoad {

  private final int maxRequests;
  private final long maxResponseBytes;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicLong responseBytes = new AtomicLong();
  private final WaitBudget waits;

  public NodeLoad(HttpOptions options) {
    this.maxRequests = options.maxRequests();
    this.maxResponseBytes = options.maxResponseBytes();
    this.waits = new WaitBudget(options.maxReceivedBytes());
  }

  WaitBudget waits() {
    return waits;
  }

  void addRequests(int delta) {
    requests.addAndGet(delta);
  }

  void addResponseBytes(long delta) {
    responseBytes.addAndGet(delta);
  }

  /** Returns the problem if this request must be rejected, otherwise null. */
  @Nullable Problem refusal(Exchange exchange) {
    boolean tooManyRequests = requests.get() >= maxRequests;
    boolean tooManyBytes = responseBytes.get() >= maxResponseBytes;
    if (!(tooManyRequests || tooManyBytes) || !exchange.isKeyValueRequest()) {
      return null;
    }
    return tooManyRequests
        ? Problem.of(
            HttpResponseStatus.TOO_MANY_REQUESTS,
            maxRequests + " requests are waiting for their responses, which is the limit")
        : Problem.unavailable(
                "responses of "
                    + maxResponseBytes
                    + " bytes are waiting for clients to read them, which is the limit")
            .countedAs(RequestOutcome.ANSWERS_FULL);
  }
}
