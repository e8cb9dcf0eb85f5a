package io.quorate.log;

import static io.quorate.log.PreallocationPace.MIN_STEP_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PreallocationPaceTest {
  private static final long MIB = 1 << 20;
  private static final long MILLI = 1_000_000;

  private final PreallocationPace pace = new PreallocationPace(64 * MIB, 2 * MIB);

  @Test
  void underLoadZerosFollowTheRecordsEvenlyAndAreCompleteInTime() {
    long filled = 0;
    for (long used = 8 * MIB; used <= 56 * MIB; used += 8 * MIB) {
      long step = pace.stepBytes(pace.dueBytes(used, filled), 8 * MIB, 0);
      pace.onStep(-450 * MILLI, 0);
      assertThat(step).isEqualTo(9 * MIB);
      filled += step;
    }
    assertThat(pace.dueBytes(57 * MIB, 0)).isGreaterThan(64 * MIB);
  }

  @Test
  void allZerosAreDueOnceTheLargestAppendNoLongerFits() {
    for (long append = MIB; append <= 32 * MIB; append += MIB) {
      long due = new PreallocationPace(64 * MIB, append).dueBytes(64 * MIB - append, 0);

      assertThat(due).as("appends of %d bytes", append).isGreaterThanOrEqualTo(64 * MIB);
    }
  }

  @Test
  void zerosThatAreNotDueLeaveTheDiskMostOfItsTime() {
    assertThat(pace.stepBytes(0, 0, -20 * MILLI)).isEqualTo(MIN_STEP_BYTES);
    pace.onStep(-20 * MILLI, 0);

    assertThat(pace.stepBytes(0, 0, 30 * MILLI)).isZero();
    assertThat(pace.waitNanos(0, 30 * MILLI)).isEqualTo(50 * MILLI);
    assertThat(pace.stepBytes(0, 0, 80 * MILLI)).isEqualTo(MIN_STEP_BYTES);
  }

  @Test
  void zerosThatAreNotDueWaitUntilRecordsPause() {
    pace.onStep(-100 * MILLI, 0);

    assertThat(pace.stepBytes(0, 100, 500 * MILLI)).isZero();
    assertThat(pace.stepBytes(0, 100, 600 * MILLI)).isZero();
    assertThat(pace.waitNanos(0, 600 * MILLI)).isEqualTo(200 * MILLI);
    assertThat(pace.stepBytes(0, 0, 800 * MILLI)).isEqualTo(MIN_STEP_BYTES);
  }

  @Test
  void aStalledStepDoesNotHoldUpTheNextOneForLong() {
    pace.onStep(0, 30_000 * MILLI);

    assertThat(pace.waitNanos(0, 30_000 * MILLI)).isEqualTo(200 * MILLI);
  }

  @Test
  void arrearsAreMadeUpInSmallStepsWithoutPauses() {
    pace.onStep(0, 50 * MILLI);

    assertThat(pace.stepBytes(40 * MIB, 100, 50 * MILLI)).isEqualTo(MIN_STEP_BYTES);
  }
}
