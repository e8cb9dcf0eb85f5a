package io.quorate.loadgen.cluster;

import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.load.Flags;
import org.jspecify.annotations.Nullable;

/** The minimum and maximum injected delay of a local cluster, milliseconds. */
public record DelayRange(double minMs, double maxMs) {
  /** The default of {@code --min-delay-ms}, for its help text. */
  public static final String MIN_DEFAULT_HELP = "(default 0.1, or --max-delay-ms if that is less)";

  /** The default of {@code --max-delay-ms}, for its help text. */
  public static final String MAX_DEFAULT_HELP = "(default 1.0, or --min-delay-ms if that is more)";

  private static final double DEFAULT_MIN_MS = 0.1;
  private static final double DEFAULT_MAX_MS = 1.0;
  private static final double MAX_MS = 10_000;
  private static final String MIN_FLAG = "--min-delay-ms";
  private static final String MAX_FLAG = "--max-delay-ms";

  /** Parses the two flags; a flag that was not given is null. */
  public static DelayRange of(@Nullable String min, @Nullable String max) throws CommandException {
    if (min == null && max == null) {
      return new DelayRange(DEFAULT_MIN_MS, DEFAULT_MAX_MS);
    }
    if (max == null) {
      double minMs = Flags.milliseconds(MIN_FLAG, String.valueOf(min), MAX_MS);
      return new DelayRange(minMs, Math.max(minMs, DEFAULT_MAX_MS));
    }
    double maxMs = Flags.milliseconds(MAX_FLAG, max, MAX_MS);
    if (min == null) {
      return new DelayRange(Math.min(DEFAULT_MIN_MS, maxMs), maxMs);
    }
    double minMs = Flags.milliseconds(MIN_FLAG, min, MAX_MS);
    if (minMs > maxMs) {
      throw CommandException.flag(MIN_FLAG, min, "at most " + MAX_FLAG + ", which is " + max);
    }
    return new DelayRange(minMs, maxMs);
  }
}
