package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What Quorate and another system measured in each round.
 *
 * @param peer the other system, with its client if it has several
 */
public record Operands(
    String peer, String unit, Target.Better better, List<Double> quorate, List<Double> other) {
  public Operands {
    if (quorate.size() != other.size()) {
      throw new IllegalArgumentException(quorate.size() + " rounds compared with " + other.size());
    }
    quorate = List.copyOf(quorate);
    other = List.copyOf(other);
  }

  /** Operands of which more is better. */
  public static Operands rates(String peer, String unit, Series quorate, Series other) {
    return new Operands(
        peer, unit, Target.Better.HIGHER, quorate.samples().values(), other.samples().values());
  }

  /** Operands of which less is better. */
  public static Operands costs(String peer, String unit, Series quorate, Series other) {
    return new Operands(
        peer, unit, Target.Better.LOWER, quorate.samples().values(), other.samples().values());
  }

  /**
   * Quorate's values divided by the other's. Each ratio is of one round, so a machine that slows
   * down distorts none.
   */
  public Samples ratios() {
    return new Samples(IntStream.range(0, quorate.size()).mapToObj(this::ratio).toList());
  }

  /** The round with the median ratio, or the lower of the two in the middle. */
  public int medianRound() {
    return IntStream.range(0, quorate.size())
        .boxed()
        .sorted(Comparator.comparingDouble(this::ratio))
        .toList()
        .get((quorate.size() - 1) / 2);
  }

  /** The values of the median round, as in {@code 98,100 / 102,300 requests/s}. */
  public String describe() {
    int round = medianRound();
    return TableText.number(quorate.get(round))
        + " / "
        + TableText.number(other.get(round))
        + " "
        + unit;
  }

  private double ratio(int round) {
    return quorate.get(round) / other.get(round);
  }
}
