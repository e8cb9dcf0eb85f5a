package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Loads servers until throughput stops rising, so that JIT compilation is not measured. */
public final class WarmUp {
  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final int MAX_WINDOWS = 30;

  /** How many windows are compared with as many before them: a single one is too uneven. */
  private static final int COMPARED = 3;

  private static final double GROWTH = 1.03;

  /** Loads for {@code length}, and returns the requests completed per second. */
  public interface Load {
    double perSecond(Duration length) throws CommandException;
  }

  private WarmUp() {}

  /**
   * Runs until three windows gain less than 3 % over the previous three, or for a minute. Returns
   * how long it ran.
   */
  public static Duration run(Load load) throws CommandException {
    List<Double> rates = new ArrayList<>();
    while (rates.size() < MAX_WINDOWS && isGrowing(rates)) {
      rates.add(load.perSecond(WINDOW));
    }
    return WINDOW.multipliedBy(rates.size());
  }

  private static boolean isGrowing(List<Double> rates) {
    int end = rates.size();
    return end < 2 * COMPARED
        || sum(rates.subList(end - COMPARED, end))
            > GROWTH * sum(rates.subList(end - 2 * COMPARED, end - COMPARED));
  }

  private static double sum(List<Double> rates) {
    return rates.stream().mapToDouble(Double::doubleValue).sum();
  }
}
