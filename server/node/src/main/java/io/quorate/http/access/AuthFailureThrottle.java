package io.quorate.http.access;

import io.quorate.http.exchange.Exchange;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Delays the responses to addresses that send many invalid tokens. Valid tokens from the same
 * address are not delayed. Thread-safe.
 */
final class AuthFailureThrottle {

  /** Failures per minute that are not delayed. */
  private static final int FREE_FAILURES = 10;

  private static final long DELAY_MILLIS = 1_000;
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_ADDRESSES = 10_000;

  /** IPv6 addresses are grouped by /64 prefix, because one client usually controls all of it. */
  private static final int IPV6_PREFIX_BYTES = 8;

  private static final class Count {
    private long sinceNanos = System.nanoTime();
    private int failures;
  }

  private final Map<String, Count> counts =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Count> eldest) {
          return size() > MAX_ADDRESSES;
        }
      };

  /** Records an invalid token and returns the response delay in milliseconds. */
  long recordFailure(Exchange exchange) {
    InetAddress address = exchange.caller().address();
    if (address == null || exchange.caller().hasNodeCertificate()) {
      return 0; // a peer that forwards client requests
    }
    int failures = count(address);
    if (failures <= FREE_FAILURES) {
      AuditLog.refused(exchange, "");
    } else if (failures % 100 == 0) {
      AuditLog.refused(exchange, ", as " + failures + " others within a minute");
    }
    return failures <= FREE_FAILURES ? 0 : DELAY_MILLIS;
  }

  private synchronized int count(InetAddress address) {
    String sender =
        address instanceof Inet6Address
            ? Arrays.toString(Arrays.copyOf(address.getAddress(), IPV6_PREFIX_BYTES))
            : address.getHostAddress();
    Count count = counts.computeIfAbsent(sender, first -> new Count());
    if (System.nanoTime() - count.sinceNanos > PERIOD_NANOS) {
      count.sinceNanos = System.nanoTime();
      count.failures = 0;
    }
    return ++count.failures;
  }
}
