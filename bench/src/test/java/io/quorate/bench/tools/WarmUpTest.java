package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class WarmUpTest {
  private final List<Double> rates = new ArrayList<>();

  @Test
  void warmUpEndsOnceTheRateStopsGrowing() throws Exception {
    WarmUp.run(length -> next(Math.min(10, rates.size() + 1)));
    assertThat(rates).hasSizeBetween(12, 15);
  }

  @Test
  void singleSlowWindowDoesNotEndTheWarmUp() throws Exception {
    WarmUp.run(length -> next(rates.size() == 7 ? 5 : Math.min(12, rates.size() + 1)));
    assertThat(rates).hasSizeGreaterThan(12);
  }

  @Test
  void endlessGrowthEndsAtTheLimit() throws Exception {
    WarmUp.run(length -> next(Math.pow(2, rates.size())));
    assertThat(rates).hasSize(45);
  }

  @Test
  void flatRateDoesNotEndTheWarmUpWhileCompilersWork() throws Exception {
    WarmUp.run(length -> next(1), Duration.ofMinutes(2), () -> Math.min(20, rates.size()));
    assertThat(rates).hasSize(21);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void compilerOfThisJvmIsFound() {
    assertThat(ProcFile.compilerSeconds(ProcessHandle.current().pid())).isPositive();
  }

  private double next(double rate) {
    rates.add(rate);
    return rate;
  }
}
