package io.quorate.it.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Changes and inspects the membership of a cluster. */
final class Members {

  private static final String TIMEOUT = "&timeout=20s";

  private Members() {}

  /**
   * A plan with automatic failover and long timeouts. A membership change needs responses from a
   * majority within the link timeout, even on a busy machine.
   */
  static ClusterPlan planWithLongTimeouts(int followers) {
    return ClusterPlan.withDisks(followers)
        .withElections()
        .everywhere("LINK_TIMEOUT_MS", "4000")
        .everywhere("LEASE_MS", "3000")
        .everywhere("WRITE_TIMEOUT_MS", "7000");
  }

  static void change(NodeHandle leader, String query) {
    Response response = leader.client().changeMembers(query + TIMEOUT);
    System.out.println("membership changed: " + response);
    assertThat(response.status()).as("%s: %s", query, response).isEqualTo(200);
    assertThat(response.json().path("epoch").asLong()).isEqualTo(Leadership.epochOf(leader));
  }

  /**
   * Asserts that the leader has these followers and no other, in both its status and its member
   * list.
   */
  static void assertFollowers(NodeHandle leader, NodeHandle... followers) {
    List<String> urls = Arrays.stream(followers).map(NodeHandle::url).toList();
    assertThat(Leadership.status(leader).path("followers"))
        .extracting(follower -> follower.path("url").asText())
        .containsExactlyInAnyOrderElementsOf(urls);
    List<String> members = new ArrayList<>(List.of("leader " + leader.url()));
    urls.forEach(url -> members.add("follower " + url));
    assertThat(members(leader)).containsExactlyInAnyOrderElementsOf(members);
  }

  /** Role and URL of each node. */
  static List<String> members(NodeHandle leader) {
    List<String> members = new ArrayList<>();
    for (JsonNode member : leader.client().members()) {
      members.add(member.path("role").asText() + " " + member.path("url").asText());
    }
    return members;
  }

  /**
   * Makes a new learner slow to catch up: stores 16 MiB, which the existing nodes receive, and then
   * injects a delay that holds up every chunk.
   */
  static void slowDownCatchUp(NodeHandle leader) {
    for (int key = 0; key < 16; key++) {
      String value = "x".repeat(1 << 20);
      assertThat(leader.client().put("key-" + key, value, "w=1").status()).isEqualTo(200);
    }
    String slow = "{\"min_delay_ms\":1000,\"max_delay_ms\":1000}";
    assertThat(leader.client().patchConfig(slow).status()).isEqualTo(200);
  }
}
