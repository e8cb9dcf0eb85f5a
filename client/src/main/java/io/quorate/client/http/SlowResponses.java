package io.quorate.client.http;

import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a slow link or a long queue from a frozen node. Another attempt would only start the
 * download again, or join the end of the queue.
 */
final class SlowResponses {
  private static final long MIN_BYTES_PER_SECOND = 1024;

  /** What it costs if the node freezes in the middle of a response. */
  private static final long MAX_EXTENSION_SECONDS = 3;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private SlowResponses() {}

  /** How much longer to wait for a late response, of which these bytes have newly arrived. */
  static long extensionNanos(long newBytes, @Nullable BooleanSupplier keepWaiting) {
    long seconds = Math.min(newBytes / MIN_BYTES_PER_SECOND, MAX_EXTENSION_SECONDS);
    if (seconds == 0 && keepWaiting != null && keepWaiting.getAsBoolean()) {
      return POLL_NANOS;
    }
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  /** The failure of a wait that has ended without a response. */
  static SocketTimeoutException timeout(long timeoutNanos, @Nullable BooleanSupplier keepWaiting) {
    return new SocketTimeoutException(
        keepWaiting == null
            ? "no response within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms"
            : "no response in time");
  }
}
