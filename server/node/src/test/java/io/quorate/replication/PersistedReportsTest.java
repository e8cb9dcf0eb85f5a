package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PersistedReportsTest {
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<Long> delivered = new ArrayList<>();
  private final PersistedReports reports = new PersistedReports(tasks::add, delivered::add);

  @Test
  void onlyTheNewestPositionIsDelivered() {
    reports.report(10);
    reports.report(20);
    tasks.forEach(Runnable::run);
    assertThat(delivered).containsExactly(20L);
  }

  @Test
  void deferredReportWakesNobodyUntilTheLoopResumes() {
    reports.defer();
    reports.report(10);
    assertThat(tasks).isEmpty();
    reports.resume();
    tasks.forEach(Runnable::run);
    assertThat(delivered).containsExactly(10L);
  }

  @Test
  void logThatIsSlowerThanTheFollowerWakesTheLoop() {
    reports.defer();
    reports.resume();
    assertThat(tasks).isEmpty();
    reports.report(10);
    tasks.forEach(Runnable::run);
    assertThat(delivered).containsExactly(10L);
  }
}
