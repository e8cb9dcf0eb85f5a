package io.quorate.http.exchange;

import java.util.concurrent.TimeUnit;

/**
 * The limits and other options of one HTTP server.
 *
 * @param maxValueBytes maximum body size of a client request
 * @param maxReplicationBytes maximum body size of a request under {@code /v1/replication/}
 * @param maxReceivedBytes total memory for bodies being received, beyond which requests get 503.
 *     One body of maximum size always fits. Requests under {@code /v1/replication/} have a separate
 *     budget of the same size, which fits at least two of their largest bodies. So has the {@link
 *     WaitBudget}
 * @param maxInitialLineBytes maximum length of the request line, beyond which the response is 414
 * @param maxHeaderBytes maximum total size of the headers, beyond which the response is 431
 * @param maxConnections maximum open connections; further ones serve only peers, health checks and
 *     administrators
 * @param maxPipelinedRequests maximum pending requests per connection, at which reading pauses
 * @param timeouts client timeouts
 * @param maxRequests maximum pending requests on all connections, beyond which key-value requests
 *     get 429
 * @param maxResponseBytes maximum unread response bytes on all connections, beyond which key-value
 *     requests get 503
 * @param watching watch options
 * @param origins the CORS policy
 * @param faultInjection whether the fault injection endpoints under {@code /v1/test/} are served
 */
public record HttpOptions(
    int maxValueBytes,
    int maxReplicationBytes,
    long maxReceivedBytes,
    int maxInitialLineBytes,
    int maxHeaderBytes,
    int maxConnections,
    int maxPipelinedRequests,
    Timeouts timeouts,
    int maxRequests,
    long maxResponseBytes,
    Watching watching,
    AllowedOrigins origins,
    boolean faultInjection) {

  /**
   * Watch options.
   *
   * @param maxWatches maximum open watches, beyond which the response is 503
   * @param heartbeatNanos idle time after which a watch gets a heartbeat
   */
  public record Watching(int maxWatches, long heartbeatNanos) {

    /** The defaults of a node. */
    public static final Watching DEFAULT = new Watching(1000, TimeUnit.SECONDS.toNanos(5));
  }

  /**
   * Client timeouts.
   *
   * @param idleNanos how long a connection may stay open without traffic or pending requests; ten
   *     times as long once a leader has used it
   * @param headNanos from the first byte of a head to its last
   * @param bodyNanos from the first byte of a body to its last; ten times as long for requests
   *     under {@code /v1/replication/}
   * @param responseNanos how long a client may go without reading any of its pending responses
   */
  public record Timeouts(long idleNanos, long headNanos, long bodyNanos, long responseNanos) {

    /** The defaults of a node. */
    public static final Timeouts DEFAULT =
        new Timeouts(
            TimeUnit.SECONDS.toNanos(60),
            TimeUnit.SECONDS.toNanos(10),
            TimeUnit.SECONDS.toNanos(60),
            TimeUnit.SECONDS.toNanos(30));
  }

  /** Bodies being received may use the heap size divided by this. */
  private static final int HEAP_SHARE = 8;

  /** The same for unread responses. Larger, because they share most bytes with the store. */
  private static final int RESPONSES_HEAP_SHARE = 4;

  private static final int MAX_REQUESTS = 100_000;

  /** The defaults of a node, without fault injection. */
  public static final HttpOptions DEFAULT =
      new HttpOptions(
          1 << 20,
          16 << 20,
          Runtime.getRuntime().maxMemory() / HEAP_SHARE,
          8 << 10,
          16 << 10,
          10_000,
          128,
          Timeouts.DEFAULT,
          MAX_REQUESTS,
          Runtime.getRuntime().maxMemory() / RESPONSES_HEAP_SHARE,
          Watching.DEFAULT,
          AllowedOrigins.NONE,
          false);

  /** Returns a copy with other allowed origins. */
  public HttpOptions with(AllowedOrigins other) {
    return new HttpOptions(
        maxValueBytes,
        maxReplicationBytes,
        maxReceivedBytes,
        maxInitialLineBytes,
        maxHeaderBytes,
        maxConnections,
        maxPipelinedRequests,
        timeouts,
        maxRequests,
        maxResponseBytes,
        watching,
        other,
        faultInjection);
  }
}
