package io.quorate.client.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking HTTP/1.1 connection, which matches responses to requests by their order. Confined
 * to the event loop.
 */
final class PipelinedConnection implements ResponseReader.Listener {
  /** After this long without a response, new requests prefer another connection. */
  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int INITIAL_BUFFER_BYTES = 4 << 10;
  private static final int FLUSH_BYTES = 64 << 10;

  private final ConnectionPool pool;
  private final Connector connector;
  private final Endpoint endpoint;
  private final RequestEncoder encoder;
  private final int depth;
  private final Deque<Exchange> unsent = new ArrayDeque<>();

  /** In the order of their responses, even if they are done. Invariant: size <= depth. */
  private final Deque<Exchange> inFlight = new ArrayDeque<>();

  /** Null until connected, like the next field. */
  private @Nullable Channel channel;

  private @Nullable InetAddress address;

  /** Since when the next response has been awaited. */
  private long waitingSinceNanos;

  /** One timer serves all exchanges. Invariant: it is due no later than any of them. */
  private @Nullable Future<?> timer;

  private long timerNanos;

  /** {@link Endpoint#failures} at the last response. */
  private int failuresSeen;

  private boolean flushScheduled;
  private boolean closed;

  PipelinedConnection(ConnectionPool pool, Connector connector, int depth) {
    this.pool = pool;
    this.connector = connector;
    this.endpoint = connector.endpoint();
    this.encoder = new RequestEncoder(endpoint.url());
    this.depth = depth;
    this.failuresSeen = endpoint.failures();
  }

  void connect(long deadlineNanos) {
    connector
        .connect(deadlineNanos)
        .thenAccept(this::onConnected)
        .exceptionally(
            failure -> {
              onFailure(Objects.requireNonNullElse(failure.getCause(), failure));
              return null;
            });
  }

  private void onConnected(Channel connected) {
    if (closed) {
      connected.close();
      return;
    }
    channel = connected;
    address = ((InetSocketAddress) connected.remoteAddress()).getAddress();
    connected.pipeline().get(ResponseReader.class).start(this);
    scheduleFlush();
  }

  int load() {
    return unsent.size() + inFlight.size();
  }

  boolean isTrusted() {
    return failuresSeen == endpoint.failures();
  }

  boolean isStalled(long now) {
    return !inFlight.isEmpty() && now - waitingSinceNanos > STALL_NANOS;
  }

  void send(Exchange exchange, long now) {
    if (load() == 0) {
      awaitResponse(exchange, now);
    }
    unsent.add(exchange);
    wakeBy(exchange.deadlineNanos);
    scheduleFlush();
  }

  @Override
  public void onWritable() {
    scheduleFlush();
  }

  private void scheduleFlush() {
    if (!flushScheduled && canWrite()) {
      flushScheduled = true;
      connector.loop().execute(this::flush);
    }
  }

  private boolean canWrite() {
    return !unsent.isEmpty() && inFlight.size() < depth && channel != null && channel.isWritable();
  }

  private void flush() {
    Channel open = Objects.requireNonNull(channel);
    try {
      while (canWrite()) {
        open.writeAndFlush(encodeBatch(open.alloc().ioBuffer(INITIAL_BUFFER_BYTES)));
      }
    } catch (RuntimeException | OutOfMemoryError failure) {
      // Requests are missing, so later responses would be matched to the wrong ones.
      onFailure(failure);
    }
    flushScheduled = false;
  }

  private ByteBuf encodeBatch(ByteBuf out) {
    try {
      while (canWrite() && out.readableBytes() < FLUSH_BYTES) {
        Exchange exchange = unsent.remove();
        if (exchange.checkOpen()) {
          exchange.sent = true;
          inFlight.add(exchange);
          encoder.encode(exchange.request, connector.credentials().cachedToken(), out);
        }
      }
      return out.retain();
    } finally {
      out.release();
    }
  }

  @Override
  public void onResponse(Response response, boolean keepAlive) {
    Exchange exchange = inFlight.poll();
    if (exchange == null) {
      onFailure(new IOException("a response has arrived without a request"));
      return;
    }
    failuresSeen = endpoint.failures();
    if (keepAlive) {
      Exchange next = first();
      if (next != null) {
        awaitResponse(next, System.nanoTime());
      }
      scheduleFlush();
    } else if (response.status() == 500 || response.status() == 401) {
      // A node may have processed further requests before an internal error or a throttled 401.
      onFailure(new EOFException("the connection was closed"));
    } else {
      // A server processes no request after the one that it closes with (RFC 9112, section 9.6).
      for (Exchange ignored : detach()) {
        ignored.sent = false;
        if (!ignored.isDone()) {
          pool.send(ignored);
        }
      }
    }
    exchange.complete(response);
  }

  private @Nullable Exchange first() {
    return inFlight.isEmpty() ? unsent.peek() : inFlight.peek();
  }

  private void awaitResponse(Exchange next, long now) {
    waitingSinceNanos = now;
    wakeBy(now + next.timeoutNanos);
  }

  private void wakeBy(long nanos) {
    if (!closed && (timer == null || nanos - timerNanos < 0)) {
      cancelTimer();
      timerNanos = nanos;
      timer =
          connector.loop().schedule(this::onTimer, nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  private void onTimer() {
    timer = null;
    Exchange first = first();
    if (first == null) {
      return;
    }
    long now = System.nanoTime();
    if (now - waitingSinceNanos >= first.timeoutNanos && !extendWait(first, now)) {
      onFailure(SlowResponses.timeout(first.timeoutNanos, first.keepWaiting));
      return;
    }
    wakeBy(waitingSinceNanos + first.timeoutNanos);
    for (Exchange exchange : exchanges()) {
      if (now - exchange.deadlineNanos >= 0) {
        exchange.fail(new SocketTimeoutException("no response in time"));
      } else {
        wakeBy(exchange.deadlineNanos);
      }
    }
  }

  /** Returns whether the late response gets more time. */
  private boolean extendWait(Exchange late, long now) {
    ResponseReader reader = channel == null ? null : channel.pipeline().get(ResponseReader.class);
    long nanos =
        reader == null ? 0 : SlowResponses.extensionNanos(reader.takeProgress(), late.keepWaiting);
    if (nanos == 0 || now - late.deadlineNanos >= 0) {
      return false;
    }
    waitingSinceNanos = now + nanos - late.timeoutNanos;
    return true;
  }

  @Override
  public void onFailure(Throwable cause) {
    // A server may close an idle connection at any time.
    if (address != null && !inFlight.isEmpty()) {
      endpoint.onConnectionFailed(address);
    }
    IOException failure = cause instanceof IOException io ? io : new IOException(cause);
    detach().forEach(exchange -> exchange.fail(failure));
  }

  void close() {
    detach().forEach(exchange -> exchange.fail(new EOFException("the client is closed")));
  }

  /** Closes the connection, and returns the exchanges that have had no response. */
  private List<Exchange> detach() {
    List<Exchange> open = exchanges();
    inFlight.clear();
    unsent.clear();
    closed = true;
    cancelTimer();
    pool.remove(this);
    if (channel != null) {
      channel.close();
    }
    return open;
  }

  private List<Exchange> exchanges() {
    return Stream.concat(inFlight.stream(), unsent.stream()).toList();
  }
}
