package io.quorate.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.QuorumChange;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patches of the minimum write quorum, and of whether the quorums are automatic. */
final class QuorumPatchTest {
  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  private ReceivedResponse patch(String body) {
    return wire.callWithBody("PATCH", "/v1/config", body.replace('\'', '"'));
  }

  @Test
  void fixedMinimumRefusesSmallerQuorumsAndAnAutomaticOneAcceptsThem() {
    assertThat(patch("{'min_write_quorum':2}").text()).contains("\"min_write_quorum\":2");
    wire.put("/v1/kv/k?w=1", "v").assertNotApplied(400);
    assertThat(patch("{'min_write_quorum':'auto'}").text())
        .contains("\"min_write_quorum\":\"auto\"");
    assertThat(wire.put("/v1/kv/k?w=1", "v").status()).isEqualTo(200);
  }

  @Test
  void inheritedSettingGets200OnlyOnceItIsCommitted() {
    leader.commitsSettings = false;
    assertThat(patch("{'write_quorum':1}").text()).contains("503", "unknown");
    assertThat(patch("{'write_quorum':1}").status()).as("a retry").isEqualTo(503);
    assertThat(patch("{'max_delay_ms':1}").status()).isEqualTo(503);
    assertThat(patch("{'write_timeout_ms':9}").status()).isEqualTo(200);
  }

  @Test
  void bothQuorumsChangeInOneRequestInEitherDirection() {
    assertThat(patch("{'write_quorum':4,'min_write_quorum':4}").status()).isEqualTo(200);
    assertThat(leader.settings().writeQuorum()).isEqualTo(4);
    assertThat(patch("{'write_quorum':1,'min_write_quorum':1}").status()).isEqualTo(200);
    assertThat(leader.settings().writeQuorum()).isEqualTo(1);
  }

  @Test
  void numberEndsAnAutomaticDefaultAndOtherFieldsDoNot() {
    patch("{'write_quorum':'auto'}");
    patch("{'max_delay_ms':1}");
    assertThat(leader.automaticQuorum).isTrue();
    patch("{'write_quorum':3}");
    assertThat(leader.quorumChanges)
        .containsExactly(new QuorumChange(null, true), new QuorumChange(null, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'min_write_quorum':0} | min_write_quorum takes 1 to 5",
        "{'min_write_quorum':6} | min_write_quorum takes 1 to 5",
        "{'min_write_quorum':'2'} | min_write_quorum takes 1 to 5",
        "{'write_quorum':'2'} | write a number without quotes",
        "{'max_delay_ms':'0.5'} | write a number without quotes",
        "{'min_write_quorum':4} | min_write_quorum=4 is above write_quorum=3",
        "{'min_write_quorum':2,'write_quorum':1} | write_quorum takes 0, 2 to 5",
        "{'min_write_quorum':2,'max_delay_ms':-1} | max_delay_ms takes"
      })
  void invalidPatchChangesNothing(String body, String message) {
    ReceivedResponse refused = patch(body);
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.text()).contains(message);
    assertThat(leader.quorumChanges).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, 409, not_applied", "UNKNOWN, 503, unknown"})
  void failedChangeLeavesTheOtherSettings(
      ClusterChangeOutcome.Kind kind, int status, String outcome) {
    leader.quorumOutcome = new ClusterChangeOutcome(kind, "why", 0, 0);
    ReceivedResponse failed = patch("{'min_write_quorum':2,'max_delay_ms':1}");
    assertThat(failed.status()).isEqualTo(status);
    assertThat(failed.text()).contains("why", outcome);
    assertThat(leader.settings().maxDelayNanos()).isZero();
  }
}
