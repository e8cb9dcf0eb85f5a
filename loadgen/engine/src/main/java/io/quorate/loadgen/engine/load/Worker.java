package io.quorate.loadgen.engine.load;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.workload.Workload;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One simulated client, with at most one request in flight and a connection to each node that it
 * has used. Confined to the event loop.
 */
final class Worker implements Consumer<Response> {
  /** Instead of an intended start: measure latency from handing the request to the socket. */
  static final long WHEN_SENT = Long.MIN_VALUE;

  private static final int REQUEST_BYTES = 512;

  private final Traffic traffic;
  private final @Nullable Connection[] connections;

  /** Reused for every request. Invariant: any other reference belongs to a pending write. */
  private ByteBuf request = ByteBufAllocator.DEFAULT.directBuffer(REQUEST_BYTES);

  private long intendedNanos;

  /** The number of the current or last write; {@link Workload#NO_NUMBER} if that is a read. */
  private long number = Workload.NO_NUMBER;

  private boolean inFlight;

  Worker(Traffic traffic, int nodes) {
    this.traffic = traffic;
    connections = new Connection[nodes];
  }

  /** Sends the next request of the mix. No request may be in flight. */
  void send(long intendedStartNanos) {
    assert !inFlight;
    intendedNanos = intendedStartNanos;
    inFlight = true;
    if (request.refCnt() > 1) {
      request.release();
      request = ByteBufAllocator.DEFAULT.directBuffer(REQUEST_BYTES);
    }
    request.clear();
    int node = traffic.encodeNext(this, request);
    Connection connection = connections[node];
    if (connection == null) {
      connection = traffic.connect(node);
      connections[node] = connection;
    }
    recording().sent();
    connection.send(request.retain(), false, this);
  }

  /**
   * Sets the operation that {@link Traffic#encodeNext} chose: a write's number, or {@link
   * Workload#NO_NUMBER}.
   */
  void setWriteNumber(long writeNumber) {
    number = writeNumber;
  }

  @Override
  public void accept(Response response) {
    if (!inFlight) {
      return;
    }
    inFlight = false;
    boolean reading = number == Workload.NO_NUMBER;
    Recording recording = recording();
    String failure = reading ? readFailure(response) : traffic.endWrite(number, response);
    if (failure == null) {
      long fromNanos = intendedNanos == WHEN_SENT ? response.sentNanos() : intendedNanos;
      recording.succeeded(response.arrivedNanos() - fromNanos);
    } else {
      recording.failed(failure);
    }
    traffic.onIdle(this, failure == null);
  }

  /** A missing key is a valid response, too. */
  private static @Nullable String readFailure(Response response) {
    return response.status() == Response.OK || response.status() == Response.NOT_FOUND
        ? null
        : response.kind();
  }

  /** The recording for the current or last operation. */
  private Recording recording() {
    return number == Workload.NO_NUMBER
        ? traffic.recording().reads()
        : traffic.recording().writes();
  }

  /** The intended start of the current or last request. */
  long intendedNanos() {
    return intendedNanos;
  }

  /**
   * Closes the connections. A request in flight is recorded as failed; a write stays unconfirmed.
   */
  void close() {
    if (inFlight) {
      recording().failed("no response before the end");
      if (number != Workload.NO_NUMBER) {
        traffic.log().unconfirmed(number);
      }
    }
    inFlight = false;
    for (Connection connection : connections) {
      if (connection != null) {
        connection.close();
      }
    }
    request.release();
  }
}
