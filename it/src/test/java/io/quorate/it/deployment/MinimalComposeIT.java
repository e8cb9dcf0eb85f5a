package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.container.NodeImage;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Compose file that gives the image only the variables of the lab. */
@OnContainers
@Timeout(300)
final class MinimalComposeIT {
  private static final Duration START = Duration.ofMinutes(1);

  private static final String FILE =
      """
      services:
        leader:
          image: ${IMAGE}
          environment:
            ROLE: leader
            PORT: 8080
            FOLLOWER_URLS: http://follower1:8081,http://follower2:8082
            WRITE_QUORUM: ${QUORUM}
            MIN_DELAY_MS: 0.1
            MAX_DELAY_MS: 1.0
          ports: ["127.0.0.1:${PORTS}0:8080"]
        follower1:
          image: ${IMAGE}
          environment: {ROLE: follower, PORT: 8081}
          ports: ["127.0.0.1:${PORTS}1:8081"]
        follower2:
          image: ${IMAGE}
          environment: {ROLE: follower, PORT: 8082}
          ports: ["127.0.0.1:${PORTS}2:8082"]
      """;

  private final String ports = Integer.toString(PortBlock.next(10) / 10);
  @TempDir private Path directory;

  @Test
  void clusterServesAndKeepsItsDataWhenContainersAreRecreated() throws IOException {
    assumeTrue(ComposeProject.command().isPresent(), "Docker Compose is not installed");
    Files.writeString(directory.resolve("docker-compose.yml"), FILE);
    try {
      compose(1, "up", "-d");
      assertServes(1, "first");

      compose(2, "up", "-d");
      assertServes(2, "after-leader");

      // The followers elect one of themselves, which has to find the leader's new container.
      compose(1, "stop");
      compose(1, "up", "--no-start", "--force-recreate");
      compose(1, "start", "follower1", "follower2");
      Eventually.asserted(START, () -> assertThat(node(1).value("first", "")).contains("value"));
      compose(1, "start", "leader");
      assertServes(1, "after-all");
      assertThat(node(0).keys()).containsExactlyInAnyOrder("first", "after-leader", "after-all");
    } finally {
      compose(1, "down", "--volumes", "--timeout", "1");
    }
  }

  /** The configured leader's port takes a write with this quorum, and every replica gets it. */
  private void assertServes(int quorum, String key) {
    Eventually.asserted(
        START,
        () -> {
          assertThat(node(0).put(key, "value", "").status()).isEqualTo(200);
          assertThat(node(0).request("/v1/config").json().path("write_quorum").asInt())
              .isEqualTo(quorum);
          for (int replica = 0; replica < 3; replica++) {
            assertThat(node(replica).value(key, "consistency=local")).contains("value");
          }
        });
  }

  private NodeClient node(int lastDigit) {
    return new NodeClient("http://127.0.0.1:" + ports + lastDigit);
  }

  private void compose(int quorum, String... arguments) {
    List<String> command = new ArrayList<>(ComposeProject.command().orElseThrow());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("COMPOSE_"));
    builder.environment().put("COMPOSE_PROJECT_NAME", ContainerEngine.COMPOSE_PROJECT + "-minimal");
    builder.environment().put("DOCKER_HOST", ContainerEngine.host());
    builder.environment().put("IMAGE", NodeImage.name());
    builder.environment().put("PORTS", ports);
    builder.environment().put("QUORUM", Integer.toString(quorum));
    Command.output(builder);
  }
}
