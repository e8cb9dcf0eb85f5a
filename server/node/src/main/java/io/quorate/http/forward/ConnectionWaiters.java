package io.quorate.http.forward;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Promise;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The requests of one lane that wait for a connection, by their {@link Urgency} and then oldest
 * first. In plain order of arrival, lasting overload would lose locks. It would also forward every
 * write just before its deadline, so that none is confirmed.
 *
 * <p>Each promise belongs to a request, so MAX_REQUESTS limits them.
 */
final class ConnectionWaiters {

  private final Set<Promise<Channel>> locks = new LinkedHashSet<>();
  private final Map<Promise<Channel>, Urgency> fresh = new LinkedHashMap<>();
  private final Set<Promise<Channel>> late = new LinkedHashSet<>();

  void add(Promise<Channel> promise, Urgency urgency) {
    if (urgency.keepsLock()) {
      locks.add(promise);
    } else {
      fresh.put(promise, urgency);
    }
  }

  void remove(Promise<Channel> promise) {
    locks.remove(promise);
    fresh.remove(promise);
    late.remove(promise);
  }

  boolean isEmpty() {
    return locks.isEmpty() && fresh.isEmpty() && late.isEmpty();
  }

  /** Removes the request whose turn it is. There must be one. */
  Promise<Channel> take(long nowNanos) {
    if (!locks.isEmpty()) {
      return takeOldest(locks);
    }
    while (!fresh.isEmpty()) {
      boolean isFresh = nowNanos < fresh.values().iterator().next().freshUntilNanos();
      Promise<Channel> oldest = takeOldest(fresh.keySet());
      if (isFresh) {
        return oldest;
      }
      late.add(oldest);
    }
    return takeOldest(late);
  }

  private static Promise<Channel> takeOldest(Set<Promise<Channel>> promises) {
    Iterator<Promise<Channel>> oldestFirst = promises.iterator();
    Promise<Channel> oldest = oldestFirst.next();
    oldestFirst.remove();
    return oldest;
  }
}
