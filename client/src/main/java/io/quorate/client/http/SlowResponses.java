package io.quorate.client.http;

import java.util.concurrent.TimeUnit;

/** Tells a slow link from a frozen node. Another attempt would only start the download again. */
final class SlowResponses {
  private static final long MIN_BYTES_PER_SECOND = 1024;

  /** What it costs if the node freezes in the middle of a response. */
  private static final long MAX_EXTENSION_SECONDS = 3;

  private SlowResponses() {}

  /** How much longer to wait for a late response, of which these bytes have newly arrived. */
  static long extensionNanos(long newBytes) {
    return TimeUnit.SECONDS.toNanos(
        Math.min(newBytes / MIN_BYTES_PER_SECOND, MAX_EXTENSION_SECONDS));
  }
}
