package io.quorate.bench.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.app.Application.Store;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Samples;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ApplicationRowsTest {
  @ParameterizedTest
  @CsvSource({"100, 400, Valkey (Lettuce)", "400, 100, Valkey (Jedis)"})
  void valkeyCountsWithItsFasterClient(double jedis, double lettuce, String winner) {
    Result result =
        ApplicationRows.againstFastest(
            Row.YCSB_A,
            Map.of(
                Store.QUORATE, rate(200), Store.JEDIS, rate(jedis), Store.LETTUCE, rate(lettuce)));

    assertThat(result.figure()).isEqualTo(Samples.of(0.5));
    assertThat(Objects.requireNonNull(result.operands()).peer()).isEqualTo(winner);
    assertThat(result.measured()).startsWith(winner + ": 200 / 400").contains("200 / 100");
  }

  private static Series rate(double value) {
    Series series = new Series();
    series.add(value);
    return series;
  }
}
