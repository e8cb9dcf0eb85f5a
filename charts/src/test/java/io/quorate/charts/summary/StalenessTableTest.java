package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweeps;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StalenessTableTest {

  @Test
  void tableHasMeasuredAndPredictedOfEachQuorum() {
    List<String> lines = StalenessTable.lines(Sweeps.withStaleness());
    assertThat(lines).hasSize(2 + Sweeps.FOLLOWERS).allMatch(line -> line.length() <= 100);
    assertThat(lines.get(2)).startsWith(" 1").contains("72.0 %", "80.0 %");
    assertThat(lines.get(6)).startsWith(" 5").contains(" 0.0 %", "0.000");
  }

  @Test
  void sweepWithoutStalenessHasNoTable() {
    assertThat(StalenessTable.lines(Sweeps.complete())).isEmpty();
  }
}
