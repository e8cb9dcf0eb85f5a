package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Adds up everything that grows with load, each at its largest, in a container with the shipped JVM
 * options and default limits. The accounts are filled until they refuse.
 */
final class WorstCaseMemoryTest {

  private static final long MIB = 1 << 20;
  private static final int VALUE_BYTES = 1 << 20;
  private static final long APPEND_BYTES = MIB + VALUE_BYTES;
  private static final int FOLLOWERS = 6;

  /** A batch of the largest size, with the objects of a thousand items. */
  private static final long LARGEST_WRITE_BYTES = VALUE_BYTES + MIB / 2;

  /** A node of one container size. */
  private record Sized(long containerBytes, HeapBudget heap, MemoryPlan plan) {

    static Sized of(long containerMib, Set<MemoryPlan.Limit> configured) {
      long container = containerMib * MIB;
      long maxHeap = container * shippedOption("MaxRAMPercentage") / 100;
      // Serial keeps one survivor space, a tenth of the young generation, empty.
      HeapBudget heap =
          containerMib < 2048
              ? new HeapBudget(maxHeap - shippedOption("MaxNewSize") * MIB / 10, HeapRegions.NONE)
              : new HeapBudget(maxHeap, new HeapRegions(shippedOption("G1HeapRegionSize") * MIB));
      return new Sized(
          container,
          heap,
          new MemoryPlan(heap.usableBytes(), container, maxHeap, VALUE_BYTES, configured));
    }

    long fullStoreBytes() {
      return Store.maxHeapBytes(heap.storeBytes(VALUE_BYTES), heap.clientSlots());
    }
  }

  private static long shippedOption(String name) {
    try (InputStream in = HeapBudget.class.getResourceAsStream("/io/quorate/node/java.options")) {
      String options =
          new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      Matcher option = Pattern.compile("(?m)^-XX:" + name + "=([0-9]+)").matcher(options);
      assertThat(option.find()).as(name).isTrue();
      return Long.parseLong(option.group(1));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * The parts of the heap beside a store of this size. Where a leader has snapshots for followers,
   * a follower or a candidate has the old entries that an install has not evicted yet.
   */
  private static Map<String, Long> heapParts(Sized node, long storeBytes, boolean transfers) {
    MemoryPlan plan = node.plan();
    long eighth = plan.heapBytes() / 8;
    Map<String, Long> parts = new LinkedHashMap<>();
    parts.put("store", storeBytes);
    parts.put("snapshots for followers", transfers ? plan.transferBytes(storeBytes) : 0);
    parts.put("backups", transfers ? plan.backupBytes(sum(parts)) : 0);
    // Chunks may be half empty, and a staged snapshot is as large as the history.
    long history = Math.min(4 * eighth, plan.historyBytes(sum(parts)));
    parts.put("history and staged snapshot", Math.max(history, eighth / 8));
    long requestLimit = Math.min(eighth, plan.requestBytes(sum(parts)));
    parts.put("admitted writes", requestLimit + requestLimit / 32 + LARGEST_WRITE_BYTES);
    parts.put("held writes", requestLimit);
    parts.put("waiting reads", requestLimit / 4);

    NodeMemory memory = new NodeMemory(plan);
    List<MemoryAccount> accounts = new ArrayList<>();
    for (MemoryUse use : MemoryUse.values()) {
      accounts.add(use == MemoryUse.HANDOFFS ? memory.handoffs() : memory.open(use, 2 * eighth));
    }
    memory.setCoreBytes(sum(parts));
    parts.put("accounts", fill(accounts));
    parts.put("overdraft", plan.toleratedOverdraftBytes());

    parts.put("log queue", 2 * plan.logQueueBytes() + APPEND_BYTES + MIB);
    parts.put("windows or held appends", plan.windowsBytes() + FOLLOWERS * VALUE_BYTES);
    parts.put("comparison", plan.comparisonBytes());
    parts.put("idle node", 8 * MIB);
    return parts;
  }

  private static long fill(List<MemoryAccount> accounts) {
    long bytes = 0;
    for (MemoryAccount account : accounts) {
      for (long step = 1L << 34; step >= 8 << 10; step /= 2) {
        bytes += account.reserve(step) ? step : 0;
      }
    }
    return bytes;
  }

  private static long sum(Map<String, Long> parts) {
    return parts.values().stream().mapToLong(Long::longValue).sum();
  }

  @ParameterizedTest
  @ValueSource(longs = {384, 512, 768, 1024, 2048, 4096, 16_384})
  void everythingFitsIntoTheHeapWhateverTheStoreHolds(long containerMib) {
    Sized node = Sized.of(containerMib, Set.of());
    for (int quarters = 0; quarters <= 4; quarters++) {
      for (boolean transfers : List.of(false, true)) {
        Map<String, Long> parts = heapParts(node, node.fullStoreBytes() * quarters / 4, transfers);
        // The last requests that cross a limit may use a part of the collector's tenth.
        assertThat(sum(parts)).as("%s", parts).isLessThan(node.plan().heapBytes() / 100 * 98);
      }
    }
    assertThat(node.plan().fits(node.fullStoreBytes(), 0)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {384, 512, 768, 1024, 2048, 4096, 16_384})
  void heapAndBuffersFitIntoTheContainer(long containerMib) {
    Sized node = Sized.of(containerMib, Set.of());
    MemoryPlan plan = node.plan();
    NodeMemory memory = new NodeMemory(plan);
    long clients =
        fill(
            List.of(
                memory.openOffHeap(MemoryUse.CONNECTIONS),
                memory.openOffHeap(MemoryUse.HEADS),
                memory.openOffHeap(MemoryUse.RESPONSES)));
    long maxHeap = node.containerBytes() * shippedOption("MaxRAMPercentage") / 100;

    Map<String, Long> parts = new LinkedHashMap<>();
    parts.put("heap", maxHeap);
    parts.put("collector's tables", maxHeap / 32);
    parts.put("JVM", 100 * MIB);
    parts.put("clients' buffers, rounded up", clients + clients / 4);
    parts.put("overdraft", plan.toleratedOverdraftBytes());
    parts.put("batches and chunks", plan.windowsBytes() + FOLLOWERS * APPEND_BYTES);
    parts.put("log's buffer", APPEND_BYTES);

    assertThat(sum(parts)).as("%s", parts).isLessThan(node.containerBytes());
  }

  /** Shows that the sum can fail. */
  @Test
  void limitsThatEachTakeTheirShareAloneDoNotFit() {
    Sized node = Sized.of(384, Set.of(MemoryPlan.Limit.values()));

    assertThat(sum(heapParts(node, node.fullStoreBytes(), false)))
        .isGreaterThan(node.plan().heapBytes());
  }

  @Test
  void configuredLimitsThatDoNotFitCauseAWarning() throws InvalidVariableException {
    String heap = Long.toString(Runtime.getRuntime().maxMemory());

    assertThat(warningOf(Map.of())).isEmpty();
    assertThat(warningOf(Map.of("BACKLOG_BYTES", "65536"))).isEmpty();
    assertThat(warningOf(Map.of("MAX_STORE_BYTES", heap))).contains("configured MAX_STORE_BYTES");
    assertThat(warningOf(Map.of("MAX_ANSWER_BYTES", heap))).contains("configured MAX_ANSWER_BYTES");
  }

  private static String warningOf(Map<String, String> variables) throws InvalidVariableException {
    Environment environment = new Environment(variables);
    return MemoryVariables.warning(environment, NodeConfig.read(environment)).orElse("");
  }
}
