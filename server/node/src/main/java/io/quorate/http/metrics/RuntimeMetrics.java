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
    families.add(Metric.LOG_LINES_DROPPED_TOTAL, StandardError.INSTANCE.droppedLines());
    if (ByteBufAllocator.DEFAULT instanceof ByteBufAllocatorMetricProvider provider) {
      ByteBufAllocatorMetric netty = provider.metric();
      families.add(
          Metric.NETTY_MEMORY_BYTES,
          List.of(
              Sample.of(netty.usedHeapMemory(), "area", "heap"),
              Sample.of(netty.usedDirectMemory(), "area", "direct")));
    }
  }
}
