package io.quorate.http.wire;

import io.netty.channel.Channel;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the connections of a server. Those beyond the limit are not refused at once, because only
 * a request tells a client from a peer: each gets an {@link ExcessConnectionHandler}. Thread-safe.
 */
public final class ConnectionLimit {
  /** The heap of an idle connection. */
  public static final long HEAP_BYTES = 4 << 10;

  /** What TLS takes outside the heap for each connection. */
  static final long TLS_BYTES = 32 << 10;

  private static final int MIN_WAITING = 32;
  private static final int MAX_WAITING = 256;
  private static final int MAX_OPERATORS = 16;

  private final int maxConnections;
  private final int maxWaiting;
  private final Semaphore clients;
  private final MemoryAccount heap;
  private final MemoryAccount offHeap;
  private final BooleanSupplier usesTls;
  private final Semaphore operators = new Semaphore(MAX_OPERATORS);
  private final HttpCounts counts;

  /** The excess connections that may be closed to make room for others, in that order. */
  private final Deque<Channel> waiting = new ArrayDeque<>();

  public ConnectionLimit(
      int maxConnections, NodeMemory memory, BooleanSupplier usesTls, HttpCounts counts) {
    this.heap = memory.open(MemoryUse.CONNECTIONS, Long.MAX_VALUE);
    this.offHeap = memory.openOffHeap(MemoryUse.CONNECTIONS);
    this.usesTls = usesTls;
    this.maxConnections = maxConnections;
    this.maxWaiting = Math.min(Math.max(maxConnections / 4, MIN_WAITING), MAX_WAITING);
    this.clients = new Semaphore(maxConnections);
    this.counts = counts;
  }

  /** Counts a new connection, and returns whether it is within the limit. */
  public boolean accept(Channel channel) {
    counts.connections.incrementAndGet();
    channel.closeFuture().addListener(closed -> counts.connections.decrementAndGet());
    if (fitsInMemory() && acquireForClient(channel)) {
      return true;
    }
    Channel oldest = enqueue(channel);
    channel.closeFuture().addListener(closed -> keep(channel));
    if (oldest != null) {
      oldest.eventLoop().execute(() -> ExcessConnectionHandler.evict(oldest));
    }
    return false;
  }

  /**
   * How many of the wanted connections fit. If memory is short, it may report only half of those.
   */
  int freeConnections(int wanted) {
    int free = Math.min(wanted, clients.availablePermits());
    while (free > 0 && !fitInMemory(free)) {
      free /= 2;
    }
    return free;
  }

  private boolean fitsInMemory() {
    return fitInMemory(1);
  }

  /** Whether the memory suffices for this many further connections. */
  public boolean fitInMemory(int connections) {
    return heap.fits(connections * HEAP_BYTES)
        && (!usesTls.getAsBoolean() || offHeap.fits(connections * TLS_BYTES));
  }

  private boolean acquireForClient(Channel channel) {
    if (!acquire(clients, channel)) {
      return false;
    }
    Runnable credit = chargeMemory();
    channel.closeFuture().addListener(closed -> credit.run());
    return true;
  }

  /** Charges the memory of one connection. Run the result once, to credit it. */
  public Runnable chargeMemory() {
    long tlsBytes = usesTls.getAsBoolean() ? TLS_BYTES : 0;
    heap.add(HEAP_BYTES);
    offHeap.add(tlsBytes);
    return () -> {
      heap.release(HEAP_BYTES);
      offHeap.release(tlsBytes);
    };
  }

  private static boolean acquire(Semaphore permits, Channel channel) {
    boolean acquired = permits.tryAcquire();
    if (acquired) {
      channel.closeFuture().addListener(closed -> permits.release());
    }
    return acquired;
  }

  /** Returns the connection that has to make room, or null. */
  private synchronized @Nullable Channel enqueue(Channel channel) {
    waiting.add(channel);
    return waiting.size() > maxWaiting ? waiting.remove() : null;
  }

  /** Marks an excess connection that only lingers after its refusal. */
  synchronized void evictFirst(Channel channel) {
    if (waiting.remove(channel)) {
      waiting.addFirst(channel);
    }
  }

  /** Protects an excess connection from being closed for others; false if it is too late. */
  synchronized boolean keep(Channel channel) {
    return waiting.remove(channel);
  }

  /** Admits an excess connection if a client has left meanwhile. */
  boolean admitClient(Channel channel) {
    return fitsInMemory() && admitWithoutMemory(channel);
  }

  /** Admits an excess connection if only memory is short. It may carry one small request. */
  boolean admitWithoutMemory(Channel channel) {
    return acquireForClient(channel) && keep(channel);
  }

  /** Admits an excess connection for an administrative request, unless too many are in progress. */
  boolean admitOperator(Channel channel) {
    return acquire(operators, channel) && keep(channel);
  }

  /** Counts a refused connection, and returns the reason. */
  Problem refuse() {
    counts.refusedConnections.increment();
    return Problem.of(
        ErrorCode.TOO_MANY_CONNECTIONS,
        clients.availablePermits() > 0 && !fitsInMemory()
            ? "this node has no memory for another connection; retry later"
            : maxConnections + " connections are open, which is the limit");
  }
}
