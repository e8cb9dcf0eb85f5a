package io.quorate.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cluster.Settings;
import io.quorate.command.Resources;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.peer.convergence.Convergence;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's status, health and configuration routes. */
final class NodeResourcesTest {

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  @Test
  void statusHasTheFieldsOfTheContract() {
    ReceivedResponse status = wire.call("GET", "/v1/status");
    assertThat(status.header("Content-Type")).isEqualTo("application/json");
    assertThat(status.text())
        .isEqualTo(
            "{\"id\":\"n0\",\"role\":\"leader\",\"epoch\":2,\"leader\":\"n0\","
                + "\"leader_url\":\"http://n0:8080\",\"incarnation\":\"00ff\","
                + "\"release\":\""
                + Resources.version()
                + "\","
                + "\"transport\":\"nio\",\"replication_formats\":\"12-12\","
                + "\"last_version\":9,\"applied_version\":9,"
                + "\"confirmed_version\":7,"
                + "\"held_back_by\":{\"epoch\":2,\"version\":8,\"required\":3,\"acks\":1},"
                + "\"write_quorum\":3,\"min_delay_ms\":0.1,\"max_delay_ms\":1,"
                + "\"keys\":5,\"tombstones\":1,\"store_bytes\":500,\"store_limit_bytes\":1024,"
                + "\"last_agreement_ms\":7,\"comparison_reason\":null,"
                + "\"uptime_ms\":1234,\"watchers\":2,"
                + "\"arrivals\":{\"received\":30,\"out_of_order\":4,\"skipped\":1},"
                + "\"cluster_id\":\"00000000000000c1\",\"sequenced_writes\":true,\"transactions\":true,"
                + "\"write_lists\":true,\"unclean\":true,\"granted_epoch\":3,\"min_write_quorum\":2,"
                + "\"min_write_quorum_mode\":\"automatic\",\"write_quorum_mode\":\"automatic\","
                + "\"lease_ms\":2000,\"lease_left_ms\":1.5,\"serving\":true,\"failover\":\"automatic\",\"spare_nodes\":1,"
                + "\"failures_tolerated\":1,\"failures_tolerated_reason\":"
                + "\"5 of 6 nodes are available; a write needs 4 nodes including the leader, and an election 4 nodes\","
                + "\"lineage\":[{\"id\":\"00000000000000a7\",\"epoch\":2,\"through\":9}],"
                + "\"durability\":{\"data_dir\":true,\"fsync\":\"always\","
                + "\"may_lose\":\"nothing that was acknowledged\"},"
                + "\"log_bytes\":77,\"snapshot_version\":8,\"disk_free_bytes\":900,"
                + "\"access\":{\"tls\":\"off\",\"nodes_known\":false,\"clients_known\":false,"
                + "\"certificate_days_left\":null,\"problems\":[]},"
                + "\"health\":[{\"kind\":\"follower_unavailable\",\"detail\":\"f0 is out of reach\",\"remedy\":"
                + "\"start or repair that node, or remove it if it is gone for good\",\"warning\":false}],"
                + "\"completions\":[{\"w\":2,\"writes\":7,\"followers\":"
                + "[{\"id\":\"f0\",\"count\":4},{\"id\":\"f1\",\"count\":3}]}],"
                + "\"followers\":[{\"id\":\"f0\",\"url\":\"http://f0:8080\","
                + "\"state\":\"streaming\",\"learner\":false,\"acknowledged_version\":8,\"lag\":1,"
                + "\"in_flight\":1,\"last_contact_ms\":null,\"down_ms\":null,\"problem\":\"is out of reach\","
                + "\"injected_delay_error_us\":"
                + "{\"count\":2,\"p50\":10.5,\"p99\":20.0,\"max\":30.0},"
                + "\"round_trip\":{\"count\":3,\"p50_us\":40.5,\"p90_us\":50.0,"
                + "\"p99_us\":60.0,\"max_us\":70.0},\"network_round_trip_us\":30.5,"
                + "\"sent_bytes\":4321,"
                + "\"replication_format\":7}]}");
  }

  @Test
  void digestHasTheFieldsOfTheContract() {
    assertThat(wire.call("GET", "/v1/digest").text())
        .isEqualTo(
            "{\"id\":\"n0\",\"applied_version\":6,\"last_version\":7,\"keys\":3,"
                + "\"digest\":\"abcd\"}");
  }

