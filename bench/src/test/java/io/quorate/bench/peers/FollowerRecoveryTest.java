package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.peers.Follower.Contents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FollowerRecoveryTest {
  private static final Contents EMPTY = new Contents(0, Map.of());
  private static final Contents COMPLETE =
      new Contents(9, Map.of(LargeLoad.LAST_KEY, "x", "sampled", "new"));

  @TempDir private Path directory = Path.of("");

  private final TestBench bench = new TestBench(Path.of("unused"));
  private final FollowerRecovery recovery = new FollowerRecovery(bench.bench(), COMPLETE);
  private final List<String> events = new ArrayList<>();

  @BeforeEach
  void createData() throws IOException {
    Files.createFile(directory.resolve("log"));
  }

  @AfterEach
  void closeBench() {
    bench.close();
  }

  @Test
  void restartKeepsTheDataAndLastsUntilTheLastWriteIsServed() throws Exception {
    Contents lagging = new Contents(8, Map.of("sampled", "old"));

    assertThat(recovery.restart(new ScriptedFollower(null, lagging, COMPLETE))).isPositive();
    assertThat(events).containsExactly("kill", "start with [log]");
  }

  @Test
  void refillStartsWithAnEmptyDirectory() throws Exception {
    assertThat(recovery.refill(new ScriptedFollower(null, EMPTY, COMPLETE))).isPositive();
    assertThat(events).containsExactly("kill", "start with []");
  }

  @Test
  void keysThatArriveAfterTheLastWriteIsServedAreNoMeasurement() {
    Follower early = new ScriptedFollower(new Contents(8, COMPLETE.values()), COMPLETE);

    assertThatThrownBy(() -> recovery.refill(early))
        .hasMessage("the follower recovered 8 of 9 keys");
  }

  @Test
  void oldOrMissingValueIsNoMeasurement() {
    for (Map<String, String> values :
        List.of(
            Map.of(LargeLoad.LAST_KEY, "x", "sampled", "old"), Map.of(LargeLoad.LAST_KEY, "x"))) {
      Contents wrong = new Contents(9, values);

      assertThatThrownBy(() -> recovery.restart(new ScriptedFollower(wrong)))
          .hasMessage("the follower did not recover the last value of sampled");
    }
  }

  @Test
  void sampleIsReadAgainIfTheFollowerIsLoading() throws Exception {
    assertThat(recovery.restart(new ScriptedFollower(COMPLETE, null, COMPLETE))).isPositive();
  }

  @Test
  void followerThatExitsIsReportedWithoutWaiting() {
    assertThatThrownBy(() -> recovery.restart(new ScriptedFollower(EMPTY, null)))
        .hasMessage("the follower has exited");
  }

  /** Each read sees the next state, and the last one remains. A last state of null is an exit. */
  private final class ScriptedFollower implements Follower {
    private final List<@Nullable Contents> states;

    ScriptedFollower(@Nullable Contents... states) {
      this.states = new ArrayList<>(Arrays.asList(states));
    }

    @Override
    public String name() {
      return "the follower";
    }

    @Override
    public Path directory() {
      return directory;
    }

    @Override
    public void kill() {
      events.add("kill");
    }

    @Override
    public void start() {
      events.add("start with " + Arrays.toString(directory.toFile().list()));
    }

    @Override
    public @Nullable String exitMessage() {
      return states.size() == 1 && states.get(0) == null ? "the follower has exited" : null;
    }

    @Override
    public @Nullable Contents read(List<String> keys) {
      Contents state = states.size() == 1 ? states.get(0) : states.remove(0);
      if (state == null) {
        return null;
      }
      Map<String, String> values = new HashMap<>(state.values());
      values.keySet().retainAll(keys);
      return new Contents(state.keyCount(), values);
    }
  }
}
