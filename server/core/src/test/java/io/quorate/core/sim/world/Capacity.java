package io.quorate.core.sim.world;

/**
 * What each machine of an overloaded cluster can do. All machines are equal. Rates are in bytes per
 * link timeout, which is 2 s by default.
 *
 * @param paceBytes the rate of writes that every node can receive and persist, whatever else the
 *     clients do
 * @param uplinkBytes the rate of all that a machine sends
 * @param latencyNanos how long a message travels after it has left the uplink
 * @param queueNanos how much longer it travels while other connections keep the uplink busy
 * @param pipelines whether a link has several batches in flight, as a distant one does
 * @param diskBytes the rate at which a disk persists
 * @param diskStepBytes a log persists about this much at a time, and is busy with twice as much
 */
public record Capacity(
    long paceBytes,
    long uplinkBytes,
    long latencyNanos,
    long queueNanos,
    boolean pipelines,
    long diskBytes,
    long diskStepBytes) {

  /** A batch takes no further write beyond this size. */
  public static final long MAX_BATCH_BYTES = 1 << 20;

  /** How long this many bytes of writes take at the pace. */
  public long nanosFor(long bytes) {
    return bytes * Plan.LINK_TIMEOUT_NANOS / paceBytes;
  }

  /** How many bytes of writes pass in this time at the pace. */
  public long bytesIn(long nanos) {
    return nanos * paceBytes / Plan.LINK_TIMEOUT_NANOS;
  }
}
