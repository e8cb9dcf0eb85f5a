package io.quorate.core.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Cores;
import io.quorate.core.role.ClusterChangeSlot.Kind;
import io.quorate.core.role.RoleState.FollowerRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;

final class RoleStateTest {

  @Test
  void leaderCanOnlyBecomeAFollower() {
    var leader = new LeaderRole(Cores.singleNodeLeader(new TestLimits().make()), 0);
    assertThat(leader.mayBecome(new FollowerRole())).isTrue();
    assertThat(leader.mayBecome(leader)).isFalse();
    assertThat(new FollowerRole().mayBecome(new FollowerRole())).isFalse();
  }

  @Test
  void switchoverAndMembershipChangeExcludeEachOther() {
    ClusterChangeSlot slot = new ClusterChangeSlot();
    slot.occupy(Kind.SWITCHOVER);
    assertThat(slot.rejection()).contains("switchover");
    assertThatThrownBy(() -> slot.occupy(Kind.MEMBERSHIP_CHANGE))
        .isInstanceOf(IllegalStateException.class);
    slot.release(Kind.SWITCHOVER);
    assertThat(slot.rejection()).isNull();
  }
}
