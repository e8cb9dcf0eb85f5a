package io.quorate.http.wire;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection whose responses are not yet written, oldest first. A completed
 * response waits here until all earlier ones are written. Owned by the connection's event loop.
 */
final class PendingRequests {

  /** Maximum response bytes queued behind an incomplete request. */
  private static final long MAX_HELD_BYTES = 1 << 20;

  private final int capacity;

  /**
   * Invariant: at most {@link #capacity} entries, because reading pauses while the queue is full.
   */
  private final ArrayDeque<Exchange> queue = new ArrayDeque<>();

  /** Total body size of the completed responses in {@link #queue}. */
  private long heldBytes;

  PendingRequests(int capacity) {
    this.capacity = capacity;
  }

  /** Whether no further request may be accepted. */
  boolean isFull() {
    return queue.size() >= capacity || heldBytes > MAX_HELD_BYTES;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  int size() {
    return queue.size();
  }

  /** Returns the total body size of the queued responses. */
  long heldBytes() {
    return heldBytes;
  }

  void add(Exchange exchange) {
    queue.add(exchange);
  }

  /** Removes a request that has no response yet. */
  void remove(Exchange exchange) {
    queue.remove(exchange);
  }

  /** Stores a request's response until it can be written. */
  void setResponse(Exchange exchange, Response response) {
    exchange.setResponse(response);
    heldBytes += response.retainedBytes();
    if (!exchange.equals(queue.peek())) {
      exchange.shrink();
    }
  }

  /**
   * Whether a write of keys that precedes this request has no response yet. Waiting writes may be
   * overtaken.
   */
  boolean hasWriteBefore(Exchange exchange) {
    return queue.stream()
        .takeWhile(each -> !each.equals(exchange))
        .filter(each -> !each.request().isWaitingWrite())
        .anyMatch(
            each ->
                each.response() == null
                    && each.request().isWrite()
                    && each.request().route().isForKeys());
  }

  /** Returns the total body size of the queued responses that precede this request. */
  long heldBytesBefore(Exchange exchange) {
    if (heldBytes == 0) {
      return 0;
    }
    long bytes = 0;
    for (Exchange each : queue) {
      if (each.equals(exchange)) {
        break;
      }
      Response response = each.response();
      bytes += response == null ? 0 : response.retainedBytes();
    }
    return bytes;
  }

  List<Exchange> waitingWrites() {
    return queue.stream().filter(each -> each.request().isWaitingWrite()).toList();
  }

  /** Returns the oldest request, or null. */
  @Nullable Exchange first() {
    return queue.peek();
  }

  /** Removes the oldest request, whose response is given. */
  void removeFirst(Response response) {
    queue.remove();
    heldBytes -= response.retainedBytes();
  }

  /** Abandons all requests and releases the queued responses. */
  void drop() {
    for (Exchange dropped : queue) {
      Response response = dropped.response();
      // The unsent response of a waiting write may be the grant of a lock.
      if (response == null || dropped.request().isWaitingWrite()) {
        dropped.drop();
      }
      if (response != null) {
        response.release();
      }
    }
    queue.clear();
    heldBytes = 0;
  }
}
