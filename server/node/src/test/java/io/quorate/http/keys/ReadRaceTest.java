package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.ServingState;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads during which the core's loop changes the node's state. */
final class ReadRaceTest {
  @ParameterizedTest
  @CsvSource({"GET,/v1/kv/k", "GET,/v1/kv", "DELETE,/v1/kv?prefix=k"})
  void leaderThatBeginsToServeDuringAReadReportsNoInheritedKeyAbsent(String method, String target) {
    TestLeader leader = new TestLeader(1);
    leader.store().put(new Mutation(Key.of("k"), new byte[1], 0, 1));
    leader.store().setLeaderEpoch(0);
    leader.earlierStates.add(ServingState.Basic.STARTING);
    leader.beforeReadLeaseIsRead =
        () -> {
          leader.store().setLeaderEpoch(1);
          leader.earlierStates.clear();
        };
    assertThat(new Wire(leader).call(method, target).status()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/late?consistency=local", "/v1/kv?consistency=local"})
  void followerThatHasJustCaughtUpReturnsNothingThatItReadBefore(String target) {
    TestFollower follower = new TestFollower();
    follower.checks.add(
        () -> follower.store().apply(new Mutation(Key.of("late"), new byte[1], 1, 2)));
    assertThat(new Wire(follower).call("GET", target, "Accept: application/json").text())
        .contains("\"version\":2");
  }

  @Test
  void followerReadsAgainIfASnapshotBeganAndEndedMeanwhile() {
    TestFollower follower = new TestFollower();
    follower.checks.add(
        () -> {
          follower.receiveSnapshotChunk(0, false, "a");
          return true;
        });
    follower.checks.add(
        () -> {
          follower.receiveSnapshotChunk(1, true, "b");
          return true;
        });
    assertThat(new Wire(follower).call("GET", "/v1/kv/b?consistency=local").status())
        .isEqualTo(200);
  }
}
