package io.quorate.http.exchange;

import io.quorate.audit.AuditPrefixes;
import io.quorate.memory.MemoryShare;
import java.util.concurrent.TimeUnit;

/**
 * The limits and other options of one HTTP server. Derive them from {@link #DEFAULT}, so that each
 * number is set by its name.
 *
 * @param origins the CORS policy
 * @param audited the keys whose writes are audited
 * @param faultInjection whether the fault injection endpoints under {@code /v1/test/} are served
 */
public record HttpOptions(
    Bodies bodies,
    Heads heads,
    Load load,
    Timeouts timeouts,
    Watching watching,
    AllowedOrigins origins,
    AuditPrefixes audited,
    boolean faultInjection) {

  /** The defaults of a node, without fault injection. */
  public static final HttpOptions DEFAULT =
      new HttpOptions(
          Bodies.DEFAULT,
          Heads.DEFAULT,
          Load.DEFAULT,
          Timeouts.DEFAULT,
          Watching.DEFAULT,
          AllowedOrigins.NONE,
          AuditPrefixes.NONE,
          /* faultInjection= */ false);

  /**
   * The limits on the bodies of requests.
   *
   * @param maxValueBytes maximum body size of a client request
   * @param maxReplicationBytes maximum body size of a request under {@code /v1/replication/}
   * @param maxReceivedBytes total memory for bodies being received, beyond which requests get 503.
   *     One body of maximum size always fits. Requests under {@code /v1/replication/} have a
   *     separate budget of the same size, which fits at least two of their largest bodies. So has
   *     the {@link WaitBudget}
   */
  public record Bodies(int maxValueBytes, int maxReplicationBytes, long maxReceivedBytes) {

    /** Bodies being received may use the heap size divided by this. */
    private static final int HEAP_SHARE = 8;

    public static final Bodies DEFAULT =
        new Bodies(
            /* maxValueBytes= */ 1 << 20,
            /* maxReplicationBytes= */ 16 << 20,
            /* maxReceivedBytes= */ MemoryShare.heapBytes() / HEAP_SHARE);

    public Bodies withMaxValueBytes(int other) {
      return new Bodies(other, maxReplicationBytes, maxReceivedBytes);
    }

    public Bodies withMaxReplicationBytes(int other) {
      return new Bodies(maxValueBytes, other, maxReceivedBytes);
    }

    public Bodies withMaxReceivedBytes(long other) {
      return new Bodies(maxValueBytes, maxReplicationBytes, other);
    }
  }

  /**
   * The limits on the heads of requests.
   *
   * @param maxInitialLineBytes maximum length of the request line, beyond which the response is 414
   * @param maxHeaderBytes maximum total size of the headers, beyond which the response is 431
   */
  public record Heads(int maxInitialLineBytes, int maxHeaderBytes) {

    public static final Heads DEFAULT =
        new Heads(/* maxInitialLineBytes= */ 8 << 10, /* maxHeaderBytes= */ 16 << 10);

    public Heads withMaxInitialLineBytes(int other) {
      return new Heads(other, maxHeaderBytes);
    }

    public Heads withMaxHeaderBytes(int other) {
      return new Heads(maxInitialLineBytes, other);
    }
  }

  /**
   * How much clients may have open at a time.
   *
   * @param maxConnections maximum open connections; further ones serve only peers, health checks
   *     and administrators
   * @param maxPipelinedRequests maximum pending requests per connection, at which reading pauses
   * @param maxRequests maximum pending requests on all connections, beyond which key-value requests
   *     get 429
   * @param maxResponseBytes maximum unread response bytes on all connections, beyond which
   *     key-value requests get 503
   * @param maxForwardedWaits maximum connections to the leader for writes that wait for their
   *     condition, as far as the limit of open files is concerned
   */
  public record Load(
      int maxConnections,
      int maxPipelinedRequests,
      int maxRequests,
      long maxResponseBytes,
      int maxForwardedWaits) {

    /**
     * Unread responses may use the heap size divided by this. They share most bytes with the store.
     */
    private static final int HEAP_SHARE = 4;

    public static final Load DEFAULT =
        new Load(
            /* maxConnections= */ 10_000,
            /* maxPipelinedRequests= */ 128,
            /* maxRequests= */ 100_000,
            /* maxResponseBytes= */ MemoryShare.heapBytes() / HEAP_SHARE,
            /* maxForwardedWaits= */ Integer.MAX_VALUE);

    public Load withMaxConnections(int other) {
      return new Load(
          other, maxPipelinedRequests, maxRequests, maxResponseBytes, maxForwardedWaits);
    }

    public Load withMaxPipelinedRequests(int other) {
      return new Load(maxConnections, other, maxRequests, maxResponseBytes, maxForwardedWaits);
    }

    public Load withMaxRequests(int other) {
      return new Load(
          maxConnections, maxPipelinedRequests, other, maxResponseBytes, maxForwardedWaits);
    }

    public Load withMaxForwardedWaits(int other) {
      return new Load(maxConnections, maxPipelinedRequests, maxRequests, maxResponseBytes, other);
    }

    public Load withMaxResponseBytes(long other) {
      return new Load(maxConnections, maxPipelinedRequests, maxRequests, other, maxForwardedWaits);
    }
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

    public static final Timeouts DEFAULT =
        new Timeouts(
            /* idleNanos= */ TimeUnit.SECONDS.toNanos(60),
            /* headNanos= */ TimeUnit.SECONDS.toNanos(10),
            /* bodyNanos= */ TimeUnit.SECONDS.toNanos(60),
            /* responseNanos= */ TimeUnit.SECONDS.toNanos(30));

    public Timeouts withIdleNanos(long other) {
      return new Timeouts(other, headNanos, bodyNanos, responseNanos);
    }

    public Timeouts withHeadNanos(long other) {
      return new Timeouts(idleNanos, other, bodyNanos, responseNanos);
    }

    public Timeouts withBodyNanos(long other) {
      return new Timeouts(idleNanos, headNanos, other, responseNanos);
    }

    public Timeouts withResponseNanos(long other) {
      return new Timeouts(idleNanos, headNanos, bodyNanos, other);
    }
  }

  /**
   * Watch options.
   *
   * @param maxWatches maximum open watches, beyond which the response is 503
   * @param heartbeatNanos idle time after which a watch gets a heartbeat
   */
  public record Watching(int maxWatches, long heartbeatNanos) {

    public static final Watching DEFAULT = new Watching(1000, TimeUnit.SECONDS.toNanos(5));
  }

  public HttpOptions with(Bodies other) {
    return new HttpOptions(
        other, heads, load, timeouts, watching, origins, audited, faultInjection);
  }

  public HttpOptions with(Heads other) {
    return new HttpOptions(
        bodies, other, load, timeouts, watching, origins, audited, faultInjection);
  }

  public HttpOptions with(Load other) {
    return new HttpOptions(
        bodies, heads, other, timeouts, watching, origins, audited, faultInjection);
  }

  public HttpOptions with(Timeouts other) {
    return new HttpOptions(bodies, heads, load, other, watching, origins, audited, faultInjection);
  }

  public HttpOptions with(Watching other) {
    return new HttpOptions(bodies, heads, load, timeouts, other, origins, audited, faultInjection);
  }

  public HttpOptions with(AllowedOrigins other) {
    return new HttpOptions(bodies, heads, load, timeouts, watching, other, audited, faultInjection);
  }

  public HttpOptions with(AuditPrefixes other) {
    return new HttpOptions(bodies, heads, load, timeouts, watching, origins, other, faultInjection);
  }

  public HttpOptions withFaultInjection(boolean other) {
    return new HttpOptions(bodies, heads, load, timeouts, watching, origins, audited, other);
  }
}
