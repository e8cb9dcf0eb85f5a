package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/** Loads servers until they have compiled their code, so that the JIT compiler is not measured. */
public final class WarmUp {
  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(90);

  /** How many windows are compared with as many before them: a single one is too uneven. */
  private static final int COMPARED = 3;

  private static final double GROWTH = 1.03;

  /** On an uneven host, rates can stop rising long before the compilers use less than this. */
  private static final double QUIET_COMPILER_CORES = 0.1;

  /** Loads for {@code length}, and returns the requests completed per second. */
  public interface Load {
    double perSecond(Duration length) throws CommandException;
  }

  private WarmUp() {}

  /**
   * Runs until three windows gain less than 3 % over the previous three and the compilers are
   * quiet, or for 90 seconds. Returns how long it ran.
   */
  public static Duration run(Load load) throws CommandException {
    return run(load, DEFAULT_LIMIT);
  }

  /** As {@link #run(Load)}, with another limit than 90 seconds. */
  public static Duration run(Load load, Duration limit) throws CommandException {
    return run(load, limit, ProcFile::compilerSeconds);
  }

  static Duration run(Load load, Duration limit, DoubleSupplier compilerSeconds)
      throws CommandException {
    List<Double> rates = new ArrayList<>();
    boolean compiling = true;
    while (rates.size() < limit.dividedBy(WINDOW) && (compiling || isGrowing(rates))) {
      double before = compilerSeconds.getAsDouble();
      rates.add(load.perSecond(WINDOW));
      compiling =
          compilerSeconds.getAsDouble() - before > QUIET_COMPILER_CORES * WINDOW.toSeconds();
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
