package io.quorate.bench.comparison;

import org.jspecify.annotations.Nullable;

/** The readings of both sides of one subject. */
public record ComparedRow(Subject subject, Judge judge, Readings first, Readings second) {

  /** Adds the readings of another turn. */
  ComparedRow plus(ComparedRow later) {
    return new ComparedRow(subject, judge, first.plus(later.first), second.plus(later.second));
  }

  @Nullable Estimate figure(Readings side) {
    return side.hasFigure() ? judge.figure(side.values()) : null;
  }

  @Nullable Estimate ratio() {
    return first.hasFigure() && second.hasFigure()
        ? judge.ratio(first.values(), second.values())
        : null;
  }

  RowVerdict verdict() {
    return judge.verdict(first, second);
  }
}
