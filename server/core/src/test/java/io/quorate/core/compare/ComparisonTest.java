package io.quorate.core.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Store;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Comparisons of three stores, with writes and faults at chosen moments. */
final class ComparisonTest implements Comparison.Port {

  private static final Leadership LEADERSHIP = new Leadership(1, 7);
  private static final int KEYS = 100;
  private static final int RANGE_BYTES = 1_000;
  private static final Key KEY = Key.of("k42");

  private final List<NodeState> nodes = List.of(entered(), entered(), entered());
  private final Queue<Consumer<Comparison>> steps = new ArrayDeque<>();
  private final List<Findings> results = new ArrayList<>();
  private final Set<Integer> unreachable = new HashSet<>();
  private final Set<Integer> distrusted = new HashSet<>();
  private final List<List<Standing>> earlyStandings = new ArrayList<>();
  private long voterMask = 0b11;
  private IntUnaryOperator processOf = node -> node;
  private Runnable betweenSteps = () -> {};

  @BeforeEach
  void fill() {
    for (int key = 0; key < KEYS; key++) {
      write("k" + key, new byte[1]);
    }
  }

  @ParameterizedTest
  @EnumSource
  void corruptionIsBlamedOnItsNodeWhileOtherKeysChange(Corruption corruption) {
    betweenSteps = () -> write("k41", version() % 3 == 0 ? null : new byte[1]);
    for (int node = 0; node < nodes.size(); node++) {
      Store store = nodes.get(node).store();
      Mutation original = Objects.requireNonNull(store.newest(KEY)).toMutation(KEY);
      corruption.applyTo(store, KEY);
      assertOnlyDiverged(node);
      store.put(original);
      assertThat(compare().allAgree()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void keyThatShouldBeGoneIsFound(int node) {
    Store store = nodes.get(node).store();
    Mutation original = Objects.requireNonNull(store.newest(KEY)).toMutation(KEY);
    write(KEY.toString(), null);
    store.put(original);
    assertOnlyDiverged(node);
  }

  @Test
  void leaderThatHasLostEverythingIsComparedInBoundedRanges() {
    nodes.get(0).store().clear();
    Findings findings = compare();
    assertThat(findings.nodes().get(0).unlikeMajority().count()).isEqualTo(KEYS);
    assertThat(findings.nodes().get(1).digest().keys()).isEqualTo(KEYS);
    assertThat(findings.differences()).hasSize(20);
  }

  @Test
  void differenceWithoutAMajorityChangesNoStanding() {
    unreachable.add(2);
    assertUndecided();
  }

  @Test
  void divergedNodeAndItsCopyDoNotOutvoteTheRightOne() {
    distrusted.add(0);
    Corruption.VALUE.applyTo(nodes.get(1).store(), KEY);
    assertUndecided();
  }

  @Test
  void differenceIsReportedBeforeTheEndAndClearsNobody() {
    Corruption.VALUE.applyTo(nodes.get(1).store(), KEY);
    assertOnlyDiverged(1);
    assertThat(earlyStandings)
        .containsExactly(List.of(Standing.UNCHANGED, Standing.DIVERGED, Standing.UNCHANGED));
  }

  @Test
  void learnerHasNoVote() {
    voterMask = 0b01;
    assertUndecided();
  }

  @Test
  void oneProcessUnderTwoNamesHasOneVote() {
    processOf = node -> 1;
    assertUndecided();
  }

  @Test
  void noNodeLeavesServiceIfMostHaveAWrongKey() {
    Corruption.VALUE.applyTo(nodes.get(1).store(), KEY);
    Corruption.VALUE.applyTo(nodes.get(2).store(), Key.of("k7"));
    Findings findings = compare();
    assertThat(findings.differences()).hasSize(2);
    assertThat(standings(findings)).containsOnly(Standing.CLEARED);
  }

  @Test
  void followerThatRestartsIsNotReportedAsEqual() {
    betweenSteps = () -> write("k0", new byte[1]);
    processOf = node -> node == 2 && version() > KEYS + 10 ? 3 : node;
    Findings findings = compare();
    assertThat(findings.allAgree()).isFalse();
    assertThat(findings.nodes().get(2).skipped()).isEqualTo("has restarted");
  }

  @Test
  void passEndsAlthoughKeysAreAddedAheadOfIt() {
    betweenSteps =
        () -> {
          assertThat(version()).isLessThan(50_000);
          for (int i = 0; i < 10; i++) {
            write("queue/" + (100_000 + version()), new byte[1]);
          }
        };
    assertThat(compare().allAgree()).isTrue();
  }

  @Test
  void snapshotThatBeginsAndEndsDuringAScanInvalidatesIt() {
    Range all = new Range(Range.START, Range.END, RANGE_BYTES, Range.ANY);
    FollowerScan scan = scan(1, new RangeRequest(LEADERSHIP, KEYS, all, List.of(0L)));
    assertThat(scan.isValid()).isTrue();
    nodes.get(1).store().setPartial(true);
    nodes.get(1).store().setPartial(false);
    assertThat(scan.isValid()).isFalse();
  }

  private void assertUndecided() {
    Corruption.VALUE.applyTo(nodes.get(0).store(), KEY);
    Findings findings = compare();
    assertThat(findings.differences()).extracting(Difference::key).containsExactly(KEY);
    assertThat(standings(findings)).containsOnly(Standing.UNCHANGED);
  }

  private void assertOnlyDiverged(int node) {
    Findings findings = compare();
    assertThat(findings.differences()).extracting(Difference::key).containsExactly(KEY);
    List<Standing> expected = new ArrayList<>(Collections.nCopies(nodes.size(), Standing.CLEARED));
    expected.set(node, Standing.DIVERGED);
    assertThat(standings(findings)).isEqualTo(expected);
  }

  private List<Standing> standings(Findings findings) {
    return IntStream.range(0, nodes.size()).mapToObj(findings::standingOf).toList();
  }

  private static NodeState entered() {
    NodeState state = new NodeState(1 << 20);
    state.enterEpoch(new EpochState(LEADERSHIP, 0, false, false, List.of()));
    return state;
  }

  private long version() {
    return nodes.get(0).lastVersion();
  }

  private void write(String key, byte @Nullable [] value) {
    Mutation mutation = new Mutation(Key.of(key), value, LEADERSHIP.epoch(), version() + 1);
    nodes.forEach(node -> node.apply(mutation));
  }

  private Findings compare() {
    Comparison comparison =
        new Comparison(nodes.get(0), 2, voterMask, version(), RANGE_BYTES, this);
    distrusted.forEach(comparison::distrust);
    comparison.start();
    while (!steps.isEmpty()) {
      betweenSteps.run();
      steps.remove().accept(comparison);
    }
    return results.remove(0);
  }

  private FollowerScan scan(int node, RangeRequest request) {
    return new FollowerScan(
        nodes.get(node), new ProcessIdentity(processOf.applyAsInt(node), 1), request);
  }

  @Override
  public void read(Range range) {
    steps.add(
        comparison -> comparison.onRead(range, RangeContents.read(nodes.get(0).store(), range)));
  }

  @Override
  public void request(int follower, RangeRequest request) {
    steps.add(
        comparison -> {
          if (unreachable.contains(follower + 1)) {
            comparison.skip(follower, "is unreachable");
            return;
          }
          RangeContents contents =
              RangeContents.read(nodes.get(follower + 1).store(), request.range());
          assertThat(contents.digest().keys()).isLessThan(20);
          comparison.onReply(follower, scan(follower + 1, request).reply(contents));
        });
  }

  @Override
  public void completed(Findings findings) {
    results.add(findings);
  }

  @Override
  public void foundDifference(Findings soFar) {
    earlyStandings.add(standings(soFar));
  }
}
