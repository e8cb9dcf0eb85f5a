package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClusterAdviceTest {
  private static final Map<String, String> IN_MEMORY =
      Map.of(
          "ROLE",
          "leader",
          "PORT",
          "8080",
          "DATA_DIR",
          "none",
          "FOLLOWER_URLS",
          "http://127.0.0.1:8081");

  private static final NodeUrl LEADER = new NodeUrl("127.0.0.1", 8080);

  private final ClusterAdvice launched = new ClusterAdvice("./quorate", 6);

  @Test
  void adviceWithoutALeaderPromotesTheFirstRemainingFollower() {
    assertThat(launched.withoutLeader(followers(5), IN_MEMORY))
        .anyMatch(line -> line.contains("no node accepts writes"))
        .last()
        .isEqualTo("    ./quorate promote http://127.0.0.1:8081");
    assertThat(new ClusterAdvice(null, 6).withoutLeader(followers(5), IN_MEMORY))
        .last()
        .isEqualTo("    curl -X POST 'http://127.0.0.1:8081/v1/promote'");
  }

  @Test
  void adviceForcesAPromotionByTooFewNodesAndWarnsOfLostWrites() {
    assertThat(launched.withoutLeader(followers(4), IN_MEMORY))
        .anyMatch(line -> line.contains("perhaps lose some"))
        .last()
        .isEqualTo("    ./quorate promote --force http://127.0.0.1:8081");
  }

  @Test
  void adviceForTheLastFollowerStartsAnotherNodeBeforeThePromotion() {
    assertThat(new ClusterAdvice("./quorate", 2).withoutLeader(followers(1), IN_MEMORY))
        .filteredOn(line -> line.startsWith("    "))
        .containsExactly(
            "    DATA_DIR=none PORT=8080 ROLE=follower ./quorate node",
            "    ./quorate promote --force http://127.0.0.1:8081");
  }

  @Test
  void adviceRestartsALeaderWithADiskWhenTooFewFollowersRemain() {
    Map<String, String> leader =
        Map.of("ROLE", "leader", "PORT", "8080", "DATA_DIR", "data/node-0");
    assertThat(launched.withoutLeader(followers(2), leader))
        .last()
        .isEqualTo("    DATA_DIR=data/node-0 PORT=8080 ROLE=leader ./quorate node");
  }

  @Test
  void adviceRestartsAFollowerWithItsVariablesQuotedForTheShell() {
    Map<String, String> variables =
        Map.of("ROLE", "follower", "PORT", "8082", "DATA_DIR", "/it's Übung 3/node-2");
    assertThat(launched.withoutFollower(LEADER, 4, variables))
        .anyMatch(line -> line.contains(LEADER + " leads") && line.contains("the 4 followers"))
        .last()
        .isEqualTo(
            "    DATA_DIR='/it'\\''s Übung 3/node-2' PORT=8082 ROLE=follower ./quorate node");
  }

  private static List<NodeUrl> followers(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> new NodeUrl("127.0.0.1", 8080 + number))
        .toList();
  }
}
