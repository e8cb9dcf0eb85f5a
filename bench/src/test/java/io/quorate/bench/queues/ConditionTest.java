package io.quorate.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConditionTest {
  private static final double DISK_FSYNC_MILLIS = 1;

  @ParameterizedTest
  @CsvSource({
    "NEAR, DEFAULT, 1",
    "DISTANT, DEFAULT, 201",
    "DISTANT, ZERO, 0",
    "NARROW, DEFAULT, 101",
    "NARROW, ALL, 101",
    "NARROW, ZERO, 0",
    "ONE_NARROW, DEFAULT, 1",
    "ONE_NARROW, MAJORITY, 1",
    "ONE_NARROW, ALL, 101",
    "SLOW_FSYNC, ALL, 101",
    "SLOW_FSYNC, ZERO, 0"
  })
  void writeOf100KilobytesWaitsOnlyForWhatItsQuorumNeeds(
      Condition condition, WriteQuorum quorum, double millis) {
    assertThat(condition.earliestMillis(Call.bulk(quorum), DISK_FSYNC_MILLIS)).isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource({"NEAR, 2", "DISTANT, 202", "NARROW, 2002", "ONE_NARROW, 2", "SLOW_FSYNC, 202"})
  void burstTakesOneRoundTripItsTransferAndTwoFsyncs(Condition condition, double millis) {
    assertThat(condition.earliestMillis(Call.BURST, DISK_FSYNC_MILLIS)).isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource({"DEFAULT, 1, 2", "MAJORITY, 2, 3", "ALL, 2, 4", "ZERO, 0, 0"})
  void quorumsAreThoseOfTheManual(WriteQuorum quorum, int ofTwoFollowers, int ofFourFollowers) {
    assertThat(quorum.required(2)).isEqualTo(ofTwoFollowers);
    assertThat(quorum.required(4)).isEqualTo(ofFourFollowers);
  }
}
