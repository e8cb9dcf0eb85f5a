package io.quorate.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.replication.api.ClusterChangeResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which parameters promotions and switchovers accept, and which they refuse. */
final class ClusterChangeParametersTest {

  private final TestFollower follower = new TestFollower();
  private final TestLeader leader = new TestLeader(5);
  private final Wire toFollower = new Wire(follower);
  private final Wire toLeader = new Wire(leader);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "force=maybe",
        "force=TRUE",
        "force=1",
        "force=",
        "force",
        "force=true&force=true",
        "timeout=soon",
        "timeout=30",
        "timeout=0s",
        "timeout=-1s",
        "timeout=1.s",
        "timeout=1w",
        "timeout=3601s",
        "timeout=99999999999999999999s",
        "timeout=",
        "timeout=1s&timeout=2s",
        "timeout=%0d%0a",
        "force=a%0ab",
      })
  void badParameterIsRefusedByNameOnOneLine(String query) {
    String name = query.replaceAll("=.*", "");
    ReceivedResponse refused = toFollower.call("POST", "/v1/promote?" + query);
    assertNamed(refused, name);
    assertThat(follower.node.promotions).isEmpty();
    if (name.equals("timeout")) {
      assertNamed(toLeader.call("POST", "/v1/switchover?to=f1&" + query), name);
      assertThat(leader.switchovers).isEmpty();
    }
  }

  private static void assertNamed(ReceivedResponse refused, String name) {
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"" + name).doesNotContain("\\n", "\\r");
  }

  @Test
  void refusalOfAFlagNamesTheInputAndTheAcceptedValues() {
    assertThat(toFollower.call("POST", "/v1/promote?force=yes").text())
        .contains("\"detail\":\"force=yes: force takes true or false\"");
    assertThat(toFollower.call("POST", "/v1/promote?force=a%0ab").text())
        .contains("\"detail\":\"force=a?b: force takes true or false\"");
  }

  @ParameterizedTest
  @CsvSource({
    "'',to is missing",
    "?to=,to is empty",
    "?to,to is empty",
    "?to=a&to=b,to occurs more than once",
    "?to=a&timeout=1,timeout=1: ",
  })
  void badParameterOfASwitchoverIsRefused(String query, String detail) {
    ReceivedResponse refused = toLeader.call("POST", "/v1/switchover" + query);
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"" + detail);
    assertThat(leader.switchovers).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "PUT", "DELETE", "PATCH"})
  void leadershipChangesOnlyByPost(String method) {
    for (Wire wire : new Wire[] {toLeader, toFollower}) {
      for (String path : new String[] {"/v1/promote?force=true", "/v1/switchover?to=f1"}) {
        ReceivedResponse refused = wire.call(method, path);
        assertThat(refused.status()).isEqualTo(405);
        assertThat(refused.header("Allow")).isEqualTo("POST");
        assertThat(refused.header("Content-Type")).isEqualTo("application/problem+json");
      }
    }
    assertThat(follower.node.promotions).isEmpty();
    assertThat(leader.switchovers).isEmpty();
  }

  @Test
  void followerRedirectsASwitchoverButHandlesAPromotionItself() {
    follower.node.leaderSearch.setLeader("http://n0:8080");
    ReceivedResponse sent = toFollower.call("POST", "/v1/switchover?to=f1&timeout=1s");
    assertThat(sent.status()).isEqualTo(307);
    assertThat(sent.header("Location")).isEqualTo("http://n0:8080/v1/switchover?to=f1&timeout=1s");
    follower.node.leaderSearch.found = Optional.empty();
    assertThat(toFollower.call("POST", "/v1/switchover?to=f1").status()).isEqualTo(503);
    follower.node.promotion =
        CompletableFuture.completedFuture(new ClusterChangeResult.Promoted("f0", 4, 1000, false));
    assertThat(toFollower.call("POST", "/v1/promote").status()).isEqualTo(200);
  }
}
