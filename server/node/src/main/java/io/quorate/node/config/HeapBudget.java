package io.quorate.node.config;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.HeapRegions;
import io.quorate.memory.MemoryShare;
import io.quorate.peer.link.BatchSender;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Derives the default limits of the data from the size of the node's heap.
 *
 * @param maxHeapBytes the maximum size of the heap
 */
public record HeapBudget(long maxHeapBytes, HeapRegions regions) {

  private static final int MAX_TOMBSTONES = 1_000_000;

  /** About the size of a tombstone with a short key. */
  private static final int TOMBSTONE_BYTES = 160;

  private static final long MIN_VALUE_LIMIT_BYTES = 1 << 20;

  /** G1 needs this many regions for new objects, their survivors and its class archive. */
  private static final int RESERVED_REGIONS = 4;

  public static HeapBudget ofThisNode() {
    return new HeapBudget(MemoryShare.heapBytes(), regionsOfThisNode());
  }

  /** How much of the heap can hold data. */
  long usableBytes() {
    return maxHeapBytes - Math.min(RESERVED_REGIONS * regions.regionBytes(), maxHeapBytes / 2);
  }

  /** The regions of this node's heap. Of the collectors that Java selects, only G1 has any. */
  private static HeapRegions regionsOfThisNode() {
    try {
      HotSpotDiagnosticMXBean vm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return vm != null && Boolean.parseBoolean(vm.getVMOption("UseG1GC").getValue())
          ? new HeapRegions(Long.parseLong(vm.getVMOption("G1HeapRegionSize").getValue()))
          : HeapRegions.NONE;
    } catch (IllegalArgumentException | NoClassDefFoundError notHotSpot) {
      return HeapRegions.NONE;
    }
  }

  /**
   * The largest value that is accepted. While a value arrives, the heap holds it twice, beside the
   * stored ones.
   */
  int valueBytes(long configured) {
    long largest = usableBytes() / 10 - 2 * regions.regionBytes(); // each copy takes whole regions
    return (int) Math.min(configured, Math.max(largest, MIN_VALUE_LIMIT_BYTES));
  }

  /**
   * The largest body accepted from another node, up to {@code maxBytes}. Where the heap limits the
   * size of values, a batch has at most one of the largest.
   */
  int replicationBytes(int maxBytes) {
    // The sender may have the same heap and a collector without regions.
    int largest =
        new HeapBudget(maxHeapBytes, HeapRegions.NONE).valueBytes(DiskVariables.VALUE_BYTES_LIMIT);
    return largest < DiskVariables.VALUE_BYTES_LIMIT
        ? largest + 2 * BatchSender.BATCH_BYTES
        : maxBytes;
  }

  /**
   * The default size of the store: half of the heap, or less if needed to leave space for a few
   * maximum-size values.
   */
  long storeBytes(int valueBytes) {
    // G1 cannot move arrays that have regions to themselves, and so needs more space between them.
    int values = regions.regionBytes() == 0 ? 3 : 6;
    return Math.min(
        usableBytes() / 2, usableBytes() / 4 * 3 - values * regions.footprint(valueBytes));
  }

  /** The default number of tombstones, which take at most a quarter of the heap. */
  int tombstones() {
    return (int) Math.min(MAX_TOMBSTONES, usableBytes() / 4 / TOMBSTONE_BYTES);
  }

  /** The default number of client slots, which take about a sixteenth of the heap at most. */
  int clientSlots() {
    return (int) Math.min(ClientSlots.DEFAULT_LIMIT, usableBytes() / 16 / ClientSlots.SLOT_BYTES);
  }

  /** The store limit of a follower, which exceeds the leader's if both have the same heap size. */
  public long followerStoreBytes(LeaderLimits limits) {
    long reserveBytes =
        Math.min(limits.tombstoneReserveBytes(), Long.MAX_VALUE - limits.storeBytes());
    return Math.max(usableBytes() / 8 * 5, limits.storeBytes() + reserveBytes);
  }

  /** A one-line warning if the heap is too small for the largest value. */
  Optional<String> valueWarning(long configuredValueBytes) {
    int valueBytes = valueBytes(configuredValueBytes);
    if (valueBytes < configuredValueBytes) {
      return Optional.of(
          "MAX_VALUE_BYTES is "
              + configuredValueBytes
              + ", but a heap of "
              + maxHeapBytes
              + " bytes limits values to "
              + valueBytes
              + " bytes; larger ones are refused until the heap is increased");
    }
    return Optional.empty();
  }
}
