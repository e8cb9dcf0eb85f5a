package io.quorate.http.forward;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A bounded pool of connections to one node. Netty's pools cannot try several addresses for one
 * connection. Owned by one event loop.
 */
final class ConnectionPool {
  private final int capacity;
  private final Supplier<Future<Channel>> connect;
  private final Predicate<Channel> isUsable;

  /** The most recently used comes first. */
  private final ArrayDeque<Channel> idle = new ArrayDeque<>();

  /** Oldest first. Each belongs to a request, so MAX_REQUESTS limits them. */
  private final Set<Promise<Channel>> waiting = new LinkedHashSet<>();

  /** Connections that are in use or being opened. Invariant: at most {@link #capacity}. */
  private int acquired;

  private boolean serving;

  ConnectionPool(int capacity, Supplier<Future<Channel>> connect, Predicate<Channel> isUsable) {
    this.capacity = capacity;
    this.connect = connect;
    this.isUsable = isUsable;
  }

  /** Completes the promise with a connection, which must be released once. */
  void acquire(Promise<Channel> promise) {
    if (isExhausted() || hasWaiters()) {
      waiting.add(promise);
    } else {
      supply(promise);
    }
  }

  /**
   * Forgets a promise that still waits. A pool may stay exhausted for longer than its waiters live.
   */
  void withdraw(Promise<Channel> promise) {
    waiting.remove(promise);
  }

  void release(Channel channel) {
    idle.push(channel);
    acquired--;
    serve();
  }

  boolean isExhausted() {
    return acquired == capacity;
  }

  boolean hasWaiters() {
    return !waiting.isEmpty();
  }

  private void serve() {
    if (serving) {
      return; // a waiter has returned its connection at once
    }
    serving = true;
    try {
      while (acquired < capacity && hasWaiters()) {
        Promise<Channel> oldest = waiting.iterator().next();
        waiting.remove(oldest);
        supply(oldest);
      }
    } finally {
      serving = false;
    }
  }

  private void supply(Promise<Channel> promise) {
    acquired++;
    for (Channel channel = idle.poll(); channel != null; channel = idle.poll()) {
      if (isUsable.test(channel)) {
        promise.setSuccess(channel);
        return;
      }
      channel.close();
    }
    Future<Channel> opening = connect.get();
    opening.addListener(
        done -> {
          if (opening.isSuccess()) {
            promise.setSuccess(opening.getNow());
          } else {
            acquired--;
            promise.setFailure(opening.cause());
            serve();
          }
        });
  }
}
