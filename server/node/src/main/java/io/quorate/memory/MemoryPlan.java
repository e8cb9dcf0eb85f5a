package io.quorate.memory;

import java.util.Set;

/**
 * How a node divides its memory. What replication and the log need is set aside. The store takes
 * what it needs of the rest, the <em>shared</em> heap, and the history and the clients get what the
 * store leaves.
 *
 * <pre>
 * | collector | node | log | windows |                  shared heap                   |
 *                                    | data ->      | history | requests | accounts   |
 * </pre>
 *
 * @param heapBytes how much of the heap can hold objects
 * @param totalBytes the memory of the container, or else of the machine
 * @param maxDirectBytes the JVM's limit for direct buffers
 * @param valueBytes the size of the largest value
 * @param configured the limits that the operator has set
 */
public record MemoryPlan(
    long heapBytes, long totalBytes, long maxDirectBytes, long valueBytes, Set<Limit> configured) {

  /** The limits that, once configured, hold however short memory is. */
  public enum Limit {
    HISTORY,
    REQUESTS,
    RESPONSES,
    CONNECTIONS
  }

  private static final long MIB = 1 << 20;

  /** The objects of a node without data or clients. */
  private static final long NODE_BYTES = 8 * MIB;

  /** Classes, compiled code, the compiler's work and thread stacks. */
  private static final long JVM_BYTES = 100 * MIB;

  /** A batch of mutations is full at this size. Its last write may exceed it. */
  private static final long BATCH_BYTES = MIB;

  /** One write may exceed the window of each follower. This many are planned for. */
  private static final int FOLLOWERS = 6;

  public MemoryPlan {
    configured = Set.copyOf(configured);
  }

  /** The log is busy while this many bytes of records wait to be persisted. */
  public long logQueueBytes() {
    return Math.max(BATCH_BYTES, heapBytes / 64);
  }

  /** What a leader may have sent to all followers together without an acknowledgement. */
  public long windowsBytes() {
    return heapBytes / 32;
  }

  /** The heap for the fingerprints of one comparison of the replicas. */
  public long comparisonBytes() {
    return heapBytes / 256;
  }

  /** The heap for the data, the history and the clients together. */
  public long sharedBytes() {
    // Where the fixed parts leave less, no division is safe, and a smaller share would only make a
    // nearly empty node refuse requests.
    return Math.max(unreservedBytes(), heapBytes / 4 * 3);
  }

  /** What the fixed parts leave. The collector needs a tenth of the heap to work in. */
  private long unreservedBytes() {
    // Each of the queue's two buffers may keep the limit's size, and one append crosses the limit.
    long log = 2 * logQueueBytes() + 2 * BATCH_BYTES + valueBytes;
    long replication = windowsBytes() + FOLLOWERS * valueBytes;
    return heapBytes - heapBytes / 10 - NODE_BYTES - log - replication - comparisonBytes();
  }

  /** Whether this much data, and what is guaranteed to clients, fit beside all else. */
  public boolean fits(long dataBytes, long guaranteedBytes) {
    return dataBytes + guaranteedBytes + reservesBytes() <= unreservedBytes();
  }

  /** The heap for the history and a staged snapshot together, beside this much data. */
  public long historyBytes(long dataBytes) {
    return configured.contains(Limit.HISTORY)
        ? Long.MAX_VALUE
        : Math.max(0, spareBytes(dataBytes)) / 2;
  }

  /**
   * The limit of the core's unfinished requests, if data and history take this much. Held writes
   * and waiting reads come on top, so these requests take up to three quarters of what is left.
   */
  public long requestBytes(long retainedBytes) {
    return configured.contains(Limit.REQUESTS)
        ? Long.MAX_VALUE
        : Math.max(heapBytes / 256, spareBytes(retainedBytes) / 3);
  }

  /** What backups may retain beside this much data. Writes slow down so that a backup can end. */
  public long backupBytes(long dataBytes) {
    return Math.max(heapBytes / 256, spareBytes(dataBytes) / 4 * 3);
  }

  /** What the snapshots for followers may retain beside a store of this size. They come first. */
  public long transferBytes(long storeBytes) {
    return Math.max(heapBytes / 32, spareBytes(storeBytes) / 4 * 3);
  }

  /** What is left beside this much, once each account has its reserve. */
  public long spareBytes(long retainedBytes) {
    return sharedBytes() - retainedBytes - reservesBytes();
  }

  public long reserveBytes(MemoryUse use) {
    return use.reserveBytes(heapBytes, valueBytes);
  }

  private long reservesBytes() {
    long bytes = 0;
    for (MemoryUse use : MemoryUse.values()) {
      bytes += reserveBytes(use);
    }
    return bytes;
  }

  /** The memory outside the heap for the buffers and the TLS state of clients' connections. */
  public long offHeapBytes() {
    // The collector's tables take up to a 25th of the heap.
    long left = totalBytes - heapBytes - heapBytes / 25 - JVM_BYTES;
    // One append for each follower, and one for the log's writer.
    long replication = windowsBytes() + (FOLLOWERS + 1) * (BATCH_BYTES + valueBytes);
    // Netty's pools round sizes up, and keep what they have once allocated.
    long clients =
        (Math.min(left, maxDirectBytes) - replication - toleratedOverdraftBytes()) / 4 * 3;
    return Math.max(heapBytes / 8, clients);
  }

  /** An overdraft up to this size closes no connection. The last response may cause one. */
  public long toleratedOverdraftBytes() {
    return Math.max(heapBytes / 32, 2 * valueBytes);
  }
}
