package io.quorate.bench.results;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The target of a figure.
 *
 * @param required the bound that the figure must reach
 * @param aim the bound that the figure should reach
 */
public record Target(Better better, @JsonProperty("least") double required, double aim) {
  /** Which direction is better. */
  public enum Better {
    HIGHER,
    LOWER
  }

  static Target atLeast(double least, double aim) {
    return new Target(Better.HIGHER, least, aim);
  }

  static Target atMost(double least, double aim) {
    return new Target(Better.LOWER, least, aim);
  }

  /** A figure that is not a finite number misses every target. */
  Verdict verdict(double figure) {
    if (!Double.isFinite(figure)) {
      return Verdict.NOT_MET;
    }
    if (reaches(figure, aim)) {
      return Verdict.AIM_MET;
    }
    return reaches(figure, required) ? Verdict.MET : Verdict.NOT_MET;
  }

  private boolean reaches(double figure, double bound) {
    return switch (better) {
      case HIGHER -> figure >= bound;
      case LOWER -> figure <= bound;
    };
  }
}
