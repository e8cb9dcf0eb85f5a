package io.quorate.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.memory.MemoryAccount;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ActivitySamplerTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final Client CLIENT = new Client("shop", "192.0.2.7", false);
  private static final Viewer ADMIN = new Viewer(Login.NODE, Key.of(""));

  private final MemoryAccount memory = MemoryAccount.withLimit(ActivitySampler.MAX_BYTES);
  private ActivitySampler sampler = new ActivitySampler(memory);

  private Interval interval() {
    return Objects.requireNonNull(sampler.current());
  }

  private void read(String key) {
    int weight = interval().reads().rate().draw();
    if (weight > 0) {
      interval().reads().add(new Subject(Key.of(key), false), CLIENT, weight);
    }
  }

  @Test
  void samplingEndsAndFreesItsMemoryAfterTheLastViewer() {
    assertThat(sampler.current()).isNull();
    assertThat(sampler.keepSampling(0)).isTrue();
    assertThat(sampler.keepSampling(SECOND)).isFalse();
    assertThat(sampler.rotate(ActivitySampler.IDLE_NANOS)).isTrue();
    assertThat(memory.usedBytes()).isEqualTo(ActivitySampler.MAX_BYTES);

    assertThat(sampler.rotate(ActivitySampler.IDLE_NANOS + SECOND)).isFalse();
    assertThat(sampler.current()).isNull();
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void reportCoversTwoIntervalsAndResetsNothing() {
    sampler.keepSampling(0);
    read("forgotten");
    sampler.rotate(5 * SECOND);
    read("key");
    sampler.rotate(10 * SECOND);
    read("key");

    for (int viewer = 0; viewer < 2; viewer++) {
      ActivityReport report = sampler.report(ADMIN, 13 * SECOND);
      assertThat(report.isEstimated()).isFalse();
      assertThat(report.reads().busiestSubjects(10))
          .containsExactly(new TrafficRates.Rate<>(new Subject(Key.of("key"), false), 0.25));
    }
  }

  /** The bounds are more than eight standard deviations of the sample away. */
  @Test
  void keyThatBecomesBusyLateIsFoundAmongManyOthers() {
    sampler.keepSampling(0);
    for (int i = 0; i < 100_000; i++) {
      read(i >= 50_000 && i % 5 == 0 ? "hot" : "cold/" + i);
    }

    ActivityReport report = sampler.report(ADMIN, SECOND);
    var keys = report.reads().busiestSubjects(1_000);
    assertThat(report.isEstimated()).isTrue();
    assertThat(report.reads().total()).isBetween(85_000.0, 115_000.0);
    assertThat(keys).hasSizeLessThanOrEqualTo(interval().capacity);
    assertThat(keys.get(0).of().key()).hasToString("hot");
    assertThat(keys.get(0).perSecond()).isBetween(5_000.0, 15_000.0);
  }

  @Test
  void nodeThatIsShortOfMemoryGetsSmallerTables() {
    sampler = new ActivitySampler(MemoryAccount.withLimit(Interval.heapBytes(20)));
    sampler.keepSampling(0);

    assertThat(interval().capacity).isEqualTo(16);
  }

  @Test
  void slowestRequestsAreKept() {
    sampler.keepSampling(0);
    for (long i = 0; i < 1_000; i++) {
      interval().addSlow(new RequestSummary("get", null, CLIENT, 200, "ok", i * 7 % 1_000, 0, ""));
    }

    assertThat(interval().isSlow(500)).isFalse();
    assertThat(sampler.report(ADMIN, SECOND).slowest(1_000))
        .extracting(RequestSummary::durationNanos)
        .hasSize(ActivityReport.MAX_ROWS)
        .startsWith(999L, 998L);
  }
}
