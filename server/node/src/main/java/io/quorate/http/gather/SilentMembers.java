package io.quorate.http.gather;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The members whose latest request got no response, a short while ago. Thread-safe. */
final class SilentMembers {

  private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** By URL. */
  private final Map<String, Long> failedNanos = new HashMap<>();

  synchronized void add(String url, long nowNanos) {
    failedNanos.put(url, nowNanos);
  }

  synchronized void remove(String url) {
    failedNanos.remove(url);
  }

  synchronized boolean contains(String url, long nowNanos) {
    failedNanos.values().removeIf(nanos -> nowNanos - nanos > RETENTION_NANOS);
    return failedNanos.containsKey(url);
  }
}
