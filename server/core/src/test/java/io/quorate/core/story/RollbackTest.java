package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.data.Key;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.RollbackGuard;
import io.quorate.core.view.Regression;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that have to drop confirmed writes, and followers that have lost acknowledged ones. */
final class RollbackTest extends StoryFixture {
  private final Set<String> saved = new TreeSet<>();
  private Fit archiveState = Fit.FITS;

  @BeforeEach
  void start() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put a=1 b=1 kept=1 w=2 at n0", "run 200 ms");
    List.of("n0", "n1", "n2").forEach(this::attachArchive);
  }

  private void attachArchive(String name) {
    RollbackGuard guard = node(name).state().rollbackGuard();
    guard.attach(
        guard.committed(),
        rollback -> {
          rollback.writesIn(node(name).store()).forEach(write -> saved.add(name + ": " + write));
          return archiveState;
        });
  }

  private StoryDisk copyDisk(String name) {
    StoryDisk disk = story.node(name).disk;
    return disk.copy(disk.incarnation);
  }

  private void restartOn(String name, StoryDisk disk) throws ReflectiveOperationException {
    execute("crash " + name);
    story.node(name).disk = disk;
    execute("restart " + name);
  }

  private long versionOfA(String name) {
    return node(name).store().newestVersion(Key.of("a"));
  }

  /** Leaves n1 cut off, with the only copy of two confirmed writes. */
  private void electWithARevertedDisk() throws ReflectiveOperationException {
    StoryDisk earlier = copyDisk("n0");
    execute("crash n2", "put a=2 at n0", "delete b at n0", "run 200 ms", "cut n1");
    restartOn("n0", earlier);
    execute("restart n2", "run 4000 ms");
    assertThat(node("n0").role().isServing()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"BUSY", "FULL"})
  void followerKeepsConfirmedWritesUntilTheyAreSaved(Fit meanwhile)
      throws ReflectiveOperationException {
    electWithARevertedDisk();
    archiveState = meanwhile;
    execute("heal", "run 5000 ms");
    assertThat(saved).containsExactly("n1: delete b @1.5", "n1: put a @1.4");
    assertThat(versionOfA("n1")).isEqualTo(4);

    archiveState = Fit.FITS;
    execute("run 2000 ms");
    assertThat(versionOfA("n1")).isOne();
    assertThat(node("n1").isCaughtUp()).isTrue();
  }

  @Test
  void candidateSavesConfirmedWritesBeforeItPullsAnotherState()
      throws ReflectiveOperationException {
    electWithARevertedDisk();
    execute("crash n0", "heal", "run 1500 ms", "promote n1", "run 3000 ms");
    assertThat(node("n1").role().isServing()).isTrue();
    assertThat(saved).containsExactly("n1: delete b @1.5", "n1: put a @1.4");
  }

  @Test
  void lossIsNoticedSeveralEpochsLater() throws ReflectiveOperationException {
    electWithARevertedDisk();
    execute(
        "put c=1 d=1 e=1 at n0", "run 200 ms", "promote n2", "run 3000 ms", "heal", "run 2000 ms");
    assertThat(saved).containsExactly("n1: delete b @1.5", "n1: put a @1.4");
  }

  @Test
  void nodeSavesWhatAForcedPromotionHasLostEvenWithoutACommitPoint()
      throws ReflectiveOperationException {
    execute("cut n2", "put a=2 at n0", "deliver", "crash n0", "crash n1", "heal");
    execute("promote n2 by force", "run 3000 ms", "restart n1");
    attachArchive("n1");
    execute("run 2000 ms");
    assertThat(saved).containsExactly("n1: put a @1.4");

    saved.clear();
    execute("restart n0", "run 3000 ms", "cut n2", "put c=1 w=0 at n2", "run 1500 ms");
    execute("promote n1", "run 3000 ms", "heal", "run 3000 ms");
    assertThat(node("n2").store().newest(Key.of("c"))).isNull();
    assertThat(saved).as("after an ordinary failover of the unclean cluster").isEmpty();
  }

  @Test
  void secondForcedPromotionIsNoticedToo() throws ReflectiveOperationException {
    execute("cut n2", "promote n2 by force", "run 3000 ms", "heal", "run 3000 ms");
    assertThat(node("n1").state().epochState().unclean()).isTrue();
    execute("cut n0", "put a=2 at n2", "deliver", "crash n2", "crash n1", "heal");
    execute("promote n0 by force", "run 3000 ms", "restart n1");
    attachArchive("n1");
    execute("run 2000 ms");
    assertThat(saved).singleElement().asString().startsWith("n1: put a");
  }

  @Test
  void failoverDropsAWriteWithoutQuorumSilentlyThoughAFollowerHasSeenItConfirmed()
      throws ReflectiveOperationException {
    execute("crash n2", "stall the disk of n0", "put a=2 w=0 at n0", "run 300 ms");
    assertThat(node("n1").view().confirmedVersion()).isEqualTo(4);
    execute("cut n1");
    restartOn("n0", copyDisk("n0"));
    execute("restart n2", "run 4000 ms", "heal", "run 2000 ms");
    assertThat(versionOfA("n1")).isOne();
    assertThat(saved).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leaderNoticesAndRefillsARevertedFollower(boolean sameProcess)
      throws ReflectiveOperationException {
    StoryDisk earlier = copyDisk("n1");
    execute("put a=2 w=2 at n0", "run 200 ms");
    if (sameProcess) {
      story.node("n1").revertTo(earlier);
    } else {
      restartOn("n1", earlier);
    }
    execute("crash n2", "restart n2", "run 1000 ms");

    Followers followers = Cores.leaderOf(node("n0")).followers();
    assertThat(followers.regression(0)).isEqualTo(new Regression(1, 4, 3));
    assertThat(followers.regression(1)).isNull();
    assertThat(versionOfA("n1")).isEqualTo(4);
  }
}
