package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which exceptions stop a node, and which do not. */
final class CoreFailureTest {

  @AutoClose private final TestLoops loops = new TestLoops(2);
  private final LoopbackNode leader = loops.node("one", 1);
  private final LoopbackNode follower = loops.node("two", 2);
  private final IllegalStateException planted = new IllegalStateException("planted");

  private final Waiter throwing =
      new Waiter() {
        @Override
        public void completed(WriteResult write, Outcome outcome) {
          throw planted;
        }

        @Override
        public void refused(Refusal refusal) {}
      };

  @BeforeEach
  void start() {
    leader.lead(List.of(follower.follow()), new Settings(1, 0, 0, TIMEOUT_NANOS));
    await().until(() -> leader.leader().notReadyReason().isEmpty() && follower.isCaughtUp());
  }

  /** The waiter is called by the write itself with w=0, and by the follower's reply with w=1. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void exceptionInAWriteOrAReplyStopsTheNode(int quorum) {
    leader.leader().write(ThreeNodes.request("k", "v", quorum, throwing));
    assertStopped(leader);
  }

  @Test
  void exceptionInATickStopsTheNode() {
    follower.cutOff();
    leader
        .leader()
        .write(
            TestRequests.write(Key.of("k"), null, Condition.NONE, 1, System.nanoTime(), throwing));
    assertStopped(leader);
  }

  @Test
  void exceptionInAPeerRequestStopsTheNode() {
    leader.onPublished(
        role -> {
          throw planted;
        });
    leader.leader().switchOver("two", TIMEOUT_NANOS);
    assertStopped(leader);
  }

  @Test
  void exceptionThatAFutureCatchesStopsTheNode() {
    NodeDriver driver = follower.driver();
    driver.onLoop(
        () ->
            driver
                .core()
                .clients()
                .awaitVersion(
                    Revision.NONE,
                    0,
                    0,
                    outcome -> {
                      throw planted;
                    },
                    0));
    assertStopped(follower);
  }

  private void assertStopped(LoopbackNode node) {
    assertThat(join(node.failure)).isSameAs(planted);
    assertThat(node.serves()).isFalse();
    assertThatThrownBy(() -> join(node.driver().stop())).hasRootCause(planted);
  }

  @Test
  void writeFromACallbackWaitsForTheEndOfTheStep() {
    var second = new ThreeNodes.RecordingWaiter();
    var first = new ThreeNodes.RecordingWaiter();
    CompletableFuture<Boolean> ranInside =
        first.result.thenApply(
            outcome -> {
              leader.leader().write(ThreeNodes.request("b", "v", 0, second));
              return second.result.isDone();
            });
    leader.leader().write(ThreeNodes.request("a", "v", 1, first));

    assertThat(join(ranInside)).isFalse();
    assertThat(join(second.result)).isEqualTo("CONFIRMED");
  }

  @Test
  void switchoverToAFollowerThatIsGoneIsRefused() {
    CompletableFuture<ClusterChangeOutcome> outcome = new CompletableFuture<>();
    NodeDriver driver = leader.driver();
    driver
        .loop()
        .execute(
            () -> driver.core().operator().switchOver(1, 0, outcome::complete, System.nanoTime()));

    assertThat(join(outcome).kind()).isEqualTo(ClusterChangeOutcome.Kind.REFUSED);
  }

  @Test
  void memberWithAMalformedUrlIsUnreachable() {
    LoopbackNode node =
        loops
            .node("three", 3)
            .leadThoseAt(List.of("http://no url"), new Settings(0, 0, 0, TIMEOUT_NANOS));
    NodeDriver driver = node.driver();

    await()
        .until(() -> join(driver.onLoop(() -> driver.links().current().get(0).failure() != null)));
    assertThat(node.failure).isNotDone();
  }
}
