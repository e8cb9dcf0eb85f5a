package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.holds;
import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Key;
import io.quorate.core.state.ServingState;
import io.quorate.peer.convergence.ComparisonFormat;
import io.quorate.peer.convergence.Convergence;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What running nodes do about a replica that differs. */
final class DivergenceTest {

  private static final String KEY = "two\nlines";
  private static final String DIFFERS = " differs from the majority in 1 key: \"two%0Alines\"";

  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(2, 0, 0, TIMEOUT_NANOS));

  private final LoopbackNode first = nodes.first;
  private final LoopbackNode second = nodes.second;
  private final LoopbackNode third = nodes.third;

  @BeforeEach
  void write() {
    put(first, KEY, "1000");
  }

  @Test
  void followerIsNeitherReadyNorATargetUntilItIsRepaired() {
    alter(second, NodeServices.Alteration.BYTE);
    assertThat(compare().converged()).isFalse();

    assertThat(problemsOf(first)).containsExactly("second" + DIFFERS);
    assertThat(second.published().notReadyReason().orElseThrow()).contains("second" + DIFFERS);
    assertThat(holds(second, KEY, "0000")).isTrue();
    assertThat(first.status().health().lastAgreementMillis()).isNull();
    assertThat(join(first.leader().switchOver("second", TIMEOUT_NANOS)))
        .isInstanceOfSatisfying(
            ClusterChangeResult.Refused.class,
            refused -> assertThat(refused.reason()).contains("differs"));
    assertThat(join(second.published().node().promote(false, TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Refused.class);

    put(first, KEY, "1000");
    assertThat(compare().converged()).isTrue();
    assertThat(problemsOf(second)).isEmpty();
    assertThat(second.status().health().lastAgreementMillis()).isNotNull();
    await().until(() -> problemsOf(first).isEmpty());
  }

  @Test
  void leaderFindsItsOwnCorruptionInTheBackgroundAndHandsOver() {
    alter(first, NodeServices.Alteration.BYTE);
    first.driver().loop().execute(() -> first.driver().compareEvery(Duration.ofMillis(1)));

    await().until(() -> second.serves() || third.serves());
    LoopbackNode successor = second.serves() ? second : third;
    assertThat(holds(successor, KEY, "1000")).isTrue();
    assertThat(problemsOf(first)).containsExactly("first" + DIFFERS);
    await()
        .untilAsserted(
            () ->
                assertThat(problemsOf(successor))
                    .singleElement()
                    .asString()
                    .startsWith("first differs from the majority"));
  }

  @Test
  void leaderRefusesConfirmedReadsAsSoonAsItKnowsThatItDiffers() {
    second.ignore(ReplicationFormat.INVITE::equals);
    third.ignore(ReplicationFormat.INVITE::equals);
    alter(first, NodeServices.Alteration.BYTE);

    assertThat(compare().converged()).isFalse();

    assertThat(first.leader().confirmedReadState()).isEqualTo(ServingState.Basic.DIVERGED);
    assertThat(first.leader().servingState()).isEqualTo(ServingState.Basic.SERVING);
    assertThat(first.published().notReadyReason().orElseThrow()).contains("first" + DIFFERS);
  }

  @Test
  void electedNodeThatDiffersRefusesConfirmedReadsFromTheStart() {
    first.ignore(ReplicationFormat.INVITE::equals);
    third.ignore(ReplicationFormat.INVITE::equals);
    alter(second, NodeServices.Alteration.BYTE);
    assertThat(compare().converged()).isFalse();

    // The callback runs within the step in which the node begins to serve.
    CompletionStage<ServingState> atFirst =
        second
            .published()
            .node()
            .promote(true, TIMEOUT_NANOS)
            .thenApply(promoted -> second.leader().confirmedReadState());

    assertThat(join(atFirst)).isEqualTo(ServingState.Basic.DIVERGED);
  }

  @Test
  void threeDifferentCopiesAreOnlyReported() {
    alter(second, NodeServices.Alteration.BYTE);
    alter(third, NodeServices.Alteration.VERSION);
    assertThat(compare().converged()).isFalse();

    assertThat(problemsOf(first)).hasSize(2).allMatch(detail -> detail.contains("no majority"));
    for (LoopbackNode node : List.of(first, second, third)) {
      await().until(() -> node.published().notReadyReason().isEmpty());
    }
  }

  @Test
  @Tag("slow")
  void comparisonEndsAlthoughItsClientHasLeft() {
    alter(second, NodeServices.Alteration.BYTE);
    AtomicBoolean started = new AtomicBoolean();
    third.ignore(path -> path.equals(ComparisonFormat.RANGE) && !started.getAndSet(true));
    var response = first.leader().convergence(TIMEOUT_NANOS).toCompletableFuture();
    await().untilTrue(started);
    response.cancel(false);

    await().atMost(Duration.ofMinutes(1)).until(() -> !problemsOf(first).isEmpty());
  }

  @Test
  void followerThatIsBehindHasADigestButNoVerdict() {
    Convergence before = compare();
    third.ignore(Set.of(ReplicationFormat.APPEND, ReplicationFormat.SNAPSHOT)::contains);
    put(first, "later", "v", 1);

    var behind =
        new Convergence.FollowerDigest(
            "third", before.version(), before.keys(), before.digest(), null);
    await()
        .untilAsserted(
            () -> assertThat(join(first.leader().convergence(0)).followers()).contains(behind));
  }

  @Test
  void shortTimeoutDoesNotWaitUntilAFrozenFollowerIsDisconnected() {
    await().until(() -> Boolean.TRUE.equals(compare().converged()));
    third.cutOff();

    Convergence report = join(first.leader().convergence(0));

    assertThat(report.converged()).isNull();
    assertThat(report.reason()).contains("third is catching up, or responds too slowly");
  }

  private Convergence compare() {
    return join(first.leader().convergence(TIMEOUT_NANOS));
  }

  private static void alter(LoopbackNode node, NodeServices.Alteration alteration) {
    assertThat(join(node.published().node().alter(Key.of(KEY), alteration))).isTrue();
  }

  private static List<String> problemsOf(LoopbackNode node) {
    return node.status().health().problems().stream()
        .filter(problem -> problem.kind() == HealthProblem.Kind.REPLICA_DIFFERS)
        .map(HealthProblem::detail)
        .toList();
  }
}
