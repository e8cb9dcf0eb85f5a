package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a row.
 *
 * @param figure null exactly if the row was not measured
 * @param measured how the figure was measured, or why there is none
 * @param operands null unless the row compares two systems round by round
 */
public record Result(
    Row row,
    @Nullable Samples figure,
    Verdict verdict,
    String measured,
    @Nullable Operands operands) {
  public static Result measured(Row row, Samples figure, String measured) {
    return new Result(row, figure, verdict(row, figure), measured, null);
  }

  /**
   * A comparison. Its figure is the ratio if the row has a divisor, and otherwise Quorate's value.
   */
  public static Result compared(Row row, Operands operands, String measured) {
    Samples figure = row.divisor().isEmpty() ? new Samples(operands.quorate()) : operands.ratios();
    return new Result(row, figure, verdict(row, figure), measured, operands);
  }

  /** The ratio of two rates, described by the operands of its median. */
  public static Result ratio(Row row, Series ours, Series other, String unit) {
    Operands operands = Operands.rates(row.divisor(), unit, ours, other);
    return compared(row, operands, operands.describe());
  }

  private static Verdict verdict(Row row, Samples figure) {
    Target target = row.target();
    return target == null ? Verdict.REPORTED : target.verdict(figure.median());
  }

  public static Result skipped(Row row, String reason) {
    return new Result(row, null, Verdict.SKIPPED, reason, null);
  }

  public static Result failed(Row row, String reason) {
    return new Result(row, null, Verdict.FAILED, reason, null);
  }
}