  @Test
  void convergenceHasTheFieldsOfTheContract() {
    leader.convergence =
        new Convergence(
            null,
            7,
            1,
            3,
            "ab",
            List.of(
                new Convergence.FollowerDigest("f0", 7L, 3L, "cd", false),
                new Convergence.FollowerDigest("f1", null, null, null, null)),
            List.of(new Convergence.Difference("k", TestLeader.versions("1.7", null))),
            "f1 is out of reach");
    assertThat(wire.call("GET", "/v1/convergence?timeout=2s").text())
        .isEqualTo(
            "{\"converged\":null,\"version\":7,\"epoch\":1,\"keys\":3,\"digest\":\"ab\","
                + "\"followers\":[{\"id\":\"f0\",\"applied_version\":7,\"keys\":3,"
                + "\"digest\":\"cd\",\"equal\":false},{\"id\":\"f1\",\"applied_version\":null,"
                + "\"keys\":null,\"digest\":null,\"equal\":null}],"
                + "\"differences\":[{\"key\":\"k\",\"versions\":{\"f0\":null,\"n0\":\"1.7\"}}],"
                + "\"reason\":\"f1 is out of reach\"}");
    assertThat(leader.convergenceTimeoutNanos).isEqualTo(2_000_000_000L);
    assertThat(wire.call("GET", "/v1/convergence?timeout=2").status()).isEqualTo(400);
  }

  @Test
  void configReturnsTheCurrentSettings() {
    assertThat(wire.call("GET", "/v1/config").text())
        .isEqualTo(
            "{\"write_quorum\":3,\"min_delay_ms\":0,\"max_delay_ms\":0,"
                + "\"write_timeout_ms\":5000,\"min_write_quorum\":1}");
  }

  @Test
  void patchChangesOnlyTheSettingsItNames() {
    ReceivedResponse patched =
        wire.callWithBody("PATCH", "/v1/config", "{\"min_delay_ms\":0.1,\"max_delay_ms\":1.0}");
    assertThat(patched.status()).isEqualTo(200);
    assertThat(patched.text())
        .isEqualTo(
            "{\"write_quorum\":3,\"min_delay_ms\":0.1,\"max_delay_ms\":1,"
                + "\"write_timeout_ms\":5000,\"min_write_quorum\":1}");
    assertThat(leader.settings().maxDelayNanos()).isEqualTo(1_000_000);
    wire.callWithBody("PATCH", "/v1/config", "{\"write_quorum\":\"all\",\"write_timeout_ms\":250}");
    assertThat(leader.settings().writeQuorum()).isEqualTo(5);
    assertThat(leader.settings().writeTimeoutNanos()).isEqualTo(250_000_000);
    wire.callWithBody("PATCH", "/v1/config", "{\"write_timeout_ms\":3.5e2}");
    assertThat(leader.settings().writeTimeoutNanos()).isEqualTo(350_000_000);
    wire.callWithBody("PATCH", "/v1/config", "{\"write_quorum\":\"majority\"}");
    assertThat(leader.settings().writeQuorum()).isEqualTo(3);
    assertThat(wire.put("/v1/kv/k", "v").text()).endsWith("\"required\":3}");
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{}").status()).isEqualTo(200);
  }

