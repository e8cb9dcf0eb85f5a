package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a row.
 *
 * @param figure null exactly if the row was not measured
 * @param measured how the figure was measured, or why there is none
 */
public record Result(Row row, @Nullable Samples figure, Verdict verdict, String measured) {

  public static Result measured(Row row, Samples figure, String measured) {
    Target target = row.target();
    Verdict verdict = target == null ? Verdict.REPORTED : target.verdict(figure.median());
    return new Result(row, figure, verdict, measured);
  }

  /** The ratio of two series, described by the operands of its median. */
  public static Result ratio(Row row, Series ours, Series other, String unit) {
    return measured(row, ours.dividedBy(other), ours.formatMedianRound(other, unit));
  }

  public static Result skipped(Row row, String reason) {
    return new Result(row, null, Verdict.SKIPPED, reason);
  }

  public static Result failed(Row row, String reason) {
    return new Result(row, null, Verdict.FAILED, reason);
  }
}
