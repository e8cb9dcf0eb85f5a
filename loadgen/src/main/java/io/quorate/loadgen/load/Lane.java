package io.quorate.loadgen.load;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpConnectionHandler;
import io.quorate.loadgen.client.KeyVersion;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One client of a load, with at most one request under way. It has a connection to each node that
 * it has sent to. Only the event loop uses it.
 */
final class Lane implements Consumer<Response> {
  /** Instead of an intended start: measure latency from handing the request to the socket. */
  static final long WHEN_SENT = Long.MIN_VALUE;

  private static final int REQUEST_BYTES = 512;

  private final Traffic traffic;
  private final @Nullable HttpConnectionHandler[] connections;

  /** Reused for every request. Invariant: anyone else who holds it has yet to send it. */
  private ByteBuf request = ByteBufAllocator.DEFAULT.directBuffer(REQUEST_BYTES);

  private long intendedNanos;

  /** The number of the current or last write; {@link Workload#NO_NUMBER} if that is a read. */
  private long number = Workload.NO_NUMBER;

  private boolean underWay;

  Lane(Traffic traffic, int nodes) {
    this.traffic = traffic;
    connections = new HttpConnectionHandler[nodes];
  }

  /** Sends the next request of the mix. Only when none is under way. */
  void send(long intendedStartNanos) {
    assert !underWay;
    intendedNanos = intendedStartNanos;
    underWay = true;
    if (request.refCnt() > 1) {
      request.release();
      request = ByteBufAllocator.DEFAULT.directBuffer(REQUEST_BYTES);
    }
    request.clear();
    int node = traffic.encodeNext(this, request);
    HttpConnectionHandler connection = connections[node];
    if (connection == null) {
      connection = traffic.connect(node);
      connections[node] = connection;
    }
    recording().sent();
    connection.send(request.retain(), false, this);
  }

  /**
   * Takes what {@link Traffic#encodeNext} chose: a write's number, or {@link Workload#NO_NUMBER}.
   */
  void carries(long writeNumber) {
    number = writeNumber;
  }

  @Override
  public void accept(Response answer) {
    if (!underWay) {
      return;
    }
    underWay = false;
    boolean reading = number == Workload.NO_NUMBER;
    Recording recording = recording();
    boolean succeeded = reading ? isRead(answer) : isConfirmed(answer);
    if (succeeded) {
      long fromNanos = intendedNanos == WHEN_SENT ? answer.sentNanos() : intendedNanos;
      recording.succeeded(answer.arrivedNanos() - fromNanos);
    } else {
      boolean nameless = answer.status() == Response.OK;
      recording.failed(nameless ? "200 without a version" : answer.kind());
    }
    if (!reading) {
      KeyVersion version = answer.version();
      if (succeeded && version != null) {
        traffic.log().confirmed(number, version);
      } else {
        traffic.log().unconfirmed(number);
      }
    }
    traffic.free(this, succeeded);
  }

  /** A missing key is a valid answer, too. */
  private static boolean isRead(Response answer) {
    return answer.status() == Response.OK || answer.status() == Response.NOT_FOUND;
  }

  private static boolean isConfirmed(Response answer) {
    return answer.status() == Response.OK && answer.version() != null;
  }

  /** For the current or last operation. */
  private Recording recording() {
    return number == Workload.NO_NUMBER
        ? traffic.recording().reads()
        : traffic.recording().writes();
  }

  /** The intended start of the current or last request. */
  long intendedNanos() {
    return intendedNanos;
  }

  /** Closes its connections. A request under way counts as failed; a write stays unconfirmed. */
  void close() {
    if (underWay) {
      recording().failed("no answer before the end");
      if (number != Workload.NO_NUMBER) {
        traffic.log().unconfirmed(number);
      }
    }
    underWay = false;
    for (HttpConnectionHandler connection : connections) {
      if (connection != null) {
        connection.close();
      }
    }
    request.release();
  }
}
