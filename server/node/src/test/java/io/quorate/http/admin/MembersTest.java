package io.quorate.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.LeaderReplica.Members;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Listing and changing the membership over HTTP. */
final class MembersTest {

  private static final String PATH = "/v1/members";

  private final TestLeader leader = new TestLeader(2);
  private final Wire wire = new Wire(leader);

  @BeforeEach
  void fill() {
    leader.members =
        new Members(
            7,
            List.of(
                new Members.Member("n0", "http://n0:80", Members.MemberRole.LEADER),
                new Members.Member("n1", "https://n1", Members.MemberRole.FOLLOWER),
                new Members.Member("n2:80", "http://n2:80", Members.MemberRole.LEARNER)));
  }

  private ReceivedResponse change(String query, ClusterChangeResult result) {
    leader.change = CompletableFuture.completedFuture(result);
    return wire.call("POST", PATH + query);
  }

  @Test
  void allNodesAreListed() {
    ReceivedResponse listed = wire.call("GET", PATH);
    assertThat(listed.status()).isEqualTo(200);
    assertThat(listed.header("Content-Type")).isEqualTo("application/json");
    assertThat(listed.text())
        .isEqualTo(
            "{\"epoch\":7,\"members\":["
                + "{\"id\":\"n0\",\"url\":\"http://n0:80\",\"role\":\"leader\"},"
                + "{\"id\":\"n1\",\"url\":\"https://n1\",\"role\":\"follower\"},"
                + "{\"id\":\"n2:80\",\"url\":\"http://n2:80\",\"role\":\"learner\"}]}");
  }

  @Test
  void headOmitsTheList() {
    ReceivedResponse head = wire.call("HEAD", PATH);
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.header("Content-Length"))
        .isEqualTo("" + wire.call("GET", PATH).text().length());
    assertThat(head.text()).isEmpty();
  }

  @Test
  void responseIsSentOnceTheChangeCompletes() {
    CompletableFuture<ClusterChangeResult> change = new CompletableFuture<>();
    leader.change = change;
    wire.send(Wire.request("POST", PATH + "?add=http://n3:81&remove=n1&timeout=5s", ""));
    assertThat(wire.received()).isEmpty();
    change.complete(new ClusterChangeResult.Reconfigured(9, 12_500_000));
    ReceivedResponse response = wire.response();
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.text()).isEqualTo("{\"epoch\":9,\"paused_ms\":12.5}");
    assertThat(leader.changes).containsExactly("http://n3:81 for n1 5000000000");
  }

  @ParameterizedTest
  @CsvSource({
    "?add=http://n3:81, http://n3:81 for null 60000000000",
    "?add=https%3A%2F%2Fn3%2F, https://n3 for null 60000000000",
    "?add=http://[::1]:81, http://[::1]:81 for null 60000000000",
    "?remove=n1, null for n1 60000000000",
    "?remove=http%3A%2F%2Fn1%3A80&timeout=250ms, null for http://n1:80 250000000",
    "?remove=a%20b, null for a b 60000000000",
  })
  void timeoutDefaultsToOneMinute(String query, String expectedCall) {
    assertThat(change(query, new ClusterChangeResult.Reconfigured(9, 0)).status()).isEqualTo(200);
    assertThat(leader.changes).containsExactly(expectedCall);
  }

  @Test
  void refusedChangeLeavesTheNodesAsTheyAre() {
    ReceivedResponse refused =
        change("?remove=n1", new ClusterChangeResult.Refused("n1 is needed"));
    refused.assertNotApplied(409);
    assertThat(refused.text()).contains("\"detail\":\"n1 is needed\"").doesNotContain("needed\":");
  }

  @Test
  void unfinishedChangeIsReportedAsUnknown() {
    ReceivedResponse late =
        change("?add=http://n3", new ClusterChangeResult.TimedOut("n3 has not caught up yet"));
    late.assertUnavailable();
    assertThat(late.text())
        .contains("\"detail\":\"n3 has not caught up yet\"")
        .contains("\"outcome\":\"unknown\"");
  }

  @Test
  void unknownNodeIsNamed() {
    ReceivedResponse refused =
        change("?remove=n%0a7", new ClusterChangeResult.UnknownTarget("choose n1 or n2"));
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"remove=n?7: choose n1 or n2\"");
  }

  @ParameterizedTest
  @CsvSource({
    "'', add and remove are missing",
    "?timeout=5s, add and remove are missing",
    "?nodes=3, nodes is not a parameter",
    "?add=, add is empty",
    "?add, add is empty",
    "?remove=, remove is empty",
    "?add=http://n3&remove=, remove is empty",
    "?add=http://n3&add=http://n4, add occurs more than once",
    "?remove=n1&remove=n1, remove occurs more than once",
    "?add=n3:80, 'add=n3:80: add takes an http or https URL without a path, such as '",
    "?add=ftp://n3, add=ftp://n3: add takes",
    "?add=http://, add=http://: add takes",
    "?add=http://n3/path, add=http://n3/path: add takes",
    "?add=http://n3:0, add=http://n3:0: add takes",
    "?add=http://n3:65536, add=http://n3:65536: add takes",
    "?add=http://me@n3, add=http://me@n3: add takes",
    "?add=http://me:secret@n3, add=http://me:secret@n3: add takes",
    "?add=http://n3%3Fa=b, add=http://n3?a=b: add takes",
    "?add=http://n3%0d%0ax&remove=n1, add=http://n3??x: add takes",
    "?add=%20http://n3, add= http://n3: add takes",
    "?remove=n1&timeout=1w, timeout=1w: ",
    "?remove=n1&timeout=0s, timeout=0s: ",
    "?remove=n1&timeout=1s&timeout=1s, timeout occurs more than once",
  })
  void badParameterIsRefusedOnOneLine(String query, String detail) {
    ReceivedResponse refused = wire.call("POST", PATH + query);
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"" + detail).doesNotContain("\\n", "\\r");
    assertThat(leader.changes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"PUT", "DELETE", "PATCH"})
  void nodesChangeOnlyByPost(String method) {
    ReceivedResponse refused = wire.call(method, PATH + "?remove=n1");
    assertThat(refused.status()).isEqualTo(405);
    assertThat(refused.header("Allow")).isEqualTo("GET, HEAD, POST");
    assertThat(leader.changes).isEmpty();
  }

  @Test
  void followerRedirectsToTheLeader() {
    TestFollower follower = new TestFollower();
    follower.node.leaderSearch.setLeader("http://n0:8080");
    Wire toFollower = new Wire(follower);
    for (String method : List.of("GET", "HEAD", "POST")) {
      ReceivedResponse sent = toFollower.call(method, PATH + "?add=http://n3");
      assertThat(sent.status()).isEqualTo(307);
      assertThat(sent.header("Location")).isEqualTo("http://n0:8080/v1/members?add=http://n3");
    }
  }
}
