package io.quorate.client.call;

import io.quorate.client.Quorum;
import io.quorate.client.http.Request;

/**
 * Calls that may share connections. Responses arrive in request order, so calls that wait for
 * different things belong to different groups.
 *
 * @param pipelined false if each call needs a connection to itself
 */
public record CallGroup(String name, boolean pipelined) {
  static final CallGroup READS = new CallGroup("reads", true);
  static final CallGroup FOLLOWER_READS = new CallGroup("follower reads", true);
  static final CallGroup PAGES = new CallGroup("pages", false);
  public static final CallGroup WAITS = new CallGroup("waiting writes", false);

  private static final CallGroup WRITES = new CallGroup("writes", true);
  private static final int MAX_PIPELINED_BYTES = 16 << 10;

  /** A job never waits for the threads of the jobs that may be waiting for it. */
  static CallGroup ofJob(int depth) {
    return new CallGroup("jobs at depth " + depth, false);
  }

  /** A batch that only reads may wait for pending writes of its keys, unlike a single read. */
  static CallGroup ofBatchRead(Request request) {
    return new CallGroup("batch reads", request.body().length <= MAX_PIPELINED_BYTES);
  }

  /** A write waits for its body to be sent, for its condition to be decided, and for its quorum. */
  static CallGroup ofWrite(int bodyBytes, boolean conditional, Quorum quorum) {
    boolean small = bodyBytes <= MAX_PIPELINED_BYTES;
    return small && !conditional && quorum.equals(Quorum.DEFAULT)
        ? WRITES
        : new CallGroup(
            (conditional ? "conditional writes with w=" : "writes with w=") + quorum, small);
  }

  /** The same calls, on connections where they keep no short attempt from its response. */
  CallGroup forLongAttempts() {
    return new CallGroup("long attempts of " + name, pipelined);
  }

  /** The same calls, on connections that only renewals use. */
  CallGroup forRenewals() {
    return new CallGroup("renewing " + name, pipelined);
  }
}
