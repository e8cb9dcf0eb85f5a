package io.quorate.bench.publish;

import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Target;
import io.quorate.bench.tools.Samples;

/** A row with two systems. Its ratios are oriented: above 1, Quorate is better. */
record Comparison(String subject, Operands operands) {
  /** The ratio of the round whose operands are shown. */
  double ratio() {
    return ratios().values().get(operands.medianRound());
  }

  Samples ratios() {
    boolean higher = operands.better() == Target.Better.HIGHER;
    return new Samples(
        operands.ratios().values().stream().map(ratio -> higher ? ratio : 1 / ratio).toList());
  }
}
