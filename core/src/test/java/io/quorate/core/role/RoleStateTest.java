package io.quorate.core.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Cores;
import io.quorate.core.role.RoleState.FollowerRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.role.TransitionSlot.Transition;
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
    TransitionSlot slot = new TransitionSlot();
    slot.occupy(Transition.SWITCHOVER);
    assertThat(slot.rejection()).contains("switchover");
    assertThatThrownBy(() -> slot.occupy(Transition.MEMBERSHIP_CHANGE))
        .isInstanceOf(IllegalStateException.class);
    slot.release(Transition.SWITCHOVER);
    assertThat(slot.rejection()).isNull();
  }
}
