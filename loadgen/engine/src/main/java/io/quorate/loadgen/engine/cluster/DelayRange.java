package io.quorate.loadgen.engine.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.charts.Topology;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.flags.Flags;
import org.jspecify.annotations.Nullable;

/** The minimum and maximum injected delay of a local cluster, milliseconds. */
public record DelayRange(
    @JsonProperty("min_delay_ms") double minMs, @JsonProperty("max_delay_ms") double maxMs) {

  /** The delay without flags. */
  public static final DelayRange DEFAULT = new DelayRange(0.1, 1.0);

  static final double MAX_MS = 10_000;
  private static final String MIN_FLAG = "--min-delay-ms";
  private static final String MAX_FLAG = "--max-delay-ms";

  /** The delay that nodes are started with for a topology: that of its first link, if any. */
  public static DelayRange of(Topology topology) {
    return topology.links().isEmpty() ? new DelayRange(0, 0) : of(topology.links().get(0));
  }

  static DelayRange of(Topology.Link link) {
    return new DelayRange(link.minMs(), link.maxMs());
  }

  /** Parses the two flags; a flag that was not given is null. */
  public static DelayRange of(@Nullable String min, @Nullable String max, DelayRange preset)
      throws CommandException {
    if (min == null && max == null) {
      return preset;
    }
    if (max == null) {
      double minMs = Flags.milliseconds(MIN_FLAG, String.valueOf(min), MAX_MS);
      return new DelayRange(minMs, Math.max(minMs, preset.maxMs()));
    }
    double maxMs = Flags.milliseconds(MAX_FLAG, max, MAX_MS);
    if (min == null) {
      return new DelayRange(Math.min(preset.minMs(), maxMs), maxMs);
    }
    double minMs = Flags.milliseconds(MIN_FLAG, min, MAX_MS);
    if (minMs > maxMs) {
      throw CommandException.flag(MIN_FLAG, min, "at most " + MAX_FLAG + ", which is " + max);
    }
    return new DelayRange(minMs, maxMs);
  }
}
