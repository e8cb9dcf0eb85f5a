package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.bytes;
import static io.quorate.replication.ThreeNodes.holds;
import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.Node;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.StateHead;
import io.quorate.replication.api.SnapshotStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A follower's snapshot contains exactly one version, whatever is still on its way to the follower.
 */
final class OneVersionExportTest {

  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int WRITES = 300;

  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(2, 0, LAG_NANOS, TIMEOUT_NANOS));

  private record Export(SnapshotStream stream, CompletableFuture<Boolean> begun) {}

  /** Requests the second node's snapshot. */
  private Export requestExport(long timeoutNanos) {
    SnapshotStream stream = nodes.second.published().node().snapshot();
    Export export = new Export(stream, stream.begin(timeoutNanos).toCompletableFuture());
    // Once this has run, the follower has checked its state once.
    onFollower((core, process) -> {});
    return export;
  }

  private void onFollower(BiConsumer<Node, ProcessIdentity> action) {
    NodeDriver driver = nodes.second.driver();
    join(
        driver.onLoop(
            () -> {
              action.accept(driver.core(), driver.core().process());
              return true;
            }));
  }

  /** Lets a write arrive to which the leader assigns its version later, or never. */
  private void receiveAppend(long version) {
    onFollower(
        (core, process) -> {
          Mutation mutation = new Mutation(Key.of("k" + version), bytes("v"), 1, version);
          Append append =
              new Append(core.state().epochState().leadership(), process, 0, 0, List.of(mutation));
          core.peers().onAppend(append, OneVersionExportTest::accepted, System.nanoTime());
        });
  }

  private static void accepted(Reply reply) {
    assertThat(reply.verdict()).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  /**
   * Sends a part of a snapshot through version 2: of all that is newer than {@code since}, or of
   * everything.
   */
  private void receiveSnapshotPart(long since, int number, boolean last, Mutation... mutations) {
    onFollower(
        (core, process) -> {
          EpochState epochState = core.state().epochState();
          SnapshotHead head =
              new SnapshotHead(epochState.leadership(), 1_000, 2, since, 0, epochState);
          SnapshotChunk chunk = new SnapshotChunk(head, process, number, last, List.of(mutations));
          core.peers().onSnapshot(chunk, OneVersionExportTest::accepted, System.nanoTime());
        });
  }

  @Test
  void followerWithAGapExportsOnceTheGapIsClosed() throws Exception {
    receiveAppend(2);
    Export export = requestExport(TIMEOUT_NANOS);
    assertThat(export.begun()).isNotDone();
    put(nodes.first, "k1", "v");
    assertThat(join(export.begun())).isTrue();
    expectAllThrough(SnapshotBytes.rest(export.stream()).read(), 2);
  }

  @Test
  void followerWithALastingGapExportsNothingButItsLeaderDoes() throws Exception {
    put(nodes.first, "k1", "v");
    await().until(() -> holds(nodes.second, "k1", "v"));
    receiveAppend(3);
    Export export = requestExport(SHORT_NANOS);
    assertThat(join(export.begun())).isFalse();
    export.stream().close();
    expectAllThrough(SnapshotBytes.of(nodes.first.published().node().snapshot()).read(), 1);
  }

  @Test
  void followerReceivingADifferenceExportsItsPreviousState() throws Exception {
    put(nodes.first, "k1", "v");
    await().until(() -> holds(nodes.second, "k1", "v"));
    receiveSnapshotPart(1, 0, false, new Mutation(Key.of("k2"), bytes("v"), 1, 2));
    assertThat(nodes.second.isCaughtUp()).isTrue();
    expectAllThrough(SnapshotBytes.of(nodes.second.published().node().snapshot()).read(), 1);
    receiveSnapshotPart(1, 1, true);
    expectAllThrough(SnapshotBytes.of(nodes.second.published().node().snapshot()).read(), 2);
  }

  @Test
  void followerReceivingAFullSnapshotExportsOnceItIsComplete() throws Exception {
    receiveSnapshotPart(0, 0, false, new Mutation(Key.of("k1"), bytes("v"), 1, 1));
    Export export = requestExport(TIMEOUT_NANOS);
    assertThat(nodes.second.isCaughtUp()).isFalse();
    assertThat(export.begun()).isNotDone();
    receiveSnapshotPart(0, 1, true, new Mutation(Key.of("k2"), bytes("v"), 1, 2));
    assertThat(join(export.begun())).isTrue();
    expectAllThrough(SnapshotBytes.rest(export.stream()).read(), 2);
  }

  /** Each write has its own key, so a complete state has as many keys as versions. */
  @Test
  void exportsAreCompleteWhileWritesOvertakeEachOther() throws Exception {
    List<ThreeNodes.RecordingWaiter> outcomes = new ArrayList<>();
    for (int write = 0; write < WRITES; write++) {
      ThreeNodes.RecordingWaiter one = new ThreeNodes.RecordingWaiter();
      nodes.first.leader().write(ThreeNodes.request("k" + write, "v", 1, one));
      outcomes.add(one);
    }
    long last = 0;
    while (last < WRITES) {
      last =
          expectAllThrough(
              SnapshotBytes.of(nodes.second.published().node().snapshot()).read(), last);
    }
    outcomes.forEach(one -> assertThat(join(one.result)).isEqualTo("CONFIRMED"));
  }

  /** Checks that the snapshot is complete, and returns its last version. */
  private static long expectAllThrough(SnapshotBytes.Read read, long minVersion) {
    StateHead head = read.summary().head().state();
    assertThat(head.appliedVersion())
        .isEqualTo(head.lastVersion())
        .isGreaterThanOrEqualTo(minVersion);
    assertThat(head.appliedAbove().size()).isZero();
    assertThat(read.entries())
        .extracting(Mutation::version)
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(1, head.lastVersion()).boxed().toList());
    return head.lastVersion();
  }
}
