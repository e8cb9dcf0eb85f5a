package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.holds;
import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.store.Entry;
import io.quorate.peer.convergence.Convergence;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node's published role and responses at the moment when another node begins to lead. */
final class LeadershipChangeTest {

  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(2, 0, 0, TIMEOUT_NANOS));

  private final LoopbackNode first = nodes.first;
  private final LoopbackNode second = nodes.second;
  private final LoopbackNode third = nodes.third;

  @Test
  void promotedNodeServesByTheTimeItResponds() {
    boolean serves =
        join(
            second
                .published()
                .node()
                .promote(false, TIMEOUT_NANOS)
                .thenApply(done -> second.serves()));
    assertThat(serves).isTrue();
  }

  @Test
  void oldLeaderNamesTheNewOneByTheTimeItResponds() {
    Replica published =
        join(
            first
                .leader()
                .switchOver("second", TIMEOUT_NANOS)
                .thenApply(done -> first.published()));
    assertThat(published).isInstanceOf(FollowerReplica.class);
    await().until(second::serves);
    String named =
        join(
            second
                .leader()
                .switchOver("first", TIMEOUT_NANOS)
                .thenApply(
                    done -> ((FollowerReplica) second.published()).leaderUrl().orElse("nobody")));
    assertThat(named).isEqualTo(first.url());
  }

  @Test
  void formerLeaderIsNotReadyRightAfterSteppingDown() {
    transferLeadership(first, second);
    CompletableFuture<Optional<String>> notReady = new CompletableFuture<>();
    second.onPublished(
        role -> second.driver().loop().execute(() -> notReady.complete(role.notReadyReason())));

    join(second.leader().switchOver("first", TIMEOUT_NANOS));

    assertThat(join(notReady)).isPresent();
  }

  @Test
  @Tag("slow")
  void switchoverToAnUnreachableFollowerNamesItsProblem() {
    third.cutOff();
    await().until(() -> problemOf("third") != null);
    ClusterChangeResult refused = join(first.leader().switchOver(third.url(), SHORT_NANOS));
    assertThat(refused).isInstanceOf(ClusterChangeResult.Refused.class);
    assertThat(((ClusterChangeResult.Refused) refused).reason())
        .startsWith("third: ")
        .contains("it is not connected and is unreachable: ")
        .doesNotContain("\n");
  }

  @Test
  void switchoverToAnInvalidTargetNamesTheChoices() {
    for (String itself : List.of("first", first.url(), first.url() + "/")) {
      assertThat(unknown(itself)).startsWith("this node leads already; ");
    }
    for (String nobody : List.of("fourth", first.url() + "/first", "second,third", "Second")) {
      assertThat(unknown(nobody))
          .isEqualTo("no follower has this id or URL; choose second or third");
    }
    put(first, "k", "v");
  }

  /**
   * The store of a node that no longer leads returns nothing confirmed for a key that was taken
   * over from an earlier epoch, and the old value for one that the next leader writes. Here another
   * node confirms the old value, because a store continues to return what its own node confirmed.
   */
  @Test
  void endedLeadershipServesNoConfirmedReadOnAnotherThread() throws Exception {
    transferLeadership(first, second);
    put(second, "k", "old");
    transferLeadership(second, first);
    Reader reader = new Reader(first.leader());
    reader.start();
    await().until(() -> reader.served > 0);
    transferLeadership(first, second);
    put(second, "k", "new");
    reader.isOverwritten = true;
    reader.shouldStop = true;
    reader.join();
    assertThat(reader.wrong).isEmpty();
    assertThat(reader.leader.servingState().describe()).contains("this node no longer leads");
    assertThat(reader.leader.confirmedReadState().describe())
        .isEqualTo("this node no longer leads");
  }

  private static void transferLeadership(LoopbackNode from, LoopbackNode to) {
    assertThat(join(from.leader().switchOver(to.id(), TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Transferred.class);
    await().until(() -> to.serves() && to.leader().notReadyReason().isEmpty());
  }

  /** Reads repeatedly, as a client's request does on another loop. */
  private static final class Reader extends Thread {
    private final LeaderReplica leader;
    private final Set<String> wrong = ConcurrentHashMap.newKeySet();
    private volatile int served;

    /** Whether a newer value was confirmed elsewhere. */
    private volatile boolean isOverwritten;

    private volatile boolean shouldStop;

    Reader(LeaderReplica leader) {
      this.leader = leader;
    }

    @Override
    public void run() {
      boolean last;
      do {
        last = shouldStop;
        read();
      } while (!last);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    private void read() {
      boolean overwritten = isOverwritten;
      Entry entry = leader.store().confirmed(Key.of("k"));
      if (leader.confirmedReadState().isServing()) {
        served++;
        if (entry == null) {
          wrong.add("nothing");
        } else if (overwritten) {
          wrong.add("a value that was overwritten before: " + entry.revision());
        }
      }
    }
  }

  @Test
  void readsAreRefusedBeforeTheStoreDropsConfirmedValues() {
    transferLeadership(first, second);
    put(second, "k", "v");
    transferLeadership(second, first);
    LeaderReplica old = first.leader();
    CompletableFuture<Boolean> refusedInTime = new CompletableFuture<>();
    first.onPublished(
        next -> {
          Entry entry = old.store().confirmed(Key.of("k"));
          refusedInTime.complete(entry != null && !old.confirmedReadState().isServing());
        });
    transferLeadership(first, second);
    assertThat(join(refusedInTime)).isTrue();
    assertThat(old.store().confirmed(Key.of("k"))).isNull();
  }

  @Test
  void readsAreRefusedBeforeAVoteIsSent() {
    LeaderReplica old = first.leader();
    NodeDriver driver = first.driver();
    VoteRequest request = new VoteRequest(new Leadership(100, 7), Leadership.NONE, true, 1, 0, 0);
    CompletableFuture<Boolean> refusedInTime = new CompletableFuture<>();
    Consumer<Reply> onReply =
        reply ->
            refusedInTime.complete(
                reply.verdict() == Reply.Verdict.ACCEPTED && !old.confirmedReadState().isServing());
    join(
        driver.onLoop(
            () -> {
              assertThat(old.confirmedReadState().isServing()).isTrue();
              driver.core().peers().onVoteRequest(request, onReply, System.nanoTime());
              return true;
            }));
    assertThat(join(refusedInTime)).isTrue();
  }

  @Test
  void stoppedNodeServesNoConfirmedRead() {
    put(first, "k", "v");
    LeaderReplica stopped = first.leader();
    join(first.driver().stop());
    assertThat(stopped.confirmedReadState().describe()).isEqualTo("this node is stopping");
  }

  private String unknown(String to) {
    ClusterChangeResult refused = join(first.leader().switchOver(to, TIMEOUT_NANOS));
    assertThat(refused).isInstanceOf(ClusterChangeResult.UnknownTarget.class);
    return ((ClusterChangeResult.UnknownTarget) refused).reason();
  }

  @Test
  @Tag("slow")
  void switchoverDoesNotWaitForAWriteThatNeedsAFollowerThatIsCutOff() {
    third.cutOff();
    ThreeNodes.RecordingWaiter outcome = new ThreeNodes.RecordingWaiter();
    LeaderReplica leader = first.leader();
    leader.write(ThreeNodes.request("k", "v", 2, outcome));
    await().until(() -> holds(second, "k", "v"));
    assertThat(join(leader.switchOver("second", TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Transferred.class);
  }

  private @Nullable String problemOf(String follower) {
    return Objects.requireNonNull(first.status().followers()).stream()
        .filter(one -> one.id().equals(follower))
        .findFirst()
        .orElseThrow()
        .problem();
  }

  @Test
  void endedLeadershipDoesNotChangeSettings() {
    LeaderReplica old = first.leader();
    Settings before = old.settings();
    Settings slower = new Settings(1, 0, 1_000_000, TIMEOUT_NANOS);
    join(old.switchOver("second", TIMEOUT_NANOS));
    assertThat(join(old.change(before, slower, false, 0)))
        .isEqualTo(LeaderReplica.Change.NOT_LEADING);
    assertThat(old.settings()).isEqualTo(before);
    await().until(second::serves);
    Settings now = second.leader().settings();
    assertThat(join(second.leader().change(slower, now, false, 0)))
        .isEqualTo(LeaderReplica.Change.CONFLICT);
    assertThat(join(second.leader().change(now, slower, false, 0)))
        .isEqualTo(LeaderReplica.Change.APPLIED);
    assertThat(second.status().maxDelayNanos()).isEqualTo(1_000_000);
  }

  @Test
  void waitingConvergenceCheckEndsWhenAnotherNodeLeads() {
    third.cutOff();
    put(first, "k", "v", 1);
    CompletionStage<Convergence> pending = first.leader().convergence(TimeUnit.HOURS.toNanos(1));
    assertThat(join(second.published().node().promote(false, TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Promoted.class);
    Convergence found = join(pending);
    assertThat(found.converged()).isNull();
    assertThat(found.reason()).isEqualTo("the leadership of epoch 1 has ended");
  }

  @Test
  void convergenceCheckOfAnEndedLeadershipIsInconclusive() {
    LeaderReplica earlier = first.leader();
    assertThat(join(earlier.convergence(TIMEOUT_NANOS)).converged()).isTrue();
    join(earlier.switchOver("second", TIMEOUT_NANOS));
    await().until(second::serves);
    join(second.leader().switchOver("first", TIMEOUT_NANOS));
    await().until(first::serves);
    assertThat(join(earlier.convergence(TIMEOUT_NANOS)).converged()).isNull();
    Convergence later = join(first.leader().convergence(TIMEOUT_NANOS));
    assertThat(later.converged()).isTrue();
    assertThat(later.epoch()).isEqualTo(3);
  }
}
