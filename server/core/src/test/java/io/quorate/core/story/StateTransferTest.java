package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.FeedBatch;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.Entry;
import io.quorate.core.view.FollowerView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new leader keeps of the partial knowledge of its voters. */
final class StateTransferTest {

  private static final long MILLI = 1_000_000;

  private final Story story =
      new Story(
          new TestLimits()
              .heartbeatNanos(100 * MILLI, 100 * MILLI)
              .linkTimeoutNanos(1_000 * MILLI)
              .backlogBytes(2_000)
              .chunkBytes(100)
              .tombstones(0)
              .make());

  private void execute(String... commands) throws ReflectiveOperationException {
    for (String command : commands) {
      story.execute(command);
    }
  }

  private Node node(String name) {
    return story.node(name).node();
  }

  private boolean holds(String name, String key) {
    Entry entry = node(name).store().newest(Key.of(key));
    return entry != null && !entry.isTombstone();
  }

  private List<Revision> watch(String name, Revision after) {
    FeedBatch batch = node(name).feed().next(after, WatchedKeys.withPrefix(Key.of("")), 1 << 20);
    assertThat(batch.kind()).as("the watch at %s", name).isEqualTo(FeedBatch.Kind.MORE);
    return batch.events();
  }

  /** Only n2 gets versions 3 and 4, which overwrite one key. No follower gets version 2. */
  private void loseLeaderWithAGap() throws ReflectiveOperationException {
    execute("put seen=1 w=1 at n0", "deliver", "put lost=1 w=1 at n0", "delay n0 to n1 n2");
    execute("put k=1 w=1 at n0", "put k=2 w=1 at n0", "deliver n0 to n2", "crash n0");
    execute("delay n0 to n1");
  }

  @Test
  void watchResumesOnEveryNodeWithTheWritesBeyondAGap() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    loseLeaderWithAGap();

    execute("promote n1", "run 3000 ms");

    for (String name : List.of("n1", "n2")) {
      assertThat(watch(name, new Revision(1, 1)))
          .containsExactly(new Revision(1, 3), new Revision(1, 4));
    }
  }

  @Test
  void watchResumesIfTheCandidateIsBehindByMoreThanTheHistory()
      throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put first=1 w=2 at n0", "deliver", "crash n1");
    exceedHistory();
    long first = node("n0").state().lastVersion() + 1;
    loseLeaderWithAGap();

    execute("restart n1", "promote n1", "run 3000 ms");

    for (String name : List.of("n1", "n2")) {
      assertThat(watch(name, new Revision(1, first)))
          .containsExactly(new Revision(1, first + 2), new Revision(1, first + 3));
    }
  }

  @Test
  void watchResumesIfTheClustersFirstWriteIsLost() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put lost=1 w=1 at n0", "delay n0 to n1 n2");
    execute("put k=1 w=1 at n0", "deliver n0 to n2", "crash n0", "delay n0 to n1");

    execute("promote n1", "run 3000 ms");

    assertThat(watch("n1", Revision.NONE)).containsExactly(new Revision(1, 2));
  }

  private void exceedHistory() throws ReflectiveOperationException {
    for (int i = 0; i < 100; i++) {
      execute("put bulk" + i + "=" + "x".repeat(50) + " w=1 at n0", "deliver");
    }
  }

  @Test
  void wipedNodeGetsItsDataDuringTheWaitButEntersOnlyAfterIt() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    exceedHistory();

    execute("wipe n2", "restart n2", "run 300 ms");
    assertThat(node("n2").state().store().keys()).isGreaterThan(90);
    assertThat(node("n2").state().isUninitialised()).isTrue();

    execute("put late=1 w=1 at n0", "run 2000 ms");
    assertThat(node("n2").state().isUninitialised()).isFalse();
    assertThat(holds("n2", "late")).isTrue();
  }

  @Test
  void wipedNodeIsNotConnectedUntilItIsAdmitted() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    exceedHistory();

    execute("wipe n2", "restart n2", "run 300 ms");
    assertThat(isConnected(1)).isFalse();

    execute("run 2000 ms");
    assertThat(isConnected(1)).isTrue();
  }

  @Test
  void noWriteWaitsForAWipedNodeThatCannotBeAdmitted() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    exceedHistory();

    execute("wipe n2", "restart n2", "run 300 ms", "crash n1", "run 1500 ms");

    var followers = Cores.leaderOf(node("n0")).followers();
    assertThat(node("n2").state().store().keys()).isPositive();
    assertThat(followers.isQuorumInDoubt(1, story.nowNanos())).isFalse();
    assertThat(followers.views(story.nowNanos())).noneMatch(FollowerView::progressing);
  }

  private boolean isConnected(int follower) {
    return Cores.leaderOf(node("n0")).followers().isConnected(follower, story.nowNanos());
  }

  @Test
  void wipedNodesGetNoDataFromALeaderThatNobodyElseFollows() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    exceedHistory();

    execute("crash n1", "run 3000 ms", "wipe n2", "restart n2", "run 3000 ms");

    assertThat(node("n2").state().store().keys()).isZero();
  }

  @Test
  void watchResumesIfTheCandidateHasMissedAnEpoch() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "crash n1", "transfer leadership from n0 to n2", "run 500 ms");
    execute("transfer leadership from n2 to n0", "run 500 ms");
    long first = node("n0").state().lastVersion() + 1;
    loseLeaderWithAGap();

    execute("restart n1", "promote n1", "run 3000 ms");

    assertThat(watch("n1", new Revision(3, first)))
        .containsExactly(new Revision(3, first + 2), new Revision(3, first + 3));
  }

  /**
   * Node n3 is down while n2 acknowledges a put and a delete. Then n2 falls behind, and n0 and n1
   * are lost while it installs a snapshot in place.
   */
  private void loseTwoNodesDuringAnInstall() throws ReflectiveOperationException {
    execute("start n0 n1 n2 n3", "put deleted=1 w=3 at n0", "deliver", "crash n3");
    execute("put precious=1 w=2 at n0", "delete deleted w=2 at n0", "run 2000 ms");
    execute("cut n0 from n2", "run 2000 ms");
    exceedHistory();
    execute("heal");
    while (node("n2").state().isIntact()) {
      execute("tick 20 ms", "deliver n0", "deliver n1", "deliver n2");
    }
    execute("crash n0", "crash n1", "delay n0", "restart n3");
  }

  @ParameterizedTest
  @CsvSource({"n2,false", "n2,true", "n3,false", "n3,true"})
  void forcedPromotionKeepsWhatAnInterruptedInstallHolds(String candidate, boolean secondAttempt)
      throws ReflectiveOperationException {
    loseTwoNodesDuringAnInstall();
    if (secondAttempt) {
      execute("promote n3 by force", "run 1500 ms", "crash n3", "restart n3");
      assertThat(node("n2").state().epochState().isAbandoned()).isTrue();
      execute("begin a snapshot at n2", "finish the snapshot at n2", "crash n2", "restart n2");
    }

    execute("promote " + candidate + " by force", "run 5000 ms");

    assertThat(node(candidate).role().isServing()).isTrue();
    for (String name : List.of("n2", "n3")) {
      execute("crash " + name, "restart " + name);
      assertThat(holds(name, "precious")).as("the put at %s", name).isTrue();
      assertThat(holds(name, "deleted")).as("the deleted key at %s", name).isFalse();
    }
  }

  @Test
  void forcedPromotionPullsFromAVoterThatIsNotIntact() throws ReflectiveOperationException {
    forcedPromotionKeepsWhatAnInterruptedInstallHolds("n3", false);
  }
}
