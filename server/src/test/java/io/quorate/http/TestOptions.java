package io.quorate.http;

import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Timeouts;
import io.quorate.http.exchange.HttpOptions.Watching;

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

  /** Uses the default timeouts and the default node-wide limits. */
  public static HttpOptions withLimits(
      int maxValueBytes,
      int maxReplicationBytes,
      int maxInitialLineBytes,
      int maxHeaderBytes,
      int maxConnections,
      int maxPipelinedRequests,
      boolean faultInjection) {
    return new HttpOptions(
        maxValueBytes,
        maxReplicationBytes,
        HttpOptions.DEFAULT.maxReceivedBytes(),
        maxInitialLineBytes,
        maxHeaderBytes,
        maxConnections,
        maxPipelinedRequests,
        Timeouts.DEFAULT,
        HttpOptions.DEFAULT.maxRequests(),
        HttpOptions.DEFAULT.maxResponseBytes(),
        Watching.DEFAULT,
        AllowedOrigins.NONE,
        faultInjection);
  }

  /** Returns a copy with other timeouts. */
  public static HttpOptions with(HttpOptions base, Timeouts other) {
    return with(base, other, base.maxRequests(), base.maxResponseBytes());
  }

  /** Returns a copy with other timeouts and node-wide limits. */
  public static HttpOptions with(
      HttpOptions base, Timeouts other, int requests, long responseBytes) {
    return with(base, other, requests, responseBytes, base.watching());
  }

  /** Returns a copy with other watch options. */
  public static HttpOptions with(HttpOptions base, Watching other) {
    return with(base, base.timeouts(), base.maxRequests(), base.maxResponseBytes(), other);
  }

  private static HttpOptions with(
      HttpOptions base,
      Timeouts otherTimeouts,
      int requests,
      long responseBytes,
      Watching otherWatching) {
    return new HttpOptions(
        base.maxValueBytes(),
        base.maxReplicationBytes(),
        base.maxReceivedBytes(),
        base.maxInitialLineBytes(),
        base.maxHeaderBytes(),
        base.maxConnections(),
        base.maxPipelinedRequests(),
        otherTimeouts,
        requests,
        responseBytes,
        otherWatching,
        base.origins(),
        base.faultInjection());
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
