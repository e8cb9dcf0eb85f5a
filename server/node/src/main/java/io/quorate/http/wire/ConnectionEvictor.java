package io.quorate.http.wire;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.memory.NodeMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes back memory that clients have borrowed, by closing the connections that retain the most.
 * Those of other nodes stay open. One thread at a time.
 */
public final class ConnectionEvictor {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionEvictor.class);

  /** Closed connections have this long to free their memory before further ones are closed. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private record Candidate(Channel channel, long retainedBytes) {}

  private final NodeMemory memory;
  private final Iterable<Channel> connections;

  private long pausedUntilNanos = System.nanoTime();

  public ConnectionEvictor(NodeMemory memory, Iterable<Channel> connections) {
    this.memory = memory;
    this.connections = connections;
  }

  /** Closes as many connections as the overdraft requires. */
  public void evict() {
    long now = System.nanoTime();
    if (now - pausedUntilNanos < 0) {
      return;
    }
    pausedUntilNanos = now + PAUSE_NANOS;
    long overdraftBytes = memory.overdraftBytes();
    long freedBytes = 0;
    int closed = 0;
    for (Candidate candidate : largestFirst()) {
      if (freedBytes >= overdraftBytes) {
        break;
      }
      LingeringCloseHandler.abort(candidate.channel());
      freedBytes += candidate.retainedBytes();
      closed++;
    }
    if (closed > 0) {
      LOG.warn(
          "memory is short: closed {} client connections that retained {} bytes; if this recurs,"
              + " give the node more memory",
          closed,
          freedBytes);
    }
  }

  private List<Candidate> largestFirst() {
    List<Candidate> candidates = new ArrayList<>();
    for (Channel channel : connections) {
      HttpPipeliningHandler handler = channel.pipeline().get(HttpPipeliningHandler.class);
      if (handler != null && !handler.traffic().isUsedByLeader()) {
        long bytes = ConnectionLimit.HEAP_BYTES + handler.traffic().retainedBytes();
        if (channel.pipeline().get(SslHandler.class) != null) {
          bytes += ConnectionLimit.TLS_BYTES;
        }
        candidates.add(new Candidate(channel, bytes));
      }
    }
    candidates.sort(Comparator.comparingLong(Candidate::retainedBytes).reversed());
    return candidates;
  }
}
