package io.quorate.http;

import io.quorate.http.exchange.HttpOptions;

/** Options that differ from the defaults in what a test is about. */
public final class TestOptions {

  private TestOptions() {}

  public static HttpOptions withMaxValueBytes(int bytes) {
    return with(bytes, HttpOptions.DEFAULT.maxReceivedBytes(), false);
  }

  public static HttpOptions withBodies(int maxValueBytes, long maxReceivedBytes) {
    return with(maxValueBytes, maxReceivedBytes, false);
  }

  public static HttpOptions withTestRoutes() {
    return with(HttpOptions.DEFAULT.maxValueBytes(), HttpOptions.DEFAULT.maxReceivedBytes(), true);
  }

  private static HttpOptions with(int maxValueBytes, long maxReceivedBytes, boolean testRoutes) {
    HttpOptions defaults = HttpOptions.DEFAULT;
    return new HttpOptions(
        maxValueBytes,
        defaults.maxReplicationBytes(),
        maxReceivedBytes,
        defaults.maxInitialLineBytes(),
        defaults.maxHeaderBytes(),
        defaults.maxConnections(),
        defaults.maxPipelinedRequests(),
        defaults.timeouts(),
        defaults.maxRequests(),
        defaults.maxResponseBytes(),
        defaults.watching(),
        defaults.origins(),
        testRoutes);
  }
}
