package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The measurements of one compared system, one per round. Ratios compare values of the same round,
 * so a machine that slows down distorts none of them.
 */
public final class Series {
  private final List<Double> values = new ArrayList<>();

  public void add(double value) {
    values.add(value);
  }

  /** Forgets all rounds. */
  public void clear() {
    values.clear();
  }

  public Samples samples() {
    return new Samples(values);
  }

  /** These values divided by the other's, round by round. */
  public Samples dividedBy(Series other) {
    if (values.size() != other.values.size()) {
      throw new IllegalStateException(
          values.size() + " rounds compared with " + other.values.size());
    }
    return new Samples(
        IntStream.range(0, values.size())
            .mapToObj(round -> values.get(round) / other.values.get(round))
            .toList());
  }

  /** The round with the median ratio, or the lower of the two in the middle. */
  public int medianRound(Series other) {
    return IntStream.range(0, values.size())
        .boxed()
        .sorted(Comparator.comparingDouble(round -> get(round) / other.get(round)))
        .toList()
        .get((values.size() - 1) / 2);
  }

  public double get(int round) {
    return values.get(round);
  }

  /** The operands of the median ratio, as in {@code 98,100 / 102,300 requests/s}. */
  public String formatMedianRound(Series other, String unit) {
    int round = medianRound(other);
    return String.format(Locale.ROOT, "%,.0f / %,.0f %s", get(round), other.get(round), unit);
  }
}
