package io.quorate.memory;

import io.quorate.memory.MemoryAccount.Kind;
import java.util.Set;

/**
 * The memory that a node's clients may take now, on the heap and outside it. The store's unused
 * share is lent to them, so the heap's pool shrinks as the store grows. If a pool is overdrawn, the
 * node takes memory back by closing connections. Thread-safe.
 */
public final class NodeMemory {

  private static final long UNLIMITED = Long.MAX_VALUE / 4;

  private final MemoryPlan plan;
  private final MemoryPool heap;
  private final MemoryPool offHeap;
  private final MemoryAccount handoffs;

  private volatile Runnable onOverdraft = () -> {};

  public NodeMemory(MemoryPlan plan) {
    this.plan = plan;
    this.heap = new MemoryPool(plan.sharedBytes());
    this.offHeap = new MemoryPool(plan.offHeapBytes());
    this.handoffs = open(MemoryUse.HANDOFFS, plan.heapBytes() / 8);
  }

  /** Memory in which only each account's own limit applies. */
  public static NodeMemory unlimited() {
    return new NodeMemory(new MemoryPlan(UNLIMITED, 2 * UNLIMITED, UNLIMITED, 0, Set.of()));
  }

  public MemoryPlan plan() {
    return plan;
  }

  /** Opens the account of this kind of load on the heap. Call it once for each kind. */
  public MemoryAccount open(MemoryUse use, long limitBytes) {
    return heap.open(limitBytes, plan.reserveBytes(use), use.smallBytes(), kindOf(use));
  }

  /**
   * Sets heap aside for a table that never gives memory back, and so must not borrow any.
   *
   * @return the size that the table may have: its reserve
   */
  public long setAside(MemoryUse use) {
    long bytes = plan.reserveBytes(use);
    open(use, bytes).add(bytes);
    return bytes;
  }

  /** The same outside the heap, for a kind of load that takes memory there too. */
  public MemoryAccount openOffHeap(MemoryUse use) {
    return offHeap.open(Long.MAX_VALUE, plan.reserveBytes(use), 0, kindOf(use));
  }

  private Kind kindOf(MemoryUse use) {
    return switch (use) {
      case CONNECTIONS -> kindOf(MemoryPlan.Limit.CONNECTIONS);
      case RESPONSES -> kindOf(MemoryPlan.Limit.RESPONSES);
      case HEADS, BODIES, FORWARDED_BODIES, WAITS, WATCHED_KEYS -> Kind.PER_CONNECTION;
      case HANDOFFS, EVENTS, ACTIVITY, REPORTS, AUDITED_WRITES, HOLDERS -> Kind.TRANSIENT;
    };
  }

  private Kind kindOf(MemoryPlan.Limit limit) {
    return plan.configured().contains(limit) ? Kind.CONFIGURED : Kind.PER_CONNECTION;
  }

  /** The heap that accounts with a configured limit use. The core's parts have to leave it. */
  public long configuredBytes() {
    return heap.borrowedBytes(Kind.CONFIGURED);
  }

  /** The account of {@link MemoryUse#HANDOFFS}, which the replica charges and the server checks. */
  public MemoryAccount handoffs() {
    return handoffs;
  }

  /** Sets what takes memory back. It runs on the thread of {@link #setCoreBytes}. */
  public void onOverdraft(Runnable reclaim) {
    onOverdraft = reclaim;
  }

  /** Reports how much of the shared heap the core retains. The accounts get the rest. */
  public void setCoreBytes(long bytes) {
    heap.setCapacity(plan.sharedBytes() - bytes);
    if (isOverdrawn()) {
      onOverdraft.run();
    }
  }

  /** Whether clients have so much more than there is that connections have to be closed. */
  public boolean isOverdrawn() {
    return overdraftBytes() > plan.toleratedOverdraftBytes();
  }

  /** How much clients have to give back. */
  public long overdraftBytes() {
    return Math.max(heap.overdraftBytes(), offHeap.overdraftBytes());
  }
}
