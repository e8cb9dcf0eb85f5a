package io.quorate.node.config;

import com.sun.management.OperatingSystemMXBean;
import io.netty.util.internal.PlatformDependent;
import io.quorate.core.store.Store;
import io.quorate.http.wire.ConnectionLimit;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.MemoryPlan.Limit;
import io.quorate.memory.MemoryShare;
import java.lang.management.ManagementFactory;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Derives the node's {@link MemoryPlan} from its JVM and its variables. */
public final class MemoryVariables {

  /** The variables that may make the worst case larger than the heap. */
  private static final List<Variable> LIMITS =
      List.of(
          Variable.MAX_STORE_BYTES,
          Variable.MAX_VALUE_BYTES,
          Variable.MAX_CLIENT_SLOTS,
          Variable.BACKLOG_BYTES,
          Variable.MAX_PENDING_BYTES,
          Variable.MAX_ANSWER_BYTES,
          Variable.MAX_CONNECTIONS);

  private MemoryVariables() {}

  static MemoryPlan plan(Environment environment) throws InvalidVariableException {
    Set<Limit> configured = EnumSet.noneOf(Limit.class);
    for (Limit limit : Limit.values()) {
      if (environment.get(variableOf(limit)).isPresent()) {
        configured.add(limit);
      }
    }
    HeapBudget heap = HeapBudget.ofThisNode();
    return new MemoryPlan(
        heap.usableBytes(),
        MemoryShare.of(totalBytes()),
        MemoryShare.of(PlatformDependent.maxDirectMemory()),
        heap.valueBytes(DiskVariables.valueBytes(environment)),
        configured);
  }

  private static Variable variableOf(Limit limit) {
    return switch (limit) {
      case HISTORY -> Variable.BACKLOG_BYTES;
      case REQUESTS -> Variable.MAX_PENDING_BYTES;
      case RESPONSES -> Variable.MAX_ANSWER_BYTES;
      case CONNECTIONS -> Variable.MAX_CONNECTIONS;
    };
  }

  /** The memory of the container, or else of the machine; no limit if the JVM does not say. */
  private static long totalBytes() {
    try {
      return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
          ? system.getTotalMemorySize()
          : Long.MAX_VALUE;
    } catch (NoClassDefFoundError withoutModule) {
      return Long.MAX_VALUE;
    }
  }

  /** A one-line warning if the heap is too small for the configured limits. */
  public static Optional<String> warning(Environment environment, NodeConfig config)
      throws InvalidVariableException {
    HeapBudget heap = HeapBudget.ofThisNode();
    Optional<String> lowered = heap.valueWarning(DiskVariables.valueBytes(environment));
    if (lowered.isPresent()) {
      return lowered;
    }
    List<String> names =
        LIMITS.stream().filter(each -> environment.get(each).isPresent()).map(Enum::name).toList();
    long dataBytes = Store.maxHeapBytes(config.limits().storeBytes(), config.clientSlots());
    long guaranteedBytes =
        config.memory().configured().stream().mapToLong(each -> bytesOf(each, config)).sum();
    if (names.isEmpty() || config.memory().fits(dataBytes, guaranteedBytes)) {
      return Optional.empty();
    }
    return Optional.of(
        "with the configured "
            + String.join(", ", names)
            + ", a full store under load does not fit into a heap of "
            + heap.maxHeapBytes()
            + " bytes: this node may run out of memory before it refuses writes; lower the limits"
            + " or increase the heap");
  }

  private static long bytesOf(Limit limit, NodeConfig config) {
    return switch (limit) {
      case HISTORY -> config.limits().backlogBytes();
      case REQUESTS -> config.limits().pendingBytes();
      case RESPONSES -> config.http().load().maxResponseBytes();
      case CONNECTIONS -> ConnectionLimit.HEAP_BYTES * config.http().load().maxConnections();
    };
  }
}
