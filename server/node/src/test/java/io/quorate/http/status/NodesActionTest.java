package io.quorate.http.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.JsonObject;
import io.quorate.http.gather.MemberReport;
import io.quorate.replication.api.KnownMember;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The report of all nodes repeats what each member has said, and invents nothing. */
final class NodesActionTest {

  @Test
  void problemsOfAMemberComeWithTheirRemedies() {
    JsonObject node =
        reportOf(
            MemberReport.State.OK,
            """
            {"role":"follower","disk_free_bytes":0,"health":[
              {"kind":"disk_full","detail":"it is full","remedy":"free space","warning":false}]}
            """);

    assertThat(node.getLong("disk_free_bytes", -1)).isZero();
    assertThat(node.getObjects("health").get(0).getString("remedy")).isEqualTo("free space");
  }

  @Test
  void fieldsThatAnEarlierReleaseLacksStayAbsent() {
    JsonObject node = reportOf(MemberReport.State.OK, "{\"role\":\"follower\",\"uptime_ms\":7}");

    assertThat(node.getLong("uptime_ms", -1)).isEqualTo(7);
    assertThat(List.of("release", "store_bytes", "data_dir", "health")).noneMatch(node::has);
  }

  @Test
  void silentMemberHasNoFigures() {
    JsonObject node = reportOf(MemberReport.State.UNREACHABLE, "{}");

    assertThat(node.getString("state")).isEqualTo("unreachable");
    assertThat(List.of("role", "uptime_ms", "health")).noneMatch(node::has);
  }

  private static JsonObject reportOf(MemberReport.State state, String status) {
    var member = new KnownMember("b", "http://b:8080", null, false);
    var report = new MemberReport(member, state, "", parse(status), 0, 0);
    byte[] merged = NodesAction.merge(List.of(report), parse("{\"role\":\"leader\"}"));
    return JsonObject.parse(merged).getObjects("nodes").get(0);
  }

  private static JsonObject parse(String json) {
    return JsonObject.parse(json.getBytes(UTF_8));
  }
}
