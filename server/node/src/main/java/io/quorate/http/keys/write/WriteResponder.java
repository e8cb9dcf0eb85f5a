package io.quorate.http.keys.write;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Client;
import io.quorate.audit.WriteOrigin;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.store.Store;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.process.Fatal;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Responds to a write once its outcome is known. Owned by the leader's event loop. */
public final class WriteResponder implements WriteOrigin {

  /** Formats the responses for one kind of write request. */
  public interface ResponseFormat {

    /** Returns the response to a write that reached its quorum. */
    Response confirmed(WriteResult write);

    /** Returns the problem for a rejected write. */
    Problem refused(Refusal refusal, Exchange exchange);

    /** Returns the problem for a write that has timed out. */
    default Problem unconfirmed(WriteResult write) {
      return WriteResponses.unconfirmed(write);
    }

    /** The heap that this format retains for one request. */
    default long formatBytes() {
      return 0;
    }

    /** This format, with another problem for one kind of refusal. */
    default ResponseFormat replacing(Refusal.Kind kind, Supplier<Problem> problem) {
      ResponseFormat delegate = this;
      return new ResponseFormat() {
        @Override
        public Response confirmed(WriteResult write) {
          return delegate.confirmed(write);
        }

        @Override
        public Problem unconfirmed(WriteResult write) {
          return delegate.unconfirmed(write);
        }

        @Override
        public long formatBytes() {
          return delegate.formatBytes();
        }

        @Override
        public Problem refused(Refusal refusal, Exchange exchange) {
          return refusal.kind() == kind ? problem.get() : delegate.refused(refusal, exchange);
        }
      };
    }
  }

  /** This object and its callbacks. */
  private static final long BYTES = 100;

  private final Exchange exchange;
  private final ResponseFormat format;
  private final HttpCounts counts;
  private long startNanos;

  /**
   * Dispatches the request again if this node has lost leadership. Null if clients are redirected,
   * and once the leader has taken the request.
   */
  private @Nullable Runnable redispatch;

  /** The heap of the request without its body. */
  private final long requestBytes;

  /** The body that {@link #redispatch} retains beyond the request's changes. */
  private final long bodyBytes;

  private boolean replayed;

  /**
   * @param startNanos when the write was first dispatched
   * @param currentRole dispatches a request again after a role change; null if clients are
   *     redirected
   */
  public WriteResponder(
      Exchange exchange,
      Store store,
      ResponseFormat format,
      HttpCounts counts,
      long startNanos,
      @Nullable Action currentRole) {
    this.exchange = exchange;
    this.format = format;
    this.counts = counts;
    this.startNanos = startNanos;
    this.redispatch = currentRole == null ? null : redispatch(exchange, startNanos, currentRole);
    this.requestBytes = BYTES + exchange.request().heapBytes() + format.formatBytes();
    this.bodyBytes = currentRole == null ? 0 : extraBodyBytes(exchange, store);
  }

  /** The body of a PUT is its change's value. That of a batch is retained a second time. */
  static long extraBodyBytes(Exchange exchange, Store store) {
    byte[] body = exchange.body();
    return exchange.request().method().equals(HttpMethod.PUT)
        ? 0
        : body.length + store.paddingBytes(body);
  }

  private static Runnable redispatch(Exchange exchange, long startNanos, Action currentRole) {
    byte[] body = exchange.body();
    return () -> {
      exchange.body(body);
      exchange.markWaitStart(startNanos);
      currentRole.handle(exchange);
    };
  }

  /** Keeps the wait for a condition out of the latency of writes. */
  void measureFrom(long nowNanos) {
    startNanos = nowNanos;
  }

  @Override
  public void onProposed(long nowNanos) {
    redispatch = null;
  }

  @Override
  public long heapBytes() {
    return requestBytes + (redispatch == null ? 0 : bodyBytes);
  }

  @Override
  public int connection() {
    return exchange.connectionNumber();
  }

  @Override
  public Client client() {
    return exchange.client();
  }

  @Override
  public boolean isRenewal() {
    return exchange.request().method().equals(HttpMethod.PATCH);
  }

  @Override
  public void onDuplicate() {
    replayed = true;
  }

  @Override
  public void completed(WriteResult write, Waiter.Outcome outcome) {
    try {
      counts.recordWrite(write.writeQuorum(), System.nanoTime() - startNanos);
      var response = WriteResponses.completed(write, outcome, format);
      exchange.respond(replayed ? response.with(WriteResponses.REPLAYED) : response);
    } catch (RuntimeException | OutOfMemoryError failure) {
      fail(failure);
    }
  }

  @Override
  public void refused(Refusal refusal) {
    try {
      if (refusal.kind() == Refusal.Kind.MOVED && redispatch != null) {
        exchange.loop().execute(redispatch);
      } else {
        exchange.refuse(format.refused(refusal, exchange));
      }
    } catch (RuntimeException | OutOfMemoryError failure) {
      fail(failure);
    }
  }

  /** Fails only this request. An exception that reached the calling core would stop the node. */
  private void fail(Throwable cause) {
    Fatal.check(cause);
    exchange.fail(cause);
  }
}
