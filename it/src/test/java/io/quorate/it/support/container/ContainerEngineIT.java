package io.quorate.it.support.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.support.container.EngineCondition.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the tests on containers find their engine and build their image. */
final class ContainerEngineIT {

  private static final String SOCKET = "unix:///var/run/docker.sock";

  @Test
  void engineAtAnotherAddressThanDockerHostIsIgnored() {
    assertThat(ContainerEngine.unavailableReason("tcp://127.0.0.1:1", Optional.of(SOCKET)))
        .contains("no container engine responds at DOCKER_HOST=tcp://127.0.0.1:1");
    assertThat(ContainerEngine.unavailableReason(SOCKET, Optional.of(SOCKET))).isEmpty();
    assertThat(ContainerEngine.unavailableReason(null, Optional.of(SOCKET))).isEmpty();
    assertThat(ContainerEngine.unavailableReason("", Optional.of(SOCKET))).isEmpty();
    assertThat(ContainerEngine.unavailableReason(null, Optional.empty()))
        .contains("no container engine responds and DOCKER_HOST is not set");
  }

  @Test
  void missingEngineSkipsTestsUnlessItIsRequired() {
    assertThat(EngineCondition.verdict(Optional.empty(), true)).isEqualTo(Verdict.RUN);
    assertThat(EngineCondition.verdict(Optional.empty(), false)).isEqualTo(Verdict.RUN);
    assertThat(EngineCondition.verdict(Optional.of("none"), true)).isEqualTo(Verdict.FAIL);
    assertThat(EngineCondition.verdict(Optional.of("none"), false)).isEqualTo(Verdict.SKIP);
    assertThat(EngineCondition.isRequired("required")).isTrue();
    assertThat(EngineCondition.isRequired("")).isFalse();
    assertThatThrownBy(() -> EngineCondition.isRequired("perhaps"))
        .hasMessage("it.docker: got 'perhaps', takes required or optional");
  }

  @Test
  void imageCombinesTheShippedStagesWithTheNewJars() {
    String shipped =
        """
        ARG JRE=25
        FROM maven:3.9 AS build
        RUN mvn package
        # of the runtime
        FROM temurin:${JRE} AS node
        COPY --from=build /build/server/target/server.jar ./
        """;

    assertThat(NodeImage.withJarsInPlaceOfTheBuildStage(shipped, "LABEL run=1"))
        .isEqualTo(
            """
            ARG JRE=25
            FROM scratch AS build
            LABEL run=1
            COPY quorate.jar /build/cli/target/quorate.jar
            FROM temurin:${JRE} AS node
            LABEL run=1
            COPY --from=build /build/server/target/server.jar ./
            """);
    assertThatThrownBy(
            () -> NodeImage.withJarsInPlaceOfTheBuildStage("FROM temurin AS node\n", "LABEL run=1"))
        .hasMessageContaining("FROM temurin AS node");
  }
}
