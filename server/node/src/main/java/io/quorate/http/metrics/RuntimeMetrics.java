package io.quorate.http.metrics;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetric;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.quorate.http.metrics.MetricFamilies.Sample;
import io.quorate.logging.StandardError;
import java.util.List;

/**
 * Process metrics: the client library's JVM metrics, mainly for memory, and Netty's allocator
 * usage. Thread metrics are omitted, because reading them stops every thread.
 */
final class RuntimeMetrics {

  private static final PrometheusRegistry JAVA = java();

  private RuntimeMetrics() {}

  private static PrometheusRegistry java() {
    PrometheusRegistry registry = new PrometheusRegistry();
    JvmMemoryMetrics.builder().register(registry);
    JvmBufferPoolMetrics.builder().register(registry);
    JvmGarbageCollectorMetrics.builder().register(registry);
    JvmRuntimeInfoMetric.builder().register(registry);
    ProcessMetrics.builder().register(registry);
    return registry;
  }

  static void addTo(MetricFamilies families) {
    JAVA.scrape().forEach(families.all()::add);
    families.counter(
        "quorate_log_lines_dropped",
        "Log lines that were dropped because standard error was not read in time.",
        List.of(Sample.of(StandardError.INSTANCE.droppedLines())));
    if (ByteBufAllocator.DEFAULT instanceof ByteBufAllocatorMetricProvider provider) {
      ByteBufAllocatorMetric netty = provider.metric();
      families.gauge(
          "quorate_netty_memory_bytes",
          "Memory that Netty's allocator holds, in use or kept for reuse.",
          List.of(
              Sample.of(netty.usedHeapMemory(), "area", "heap"),
              Sample.of(netty.usedDirectMemory(), "area", "direct")));
    }
  }
}
