package io.quorate.http.forward;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool of connections to one node, for one or several lanes. A lane takes at most half of
 * what the other lanes leave, so blocked lanes leave connections for a further one. Netty's pools
 * cannot try several addresses for one connection. Owned by one event loop.
 *
 * <p>The pool grows gradually. After an election, a connection for each waiting request would keep
 * both nodes busy while the new leader has yet to confirm its first write.
 */
final class ConnectionPool {

  /** The base growth of a pool whose requests soon release their connections. */
  static final int GRADUAL_GROWTH = 2;

  /** An iteration may open one more connection for every so many that are acquired. */
  private static final int GROWTH_DIVISOR = 8;

  private static final class Share {
    final ConnectionWaiters waiting = new ConnectionWaiters();

    /** Invariant: at most {@link ConnectionPool#laneCapacity}. */
    int acquired;
  }

  private final int laneCapacity;
  private final int capacity;
  private final int maxIdle;
  private final int baseGrowth;
  private final Supplier<Future<Channel>> connect;
  private final Predicate<Channel> isUsable;
  private final Executor nextIteration;

  /** The most recently used comes first. */
  private final ArrayDeque<Channel> idle = new ArrayDeque<>();

  /** The number of nodes limits the number of quorums, and so of entries. */
  private final Map<Lane, Share> shares = new HashMap<>();

  private final Map<Channel, Share> inUse = new HashMap<>();

  /** Connections that are in use or being opened. Invariant: at most {@link #capacity}. */
  private int acquired;

  private int openedInIteration;
  private boolean serving;

  /**
   * @param capacity of all lanes together. If it equals {@code laneCapacity}, the pool is for one
   *     lane, which may take all of it
   * @param maxIdle how many unused connections stay open
   * @param baseGrowth how many connections an empty pool may open in one iteration of the loop
   * @param nextIteration runs a task later, without keeping the event loop from its sockets
   */
  ConnectionPool(
      int laneCapacity,
      int capacity,
      int maxIdle,
      int baseGrowth,
      Supplier<Future<Channel>> connect,
      Predicate<Channel> isUsable,
      Executor nextIteration) {
    this.laneCapacity = laneCapacity;
    this.capacity = capacity;
    this.maxIdle = maxIdle;
    this.baseGrowth = baseGrowth;
    this.connect = connect;
    this.isUsable = isUsable;
    this.nextIteration = nextIteration;
  }

  /** Completes the promise with a connection, which must be released once. */
  void acquire(Lane lane, Urgency urgency, Promise<Channel> promise) {
    Share share = shareOf(lane);
    if (!canSupply(share) || !share.waiting.isEmpty()) {
      share.waiting.add(promise, urgency);
    } else {
      supply(share, promise);
    }
  }

  /**
   * Forgets a promise that still waits. A pool may stay exhausted for longer than its waiters live.
   */
  void withdraw(Lane lane, Promise<Channel> promise) {
    shareOf(lane).waiting.remove(promise);
  }

  void release(Channel channel) {
    Share share = Objects.requireNonNull(inUse.remove(channel));
    idle.push(channel);
    credit(share);
    serve();
    if (idle.size() > maxIdle) {
      idle.removeLast().close();
    }
  }

  boolean isExhausted(Lane lane) {
    return isExhausted(shareOf(lane));
  }

  private boolean isExhausted(Share share) {
    return share.acquired == laneCapacity
        || (capacity > laneCapacity && share.acquired >= capacity - acquired);
  }

  private boolean canSupply(Share share) {
    boolean mayGrow = openedInIteration - acquired / GROWTH_DIVISOR < baseGrowth;
    return !isExhausted(share) && (mayGrow || !idle.isEmpty());
  }

  /** Whether the lane that uses this connection has no more of them for its waiting requests. */
  boolean isAwaited(Channel channel) {
    Share share = inUse.get(channel);
    return share != null && !share.waiting.isEmpty() && isExhausted(share);
  }

  private Share shareOf(Lane lane) {
    return shares.computeIfAbsent(lane, unused -> new Share());
  }

  private void credit(Share share) {
    share.acquired--;
    acquired--;
  }

  private void serve() {
    if (serving) {
      return; // a waiter has returned its connection at once
    }
    serving = true;
    try {
      for (Share share = nextToServe(); share != null; share = nextToServe()) {
        supply(share, share.waiting.take(System.nanoTime()));
      }
    } finally {
      serving = false;
    }
  }

  /** Of the lanes that wait and may take a connection, the one that has the fewest. */
  private @Nullable Share nextToServe() {
    Share next = null;
    for (Share share : shares.values()) {
      if (!share.waiting.isEmpty()
          && canSupply(share)
          && (next == null || share.acquired < next.acquired)) {
        next = share;
      }
    }
    return next;
  }

  private void supply(Share share, Promise<Channel> promise) {
    share.acquired++;
    acquired++;
    for (Channel channel = idle.poll(); channel != null; channel = idle.poll()) {
      if (isUsable.test(channel)) {
        inUse.put(channel, share);
        promise.setSuccess(channel);
        return;
      }
      channel.close();
    }
    open(share, promise);
  }

  private void open(Share share, Promise<Channel> promise) {
    if (openedInIteration++ == 0) {
      nextIteration.execute(this::beginIteration);
    }
    Future<Channel> opening = connect.get();
    opening.addListener(
        done -> {
          if (opening.isSuccess()) {
            inUse.put(opening.getNow(), share);
            promise.setSuccess(opening.getNow());
          } else {
            credit(share);
            promise.setFailure(opening.cause());
            serve();
          }
        });
  }

  private void beginIteration() {
    openedInIteration = 0;
    serve();
  }
}
