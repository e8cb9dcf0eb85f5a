package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections to one follower, opened when needed and kept. Owned by the leader's loop. */
final class LinkPool {

  /** The requests of a stream are pipelined on one connection, and wait for no other stream. */
  enum Stream {
    /** Heartbeats, votes and invitations. */
    CONTROL,
    /** Appends and pulls. */
    DATA,
    /** The chunks of a snapshot. */
    SNAPSHOT,
    /** A request that gets a connection to itself. */
    NONE
  }

  /** Largest response that is accepted from a follower. */
  private static final int MAX_RESPONSE_BYTES = 16 << 20;

  private final Executor loop;
  private final Supplier<CompletionStage<Channel>> connector;
  private final RequestHeads heads;

  /** All connections, including those that are being opened. */
  private final List<LinkConnectionHandler> open = new ArrayList<>();

  /** Invariant: a subset of {@link #open}, without {@link Stream#NONE}. */
  private final Map<Stream, LinkConnectionHandler> streams = new EnumMap<>(Stream.class);

  /** When a transfer last made progress. At first, the pool's creation, before any request. */
  private long transferNanos = System.nanoTime();

  /** Whether nothing may get through, for tests and demonstrations. */
  private boolean cut;

  LinkPool(Executor loop, Supplier<CompletionStage<Channel>> connector, RequestHeads heads) {
    this.loop = loop;
    this.connector = connector;
    this.heads = heads;
  }

  /** Sends a request, and opens a connection for it if necessary. The body is released. */
  void send(Stream stream, String path, ByteBuf body, LinkConnectionHandler.Exchange exchange) {
    if (cut) {
      body.release();
      loop.execute(() -> exchange.failed(new IllegalStateException("the link is cut")));
      return;
    }
    LinkConnectionHandler existing = stream == Stream.NONE ? spare() : streams.get(stream);
    if (existing != null) {
      existing.send(path, body, exchange);
      return;
    }
    LinkConnectionHandler connection = new LinkConnectionHandler(this, heads);
    open.add(connection);
    if (stream != Stream.NONE) {
      streams.put(stream, connection);
    }
    connection.send(path, body, exchange);
    connect(connection);
  }

  /** An idle connection that belongs to no stream; null if there is none. */
  private @Nullable LinkConnectionHandler spare() {
    for (LinkConnectionHandler connection : open) {
      if (!connection.isBusy() && !streams.containsValue(connection)) {
        return connection;
      }
    }
    return null;
  }

  private void connect(LinkConnectionHandler connection) {
    connector
        .get()
        .whenComplete(
            (channel, failure) -> {
              if (failure != null) {
                connection.fail(failure);
              } else if (open.contains(connection)) {
                channel
                    .pipeline()
                    .addLast(new PlainResponseDecoder(MAX_RESPONSE_BYTES), connection);
              } else {
                channel.close();
              }
            });
  }

  /** Whether the stream has a connection, or is opening one. */
  boolean isOpen(Stream stream) {
    return streams.containsKey(stream);
  }

  /** Whether a request of the stream has no response yet. */
  boolean isBusy(Stream stream) {
    LinkConnectionHandler connection = streams.get(stream);
    return connection != null && connection.isBusy();
  }

  /** Cuts or restores the link. */
  void cut(boolean nowCut) {
    cut = nowCut;
    if (cut) {
      closeAll();
    }
  }

  void forget(LinkConnectionHandler connection) {
    open.remove(connection);
    streams.values().remove(connection);
  }

  void onTransferProgress(long nowNanos) {
    transferNanos = nowNanos;
  }

  /** Does not count the time for which this process was paused against any request. */
  void onPaused(long pausedNanos, long nowNanos) {
    open.forEach(connection -> connection.onPaused(pausedNanos, nowNanos));
  }

  /** Fails the connections that have made no progress for too long. */
  void expire(long nowNanos) {
    for (LinkConnectionHandler connection : List.copyOf(open)) {
      if (connection.isOverdue(transferNanos, nowNanos)) {
        connection.fail(new IllegalStateException("no response in time"));
      }
    }
  }

  /** Fails the stream's requests, if it has any, by closing its connection. */
  void abort(Stream stream) {
    LinkConnectionHandler connection = streams.get(stream);
    if (connection != null && connection.isBusy()) {
      reset(connection);
    }
  }

  /** Closes all connections, and fails their requests. */
  void closeAll() {
    List.copyOf(open).forEach(LinkPool::reset);
  }

  private static void reset(LinkConnectionHandler connection) {
    connection.fail(new IllegalStateException("the link was reset"));
  }
}
