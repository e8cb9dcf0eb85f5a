package io.quorate.loadgen.engine.sweep.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Mismatches;
import io.quorate.loadgen.engine.workload.KeyChooser;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MismatchCounterTest {
  private static final Map<String, String> LEADER = Map.of("key-0000", "a", "key-0001", "b");

  private record Node(String name, @Nullable Map<String, String> values)
      implements MismatchCounter.Replica {
    @Override
    public Optional<Map<String, String>> read(List<String> keys) {
      return Optional.ofNullable(values);
    }
  }

  @Test
  void missingAndOlderValuesCountUntilTheyAreReplicated() {
    Map<String, String> late = new HashMap<>(Map.of("key-0000", "older", "not ours", "c"));

    assertThat(
            count(
                () -> late.putAll(LEADER),
                new Node("leader", LEADER),
                new Node("late", late),
                new Node("down", null)))
        .containsExactly(
            new Mismatches(
                1,
                2,
                List.of(
                    new Mismatches.Follower("late", 2, 0),
                    new Mismatches.Follower("down", null, null))));
  }

  @Test
  void nothingIsCountedWithoutTheLeader() {
    assertThat(count(() -> {}, new Node("leader", null), new Node("follower", LEADER))).isEmpty();
  }

  private static List<Mismatches> count(Runnable settle, Node... nodes) {
    WriteLog log = new WriteLog(new Workload(1, KeyChooser.uniform(2), 8, 8, 2));
    log.begin();
    log.begin();
    MismatchCounter counter =
        new MismatchCounter(
            List.of(nodes), () -> log.usedKeys().stream().map(log.workload()::keyName).toList());
    counter.count(1, settle);
    return counter.mismatches();
  }
}
