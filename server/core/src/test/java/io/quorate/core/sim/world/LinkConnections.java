package io.quorate.core.sim.world;

import io.quorate.core.data.Mutation;
import io.quorate.core.message.Append;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one {@link SimLink} between machines with an {@link Uplink}. They batch,
 * report progress and time out as the server's do; see docs/internals/links.md.
 */
final class LinkConnections {

  private enum Stream {
    CONTROL,
    DATA,
    SNAPSHOT
  }

  /** Of a distant link. */
  private static final int MAX_BATCHES_IN_FLIGHT = 8;

  /** The size of a message without its mutations. */
  private static final long HEAD_BYTES = 150;

  /** The receiver reports the progress of a request of this size. */
  private static final long REPORTED_BYTES = 64 << 10;

  private static final long PROGRESS_REPORT_BYTES = 25;

  /** A request without a report of progress gets one more link timeout for this many bytes. */
  private static final long UNREPORTED_BYTES_PER_TIMEOUT = 32 << 10;

  private static final int STALL_TIMEOUTS = 3;
  private static final int CONGESTED_TIMEOUTS = 15;
  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;

  /** A request, and the way back for its response. */
  final class Exchange {
    private final Connection connection;
    private final long bytes;
    private final Runnable failure;

    private Exchange(Connection connection, long bytes, Runnable failure) {
      this.connection = connection;
      this.bytes = bytes;
      this.failure = failure;
    }

    /** Sends the request after the earlier ones of its connection. */
    void send(Runnable arrival) {
      if (connection.inFlight.isEmpty()) {
        connection.progressNanos = nowNanos();
      }
      connection.inFlight.add(this);
      connection.requests.send(bytes, arrival);
      pollSoon();
    }

    void respond(@Nullable Object response, Runnable arrival) {
      connection.responses.send(
          sizeBytes(response),
          () -> {
            connection.inFlight.remove(this);
            connection.progressed = false;
            connection.progressNanos = nowNanos();
            if (response instanceof HeartbeatReply reply && reply.machine().diskSpeed().isSlow()) {
              transferNanos = nowNanos(); // other requests wait for that disk
            }
            arrival.run();
          });
    }
  }

  private final class Connection {
    final Uplink.Flow requests = owner.uplink().newFlow();
    final Uplink.Flow responses = target.uplink().newFlow();
    final int targetBoot = target.boot();

    /** The requests without a response, oldest first. */
    final ArrayDeque<Exchange> inFlight = new ArrayDeque<>();

    /** When the oldest request became the oldest, or last made progress. */
    long progressNanos;

    boolean progressed;

    boolean isReset() {
      return !target.isRunning() || target.boot() != targetBoot;
    }

    boolean isOverdue() {
      long allowedNanos =
          progressed
              ? STALL_TIMEOUTS * TIMEOUT_NANOS
              : TIMEOUT_NANOS
                  + inFlight.element().bytes * TIMEOUT_NANOS / UNREPORTED_BYTES_PER_TIMEOUT;
      if (transferNanos >= nowNanos() - TIMEOUT_NANOS) {
        allowedNanos = Math.max(allowedNanos, CONGESTED_TIMEOUTS * TIMEOUT_NANOS);
      }
      return nowNanos() - progressNanos > allowedNanos;
    }

    /** The receiver sends a report only once it has responded to all earlier requests. */
    void reportProgress() {
      int unsent = requests.unsentMessages();
      if (unsent == 0) {
        return;
      }
      Exchange arriving = List.copyOf(inFlight).get(inFlight.size() - unsent);
      if (arriving.bytes < REPORTED_BYTES) {
        return;
      }
      target.runReader(() -> target.node().peers().onIncomingTransfer(target.nowNanos()));
      if (unsent == inFlight.size()) {
        responses.send(PROGRESS_REPORT_BYTES, this::onProgress);
      }
    }

    private void onProgress() {
      progressed = true;
      progressNanos = nowNanos();
      transferNanos = nowNanos();
      progressListener.run();
    }
  }

  private final SimNode owner;
  private final SimNode target;
  private final Capacity capacity;
  private final Runnable progressListener;
  private final Map<Stream, Connection> open = new EnumMap<>(Stream.class);

  /** When a transfer last made progress on any connection. */
  private long transferNanos = Long.MIN_VALUE;

  private boolean pollScheduled;

  LinkConnections(SimNode owner, SimNode target, Capacity capacity, Runnable progressListener) {
    this.owner = owner;
    this.target = target;
    this.capacity = capacity;
    this.progressListener = progressListener;
  }

  /**
   * @param message as in {@link PeerRequest}
   * @param failure runs if the request times out, or its connection is reset
   */
  Exchange newExchange(Object message, Runnable failure) {
    Connection connection = open.computeIfAbsent(streamOf(message), stream -> new Connection());
    return new Exchange(connection, sizeBytes(message), failure);
  }

  /** Whether the next batch may leave. Until then it grows. */
  boolean takesBatch() {
    Connection data = open.get(Stream.DATA);
    if (data == null || data.inFlight.isEmpty()) {
      return true;
    }
    return capacity.pipelines()
        && data.inFlight.size() < MAX_BATCHES_IN_FLIGHT
        && data.inFlight.stream().mapToLong(each -> each.bytes).sum()
            < 2 * Capacity.MAX_BATCH_BYTES;
  }

  /** Drops the appends and chunks in flight. */
  void abortTransfers() {
    close(Stream.DATA);
    close(Stream.SNAPSHOT);
  }

  void closeAll() {
    abortTransfers();
    close(Stream.CONTROL);
  }

  private void close(Stream stream) {
    Connection connection = open.remove(stream);
    if (connection != null) {
      connection.requests.close();
      connection.responses.close();
    }
  }

  private static Stream streamOf(Object message) {
    if (message instanceof SnapshotChunk chunk) {
      return chunk.number() == 0 && chunk.last() ? Stream.DATA : Stream.SNAPSHOT;
    }
    return message instanceof Append || message instanceof Pull ? Stream.DATA : Stream.CONTROL;
  }

  private static long sizeBytes(@Nullable Object message) {
    if (message instanceof Append append) {
      return HEAD_BYTES + Mutation.sizeBytes(append.mutations());
    } else if (message instanceof SnapshotChunk chunk) {
      return HEAD_BYTES + Mutation.sizeBytes(chunk.mutations());
    }
    return HEAD_BYTES;
  }

  private void pollSoon() {
    if (!pollScheduled) {
      pollScheduled = true;
      owner.world().timeline.after(Plan.TICK_NANOS, this::poll);
    }
  }

  private void poll() {
    pollScheduled = false;
    for (Stream stream : Stream.values()) {
      Connection connection = open.get(stream);
      if (connection == null) {
        continue;
      }
      boolean isBusy = !connection.inFlight.isEmpty();
      if (connection.isReset() || (isBusy && connection.isOverdue())) {
        close(stream);
        connection.inFlight.forEach(exchange -> exchange.failure.run());
      } else if (isBusy) {
        connection.reportProgress();
        pollSoon();
      }
    }
  }

  private long nowNanos() {
    return owner.world().timeline.nowNanos();
  }
}
