package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistoryPlanTest {
  private static final List<Integer> QUORUMS = List.of(2, 3);

  private final TargetFile file;

  HistoryPlanTest(@TempDir Path directory) throws Exception {
    String text =
        """
        leader = http://localhost:1
        followers = 3
        delay = 0 ms
        write = PUT /{key} {value}
        read = GET /{key}
        quorum.command = restart {w}
        """
            + "follower.stop = stop\nfollower.start = start\n".repeat(3);
    file = new TargetFile(Files.writeString(directory.resolve("target"), text));
  }

  @Test
  void seedRepeatsThePlan() {
    assertThat(HistoryPlan.of(7, file, QUORUMS))
        .isEqualTo(HistoryPlan.of(7, file, QUORUMS))
        .isNotEqualTo(HistoryPlan.of(8, file, QUORUMS));
  }

  @Test
  void eachFollowerIsStoppedWithEachQuorum() {
    for (int quorum : QUORUMS) {
      assertThat(HistoryPlan.of(7, file, QUORUMS))
          .filteredOn(stop -> stop.quorums().contains(quorum))
          .map(HistoryPlan.Stop::commands)
          .containsExactlyInAnyOrder(0, 1, 2);
    }
  }

  @Test
  void anyFollowerCanGetTheLongStop() {
    assertThat(
            LongStream.range(0, 20)
                .mapToObj(seed -> HistoryPlan.of(seed, file, QUORUMS).get(0).commands()))
        .contains(0, 1, 2);
  }
}
