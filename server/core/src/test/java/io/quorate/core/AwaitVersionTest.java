package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.message.Append;
import io.quorate.core.view.VersionWaitOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Readers that wait for a version at a follower, including one that stops. */
final class AwaitVersionTest {

  private static final Leadership FIRST = new Leadership(1, 11);
  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);

  private final Node node = Cores.follower(PROCESS);
  private final List<VersionWaitOutcome> results = new ArrayList<>();

  @BeforeEach
  void follow() {
    Cores.send(node, Cores.heartbeat(FIRST, PROCESS), 0);
  }

  private void append(long version) {
    Mutation mutation = new Mutation(Key.of("k"), new byte[1], 1, version);
    Cores.send(node, new Append(FIRST, PROCESS, 0, 0, List.of(mutation)), 0);
  }

  private Runnable await(long version, long deadlineNanos) {
    return node.clients().awaitVersion(new Revision(1, version), deadlineNanos, 0, results::add, 0);
  }

  @Test
  void waiterIsCalledOnceAllVersionsUpToItsOwnAreApplied() {
    await(2, 10);
    append(2);
    assertThat(results).as("1 is not applied").isEmpty();
    append(1);
    assertThat(results).containsExactly(VersionWaitOutcome.REACHED);
  }

  @Test
  void availableVersionIsReportedAtOnceEvenWhenManyWait() {
    append(1);
    await(9, 10);
    await(9, 10);
    assertThat(results).as("one may wait").containsExactly(VersionWaitOutcome.TOO_MANY_WAITERS);
    await(1, 10);
    assertThat(results).last().isEqualTo(VersionWaitOutcome.REACHED);
  }

  @Test
  void waiterTimesOutAtItsDeadline() {
    await(9, 10);
    node.tick(9);
    assertThat(results).isEmpty();
    node.tick(10);
    assertThat(results).containsExactly(VersionWaitOutcome.TIMED_OUT);
  }

  @Test
  void stoppedNodeReleasesCurrentAndLaterWaiters() {
    await(9, 10);
    node.stop();
    await(9, 10);
    assertThat(results).containsExactly(VersionWaitOutcome.TIMED_OUT, VersionWaitOutcome.TIMED_OUT);
  }

  @Test
  void cancelledWaiterFreesItsSlot() {
    await(9, 10).run();
    await(1, 10);
    append(1);
    assertThat(results).containsExactly(VersionWaitOutcome.REACHED);
  }

  @Test
  void waiterLearnsThatARestoreHasLostItsVersion() {
    await(9, 10);
    var backup = new ClusterIdentity.Backup(FIRST.id(), new Revision(1, 0));
    node.state().clusterIdentity().set(ClusterIdentity.restoredFrom(backup).proposedIn(800, 1));
    Cores.send(node, Cores.heartbeat(new Leadership(800, 12), PROCESS), 0);
    assertThat(results).containsExactly(VersionWaitOutcome.LOST);
  }
}
