package io.quorate.client.call;

import io.quorate.client.Quorum;
import io.quorate.client.http.Request;

/**
 * Calls that may share connections. Responses arrive in request order, so calls that wait for
 * different things belong to different lanes.
 *
 * @param pipelined false if each call needs a connection to itself
 */
public record Lane(String name, boolean pipelined) {
  static final Lane READS = new Lane("reads", true);
  static final Lane FOLLOWER_READS = new Lane("follower reads", true);
  static final Lane PAGES = new Lane("pages", false);
  public static final Lane WAITS = new Lane("waiting writes", false);

  private static final Lane WRITES = new Lane("writes", true);
  private static final int MAX_PIPELINED_BYTES = 16 << 10;

  /** A job never waits for the threads of the jobs that may be waiting for it. */
  static Lane ofJob(int depth) {
    return new Lane("jobs at depth " + depth, false);
  }

  /** A batch that only reads may wait for pending writes of its keys, unlike a single read. */
  static Lane ofBatchRead(Request request) {
    return new Lane("batch reads", request.body().length <= MAX_PIPELINED_BYTES);
  }

  /** A write waits for its body to be sent, for its condition to be decided, and for its quorum. */
  static Lane ofWrite(int bodyBytes, boolean conditional, Quorum quorum) {
    boolean small = bodyBytes <= MAX_PIPELINED_BYTES;
    return small && !conditional && quorum.equals(Quorum.DEFAULT)
        ? WRITES
        : new Lane((conditional ? "conditional writes with w=" : "writes with w=") + quorum, small);
  }

  /** The same calls, on connections where they keep no short attempt from its response. */
  Lane forLongAttempts() {
    return new Lane("long attempts of " + name, pipelined);
  }

  /** The same calls, on connections that only renewals use. */
  Lane forRenewals() {
    return new Lane("renewing " + name, pipelined);
  }
}
