package io.quorate.bench.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.results.Verdict;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Samples;
import org.junit.jupiter.api.Test;

final class FailoverRatioRowsTest {
  @Test
  void fullRunHasSevenRoundsAndQuickRunThree() {
    assertThat(FailoverRatioRows.rounds(Plan.full(Plan.DEFAULT_ROUNDS))).isEqualTo(7);
    assertThat(FailoverRatioRows.rounds(Plan.quick(Plan.QUICK_ROUNDS))).isEqualTo(3);
    assertThat(FailoverRatioRows.rounds(Plan.full(1))).isEqualTo(1);
  }

  @Test
  void figureIsTheRatioToEtcdAndTheTextGivesBothMedians() {
    Series ours = new Series();
    Series etcd = new Series();
    ours.add(1.5);
    etcd.add(2);
    Result result = FailoverRatioRows.result(Row.FAILOVER_THREE, ours, etcd);
    assertThat(result.figure()).isEqualTo(Samples.of(0.75));
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_MET);
    assertThat(result.measured()).startsWith("1.50 / 2.00 s");
  }
}
