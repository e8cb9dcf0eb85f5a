package io.quorate.core.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.ProcessIdentity;
import org.junit.jupiter.api.Test;

final class FollowerProgressTest {

  private final FollowerProgress follower = new FollowerProgress(0, "f0", 10);

  @Test
  void newProcessResetsProgressAndRetiresThePreviousOne() {
    ProcessIdentity first = new ProcessIdentity(1, 1);
    follower.switchProcess(first);
    follower.acknowledged.addThrough(20);
    follower.next = 25;
    assertThat(follower.inFlight()).isEqualTo(4);
    assertThat(follower.isRetired(first)).isFalse();

    ProcessIdentity second = new ProcessIdentity(1, 2);
    follower.switchProcess(second);
    assertThat(follower.isRetired(first)).isTrue();
    assertThat(follower.isRetired(second)).isFalse();
    assertThat(follower.acknowledged.through()).isZero();
    assertThat(follower.next).isOne();
    assertThat(follower.inFlight()).isZero();
  }

  @Test
  void onlyRecentlyLeftProcessesAreRemembered() {
    for (long boot = 0; boot <= 200; boot++) {
      follower.switchProcess(new ProcessIdentity(7, boot));
    }
    assertThat(follower.isRetired(new ProcessIdentity(7, 199))).isTrue();
    assertThat(follower.isRetired(new ProcessIdentity(7, 150))).isTrue();
    assertThat(follower.isRetired(new ProcessIdentity(7, 0))).isFalse();
  }

  @Test
  void inFlightCountIgnoresAcknowledgementsOfVersionsNotYetSent() {
    follower.switchProcess(new ProcessIdentity(1, 1));
    follower.acknowledged.add(8);
    follower.acknowledged.add(9);
    follower.next = 5;
    assertThat(follower.inFlight()).isEqualTo(4);
    follower.acknowledged.add(2);
    assertThat(follower.inFlight()).isEqualTo(3);
  }

  @Test
  void followerIsSilentOnlyAfterTheTimeout() {
    follower.heartbeats.recordContact(100);
    assertThat(follower.heartbeats.isSilent(140, 40)).isFalse();
    assertThat(follower.heartbeats.isSilent(141, 40)).isTrue();
  }
}
