package io.quorate.bench.results;

import org.jspecify.annotations.Nullable;

/**
 * What one operation of a row costs one process. A figure is null if it was not counted.
 *
 * @param process client, leader or follower
 * @param skipped why figures that apply to the process are missing; empty if none is
 */
public record OperationCost(
    String row,
    String system,
    String process,
    @Nullable Double systemCalls,
    @Nullable Double threadSwitches,
    @Nullable Double allocatedBytes,
    String skipped) {}
