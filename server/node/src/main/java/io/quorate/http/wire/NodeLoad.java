package io.quorate.http.wire;

import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pending requests, buffered input and unread responses of all connections. Above the limits,
 * key-value requests are rejected, but peer and administrative requests are not. A connection
 * updates the totals after each read batch, so each event loop overshoots by at most one batch.
 * Thread-safe.
 */
public final class NodeLoad {

  /** A socket takes a response of this size at once, so it is sent however short memory is. */
  private static final int SMALL_RESPONSE_BYTES = 16 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(NodeLoad.class);

  private final LogThrottle evictions = new LogThrottle(System.nanoTime());
  private final int maxRequests;
  private final long maxResponseBytes;
  private final AtomicInteger requests = new AtomicInteger();
  private final NodeMemory memory;
  private final WaitBudget waits;

  /** A response is on the heap first and in direct buffers later, so it is charged to both. */
  private final MemoryAccount responses;

  private final MemoryAccount responseBuffers;
  private final MemoryAccount heads;
  private final MemoryAccount inputBuffers;

  public NodeLoad(HttpOptions options, NodeMemory memory) {
    this.maxRequests = options.load().maxRequests();
    this.maxResponseBytes = options.load().maxResponseBytes();
    this.memory = memory;
    this.waits = new WaitBudget(memory.open(MemoryUse.WAITS, options.bodies().maxReceivedBytes()));
    this.responses = memory.open(MemoryUse.RESPONSES, maxResponseBytes);
    this.responseBuffers = memory.openOffHeap(MemoryUse.RESPONSES);
    this.heads = memory.open(MemoryUse.HEADS, Long.MAX_VALUE);
    this.inputBuffers = memory.openOffHeap(MemoryUse.HEADS);
  }

  WaitBudget waits() {
    return waits;
  }

  void addRequests(int delta) {
    requests.addAndGet(delta);
  }

  /** Counts response bytes towards the limit on unread responses. */
  public void addResponseBytes(long delta) {
    responses.add(delta);
  }

  /** Counts response bytes that are in direct buffers, or may be later. */
  void addResponseBuffers(long delta) {
    responseBuffers.add(delta);
  }

  void addInput(long headDelta, long bufferDelta) {
    heads.add(headDelta);
    inputBuffers.add(bufferDelta);
  }

  /** Whether a client's connection that retains more and more has to be closed. */
  boolean isOverdrawn() {
    return memory.isOverdrawn();
  }

  /** A connection was closed for that reason. Logs at most once a minute. */
  void onEvicted() {
    if (evictions.tryAcquire(System.nanoTime())) {
      LOG.warn(
          "memory is short: closing client connections that need more buffers; if this recurs,"
              + " give the node more memory");
    }
  }

  /** Returns the problem if this request must be rejected, otherwise null. */
  @Nullable Problem refusal(Exchange exchange) {
    if (requests.get() >= maxRequests && exchange.request().route().isForKeys()) {
      return Problem.of(
          ErrorCode.TOO_MANY_REQUESTS,
          maxRequests + " requests are waiting for their responses, which is the limit");
    }
    if (responses.isAtLimit() && yieldsMemory(exchange)) {
      return Problem.of(
          ErrorCode.ANSWERS_FULL,
          "responses of "
              + maxResponseBytes
              + " bytes are waiting for clients to read them, which is the limit");
    }
    if (memory.handoffs().isFull() && exchange.request().isWrite() && yieldsMemory(exchange)) {
      return Problem.of(
          ErrorCode.TOO_MANY_REQUESTS,
          "writes arrive faster than the leader takes them, and fill their share of memory");
    }
    return null;
  }

  private static boolean yieldsMemory(Exchange exchange) {
    return exchange.request().route().isForKeys() && !exchange.request().isRenewalOrDelete();
  }

  /** Replaces the large response to a read of keys with a refusal if it does not fit. */
  Response limit(Exchange exchange, Response response) {
    long bytes = response.retainedBytes();
    if (bytes <= SMALL_RESPONSE_BYTES
        || (exchange.request().isWrite() && !exchange.isReadOnlyBatch())
        || exchange.request().isHead()
        || !exchange.request().route().isForKeys()
        || hasCapacityFor(exchange)) {
      return response;
    }
    response.release();
    return exchange.refusal(largeResponsesFull());
  }

  /**
   * Forwarded reads get half of the limit. Otherwise a burst at one follower could fill it, and get
   * the writes of all nodes' clients refused.
   */
  private boolean hasCapacityFor(Exchange read) {
    if (responses.isShort() || responseBuffers.isShort()) {
      return false;
    }
    return !read.request().isForwarded() || responses.usedBytes() < maxResponseBytes / 2;
  }

  public static Problem largeResponsesFull() {
    return Problem.of(
        ErrorCode.ANSWERS_FULL, "this node's memory for large responses is exhausted; retry later");
  }

  /**
   * Whether a follower may receive more of a large response from the leader. Only the other
   * responses count against the limit, so that one of any size can pass. The response to a write
   * gets twice the limit, because its loss leaves the outcome unknown.
   *
   * @param receivedBytes what the response is already charged
   */
  public boolean admitsMoreOfRelayed(Exchange exchange, long receivedBytes) {
    if (!exchange.request().route().isForKeys()) {
      return true;
    }
    if (memory.isOverdrawn()) {
      return false;
    }
    if (exchange.request().isWrite()) {
      return (responses.usedBytes() - receivedBytes) / 2 < maxResponseBytes;
    }
    responses.release(receivedBytes);
    boolean fullWithoutIt = responses.isFull();
    responses.add(receivedBytes);
    return !fullWithoutIt;
  }
}