  @Test
  void followerCanHaveADelayOfItsOwnUntilAllGetOne() {
    String own = "{\"followers\":{\"follower-1\":{\"min_delay_ms\":2,\"max_delay_ms\":3}}}";
    assertThat(wire.callWithBody("PATCH", "/v1/config", own).text())
        .contains("\"write_timeout_ms\":5000," + own.substring(1, own.length() - 1));
    assertThat(leader.settings().delayOf(1)).isEqualTo(new Settings.Delay(2_000_000, 3_000_000));
    assertThat(leader.settings().delayOf(0)).isEqualTo(new Settings.Delay(0, 0));

    wire.callWithBody("PATCH", "/v1/config", "{\"followers\":{\"follower-1\":null}}");
    assertThat(leader.settings().delayOverrides()).isEmpty();

    wire.callWithBody("PATCH", "/v1/config", own);
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{\"max_delay_ms\":1}").text())
        .doesNotContain("followers");
    assertThat(leader.settings().delayOf(1)).isEqualTo(new Settings.Delay(0, 1_000_000));
  }

  @Test
  void patchKeepsSettingsThatAnotherOneChangedMeanwhile() {
    leader.changeConcurrently(new Settings(1, 0, 0, 7_000_000_000L));
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{\"max_delay_ms\":2}").text())
        .isEqualTo(
            "{\"write_quorum\":1,\"min_delay_ms\":0,\"max_delay_ms\":2,"
                + "\"write_timeout_ms\":7000,\"min_write_quorum\":1}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      value = {
        "{\"write_quorum\":6} | write_quorum=6: write_quorum takes 0 to 5",
        "{\"write_quorum\":1.5} | write_quorum=1.5: ",
        "{\"write_quorum\":\"3\"} | write_quorum=3: ",
        "{\"write_quorum\":null} | write_quorum=null: ",
        "{\"write_quorum\":1,\"min_delay_ms\":-1} | min_delay_ms=-1: min_delay_ms takes 0 to",
        "{\"write_quorum\":1,\"min_delay_ms\":2} | min_delay_ms would be 2.0 and max_delay_ms 0.0",
        "{\"write_quorum\":1,\"max_delay_ms\":60001} | max_delay_ms=60001: ",
        "{\"write_quorum\":1,\"max_delay_ms\":1e999999999} | max_delay_ms=1e999999999: ",
        "{\"write_quorum\":1,\"max_delay_ms\":\"1\"} | max_delay_ms=1: ",
        "{\"write_quorum\":1,\"max_delay_ms\":[1]} | max_delay_ms=[: ",
        "{\"write_quorum\":1,\"write_timeout_ms\":0} | write_timeout_ms=0: ",
        "{\"write_quorum\":1,\"write_timeout_ms\":1.5} | write_timeout_ms=1.5: write_timeout_ms"
            + " takes a whole number from 1 to 3600000",
        "{\"write_quorum\":1,\"write_timeout_ms\":3600001} | write_timeout_ms=3600001: ",
        "{\"write_quorum\":1,\"write_timeout_ms\":99999999999999999999} | write_timeout_ms=99999",
        "{\"write_quorum\":1,\"write_timeout_ms\":\"5\"} | write_timeout_ms=5: ",
        "{\"write_quorum\":1,\"colour\":0} | colour is not a setting",
        "{\"write_quorum\":1,\"followers\":[]} | followers=[: followers takes an object",
        "{\"write_quorum\":1,\"followers\":{\"f9\":null}} | f9 is no follower; choose follower-0 or",
        "{\"write_quorum\":1,\"followers\":{\"follower-1\":3}} | follower-1=3: follower-1 takes",
        "{\"write_quorum\":1,\"followers\":{\"follower-1\":{\"min_delay_ms\":1}}} | needs both",
        "{\"write_quorum\":1,\"followers\":{\"follower-1\":{\"w\":1}}} | w is not a setting of a",
        "{\"write_quorum\":1,\"followers\":{\"follower-1\":{\"min_delay_ms\":2,"
            + "\"max_delay_ms\":1}}} | follower-1: min_delay_ms would be 2.0 and max_delay_ms 1.0",
        "{\"write_quorum\":1,\"write_quorum\":1} | Duplicate field 'write_quorum'",
        "{\"write_quorum\":1} x | not a JSON object",
        "{\"write_quorum\":1} 1 | the body continues",
        "{\"write_quorum\":1 | not a JSON object",
        "[] | not a JSON object",
        "x | not a JSON object",
      })
  void invalidPatchChangesNothing(String patch, String detail) {
    ReceivedResponse refused = wire.callWithBody("PATCH", "/v1/config", patch);
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains(detail);
    assertThat(leader.settings().writeQuorum()).isEqualTo(3);
    assertThat(refused.text()).doesNotContain("Source");
  }

  @Test
  void patchHasItsOwnSizeLimit() {
    Wire narrow = new Wire(leader, TestOptions.withMaxValueBytes(0));
    String patch = "{\"write_quorum\":2}";
    assertThat(narrow.callWithBody("PATCH", "/v1/config", patch).status()).isEqualTo(200);
    String longest = patch + " ".repeat(16_384 - patch.length());
    assertThat(wire.callWithBody("PATCH", "/v1/config", longest).status()).isEqualTo(200);
    wire.callWithBody("PATCH", "/v1/config", longest + " ").assertNotApplied(413);
  }

  @Test
  void emptyPatchIsRefused() {
    assertThat(wire.call("PATCH", "/v1/config").status()).isEqualTo(400);
  }

  @Test
  void unreadyNodeIsAliveAndGivesAReason() {
    leader.unready = Optional.of("2 of 3 followers have responded");
    assertThat(wire.call("GET", "/livez").status()).isEqualTo(200);
    ReceivedResponse unready = wire.call("GET", "/readyz");
    assertThat(unready.status()).isEqualTo(503);
    assertThat(unready.text()).contains("2 of 3 followers have responded");
    leader.unready = Optional.empty();
    assertThat(wire.call("GET", "/readyz").status()).isEqualTo(200);
  }

  @Test
  void readyLeaderNamesFollowersWithProblems() {
    assertThat(wire.call("GET", "/readyz").text())
        .isEqualTo("{\"status\":\"ok\",\"problems\":[\"f0 is out of reach\"]}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/v1", "/v1/status/", "/v1/statuss", "/V1/status"})
  void unknownPathIsNotFound(String path) {
    ReceivedResponse missing = wire.call("GET", path);
    assertThat(missing.status()).isEqualTo(404);
    assertThat(missing.header("Content-Type")).isEqualTo("application/problem+json");
    wire.put(path, "v").assertNotApplied(404);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "POST | /v1/kv/k | GET, HEAD, PUT, DELETE, PATCH",
        "OPTIONS | /v1/kv/k | GET, HEAD, PUT, DELETE, PATCH",
        "DELETE | /v1/status | GET, HEAD",
        "PUT | /v1/config | GET, HEAD, PATCH",
        "BREW | /livez | GET, HEAD",
        "GET | /v1/replication/append | POST",
        "POST | /v1/snapshot | GET, HEAD",
      })
  void wrongMethodIsRefusedNamingTheAllowedOnes(String method, String path, String allowed) {
    ReceivedResponse refused = wire.call(method, path);
    assertThat(refused.status()).isEqualTo(405);
    assertThat(refused.header("Allow")).isEqualTo(allowed);
    assertThat(refused.header("Content-Type")).isEqualTo("application/problem+json");
    assertThat(wire.isOpen()).isTrue();
  }

  @Test
  void absoluteTargetIsReducedToItsPath() {
    assertThat(wire.call("GET", "http://n0:8080/livez?x").status()).isEqualTo(200);
    assertThat(wire.call("GET", "HTTPS://[::1]/livez").status()).isEqualTo(200);
    assertThat(wire.call("GET", "http://n0:8080").status()).isEqualTo(404);
    assertThat(wire.call("GET", "http://n0?x").text()).contains("there is nothing at /\"");
  }

  @Test
  void asteriskTargetIsNotFound() {
    ReceivedResponse missing = wire.call("OPTIONS", "*");
    missing.assertNotApplied(404);
    assertThat(wire.isOpen()).isTrue();
  }

  @Test
  void targetMayContainRawUtf8() {
    assertThat(wire.put("/v1/kv/\u00c3\u00a9", "v").text()).contains("\"version\":1");
    assertThat(wire.call("GET", "/v1/kv/%C3%A9").text()).isEqualTo("v");
  }

  @Test
  void leaderAcceptsRequestsOfOtherNodes() {
    String body = "x".repeat(100_000);
    Wire narrow = new Wire(leader, TestOptions.withMaxValueBytes(10));
    ReceivedResponse response = narrow.callWithBody("POST", "/v1/replication/grant", body);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.text()).isEqualTo("grant 100000");
  }

  @Test
  void testRoutesAreDisabledByDefault() {
    wire.put("/v1/kv/a%20b", "v");
    assertThat(wire.call("POST", "/v1/test/alter?key=a%20b&what=byte").status()).isEqualTo(404);
    Wire enabled = new Wire(leader, TestOptions.withTestRoutes());
    assertThat(enabled.call("POST", "/v1/test/alter?key=a%20b&what=byte").status()).isEqualTo(200);
    assertThat(enabled.call("GET", "/v1/kv/a%20b?consistency=local").text()).isEqualTo("w");
    assertThat(enabled.call("POST", "/v1/test/alter?key=a%20b&what=version").status())
        .isEqualTo(200);
    assertThat(leader.store().newest(Key.of("a b")))
        .satisfies(entry -> assertThat(entry.revision()).isEqualTo(new Revision(1, 2)));
    assertThat(enabled.call("POST", "/v1/test/alter?key=none&what=byte").status()).isEqualTo(404);
    assertThat(enabled.call("POST", "/v1/test/alter?key=none&what=all").status()).isEqualTo(400);
    assertThat(enabled.call("POST", "/v1/test/alter?what=byte").status()).isEqualTo(400);
  }
}
