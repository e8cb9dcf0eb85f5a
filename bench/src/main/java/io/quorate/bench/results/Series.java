package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import java.util.ArrayList;
import java.util.List;

/** The measurements of one system, one per round. */
public final class Series {
  private final List<Double> values = new ArrayList<>();

  public void add(double value) {
    values.add(value);
  }

  public Samples samples() {
    return new Samples(values);
  }
}
