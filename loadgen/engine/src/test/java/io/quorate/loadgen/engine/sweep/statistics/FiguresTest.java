package io.quorate.loadgen.engine.sweep.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import java.util.List;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

final class FiguresTest {
  @Test
  void latencyCountsTheSamplesBeyondEachPercentile() {
    Sweep.Latency latency =
        Objects.requireNonNull(Figures.latency(oneToThousandMicros(1), List.of(), List.of()));
    assertThat(latency.p50().us()).isCloseTo(500, Offset.offset(1.0));
    assertThat(latency.p50().beyond()).isBetween(499L, 500L);
    assertThat(latency.p99().beyond()).isBetween(9L, 10L);
    assertThat(latency.p999().beyond()).isBetween(0L, 1L);
    assertThat(latency.mean().beyond()).isEqualTo(1_000);
    assertThat(latency.max().beyond()).isZero();
    assertThat(latency.p50().low()).isNull();
  }

  @Test
  void latencyShowsTheSpreadOfItsRounds() {
    Histogram first = oneToThousandMicros(1);
    Histogram second = oneToThousandMicros(3);
    Histogram all = first.copy();
    all.add(second);
    Sweep.Latency latency =
        Objects.requireNonNull(Figures.latency(all, List.of(first, second), List.of()));
    assertThat(latency.p50().low()).isCloseTo(500, Offset.offset(1.0));
    assertThat(latency.p50().high()).isCloseTo(1_500, Offset.offset(3.0));
    assertThat(latency.p50().us()).isBetween(500.0, 1_500.0);
    assertThat(latency.max().high()).isCloseTo(3_000, Offset.offset(3.0));
  }

  @Test
  void emptyHistogramHasNoFigures() {
    assertThat(Figures.latency(new Histogram(3), List.of(), List.of())).isNull();
    assertThat(Figures.spectrum(new Histogram(3))).isEmpty();
  }

  @Test
  void spectrumRisesTowardsTheTail() {
    List<Sweep.Point> spectrum = Figures.spectrum(oneToThousandMicros(1));
    assertThat(spectrum).hasSizeGreaterThan(20);
    for (int at = 1; at < spectrum.size(); at++) {
      assertThat(spectrum.get(at).percentile()).isGreaterThan(spectrum.get(at - 1).percentile());
      assertThat(spectrum.get(at).us()).isGreaterThanOrEqualTo(spectrum.get(at - 1).us());
    }
    assertThat(spectrum.get(spectrum.size() - 1).percentile()).isBetween(99.0, 99.9999);
  }

  private static Histogram oneToThousandMicros(int times) {
    Histogram histogram = new Histogram(3);
    for (int micros = 1; micros <= 1_000; micros++) {
      histogram.recordValue(micros * 1_000L * times);
    }
    return histogram;
  }
}
