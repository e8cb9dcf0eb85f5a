package io.quorate.charts.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Residual;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sweep as one table according to RFC 4180: a header, then one line for each result. The
 * columns are described in {@code charts/README.md}.
 *
 * <p>No number has a decimal point: in languages with a decimal comma, spreadsheets read the point
 * as a thousands separator, or the number as a date.
 */
final class SummaryCsv {
  private static final int DECIMALS = 6;

  private SummaryCsv() {}

  static String of(Sweep sweep) {
    StringBuilder csv = new StringBuilder(line(header()));
    List<Residual> residuals = Residual.of(sweep);
    for (Sweep.Result result : sweep.results()) {
      Map<Statistic, Residual> own = new EnumMap<>(Statistic.class);
      if (Residual.prediction(sweep, result) != null) {
        residuals.stream()
            .filter(one -> one.load() == result.load() && one.quorum() == result.quorum())
            .forEach(one -> own.put(one.statistic(), one));
      }
      csv.append(line(values(result, own)));
    }
    return csv.toString();
  }

  private static List<String> header() {
    List<String> header =
        new ArrayList<>(
            List.of(
                "load",
                "mode",
                "connections",
                "rate_asked",
                "lag",
                "quorum",
                "operation",
                "count",
                "errors",
                "seconds",
                "per_second",
                "rate_reached",
                "late_p99_us",
                "late_max_us"));
    for (Statistic statistic : Statistic.REQUIRED) {
      String name = EnumNames.of(statistic);
      header.addAll(List.of(name + "_us", name + "_beyond", name + "_low_us", name + "_high_us"));
    }
    for (Statistic statistic : Statistic.PREDICTED) {
      String name = EnumNames.of(statistic);
      header.add(name + "_predicted_us");
      header.add(name + "_residual_us");
      header.add(name + "_beyond_baseline_us");
    }
    header.addAll(List.of("rounds", "complete", "histogram_file", "hlog_tag", "blocks"));
    header.addAll(List.of("per_second_interval_low", "per_second_interval_high"));
    for (Statistic statistic : Statistic.PREDICTED) {
      String name = EnumNames.of(statistic);
      header.addAll(List.of(name + "_interval_low_us", name + "_interval_high_us"));
    }
    // Last, because programs may read the other columns by position.
    header.addAll(List.of("p95_us", "p95_beyond", "p95_low_us", "p95_high_us"));
    header.addAll(List.of("p95_interval_low_us", "p95_interval_high_us"));
    return header;
  }

  private static List<String> values(Sweep.Result result, Map<Statistic, Residual> residuals) {
    List<String> values = new ArrayList<>();
    values.add(EnumNames.of(result.load()));
    values.add(EnumNames.of(result.mode()));
    values.add(String.valueOf(result.connections()));
    values.add(exact(result.targetRate()));
    values.add(EnumNames.of(result.delay()));
    values.add(String.valueOf(result.quorum()));
    values.add(EnumNames.of(result.operation()));
    values.add(String.valueOf(result.count()));
    values.add(String.valueOf(result.errors()));
    values.add(exact(result.seconds()));
    values.add(rounded(result.perSecond()));
    values.add(result.rateReached() == null ? "" : String.valueOf(result.rateReached()));
    Sweep.Late late = result.late();
    values.add(late == null ? "" : rounded(late.p99()));
    values.add(late == null ? "" : rounded(late.max()));
    Sweep.Latency latency = result.latency();
    for (Statistic statistic : Statistic.REQUIRED) {
      values.addAll(cells(latency == null ? null : latency.of(statistic)));
    }
    for (Statistic statistic : Statistic.PREDICTED) {
      Residual residual = residuals.get(statistic);
      values.add(residual == null ? "" : rounded(residual.predicted()));
      values.add(residual == null ? "" : rounded(residual.raw()));
      values.add(residual == null ? "" : rounded(residual.beyondBaseline()));
    }
    values.add(String.valueOf(result.rounds()));
    values.add(String.valueOf(result.complete()));
    values.add(result.histogramFile());
    values.add(result.hlogTag());
    values.add(String.valueOf(result.blocks()));
    values.addAll(bounds(result.perSecondInterval()));
    for (Statistic statistic : Statistic.PREDICTED) {
      values.addAll(bounds(latency == null ? null : latency.of(statistic).interval()));
    }
    Sweep.Figure p95 = latency == null ? null : latency.p95();
    values.addAll(cells(p95));
    values.addAll(bounds(p95 == null ? null : p95.interval()));
    return values;
  }

  private static List<String> cells(Sweep.@Nullable Figure figure) {
    return figure == null
        ? List.of("", "", "", "")
        : List.of(
            rounded(figure.us()),
            String.valueOf(figure.beyond()),
            rounded(figure.low()),
            rounded(figure.high()));
  }

  private static List<String> bounds(@Nullable Interval interval) {
    return interval == null
        ? List.of("", "")
        : List.of(rounded(interval.low()), rounded(interval.high()));
  }

  private static String rounded(@Nullable Double number) {
    return number == null ? "" : String.valueOf(Math.round(number));
  }

  /** Exact to a millionth: 2 as {@code 2}, 2.5 as {@code 25E-1}. */
  private static String exact(@Nullable Double number) {
    if (number == null) {
      return "";
    }
    BigDecimal rounded =
        BigDecimal.valueOf(number).setScale(DECIMALS, RoundingMode.HALF_UP).stripTrailingZeros();
    return rounded.scale() <= 0
        ? rounded.toPlainString()
        : rounded.unscaledValue() + "E-" + rounded.scale();
  }

  private static String line(List<String> values) {
    return values.stream().map(SummaryCsv::quoted).collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String quoted(String value) {
    boolean plain = value.chars().noneMatch(one -> ",\"\r\n".indexOf(one) >= 0);
    return plain ? value : '"' + value.replace("\"", "\"\"") + '"';
  }
}
