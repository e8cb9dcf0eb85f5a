package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LimitedBuildTest {
  /** Prints its call, and fails with ERROR if the call has the text in FAILS. */
  private static final String DOCKER =
      """
      case $1 in version) exec echo "$VERSION" ;; esac
      echo "$DOCKER_BUILDKIT $*"
      case $* in *"$FAILS"*) echo "$ERROR"; exit 1 ;; esac
      """;

  private static final String CREATE =
      "1 buildx create --name=own --bootstrap --driver=docker-container --driver-opt=memory=64m --driver-opt=memory-swap=64m";
  private static final String BUILDKIT = "1 build --force-rm --builder=own";

  @TempDir private Path folder;
  private final List<String> calls = new ArrayList<>();
  private String version = "2.38.2";
  private String failingCall = "never";
  private String error = "";

  /** Returns the failure as text; empty after a success. */
  private String build(String instruction) throws IOException {
    Files.writeString(folder.resolve("Dockerfile"), "FROM base\n" + instruction + "\n");
    ObjectNode services = JsonNodeFactory.instance.objectNode();
    for (String name : List.of("leader", "database")) {
      services.putObject(name).putObject("build").put("context", folder.toString());
    }
    var docker =
        new ComposeProgram(
            List.of("sh", "-c", DOCKER, "docker"),
            Map.of(
                "VERSION", version, "FAILS", failingCall, "ERROR", error, "DOCKER_BUILDKIT", "1"));
    LimitedBuild.Failure failure =
        new LimitedBuild(
                docker,
                docker,
                "own",
                64,
                result -> calls.add(result.output().lines().findFirst().orElseThrow()),
                new StopSignal())
            .run(services);
    return failure == null ? "" : failure.problem() + ": " + failure.cause();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"COPY --from=a --chown=b . .", "RUN pip install --user a", "ARG TARGETARCH=amd64"})
  void classicBuilderBuildsEachServiceWithTheLimit(String instruction) throws IOException {
    assertThat(build(instruction)).isEmpty();
    assertThat(calls)
        .containsExactly(
            "0 build --force-rm --memory=64m leader", "0 build --force-rm --memory=64m database");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RUN --mount=type=cache,target=/a make",
        "copy --from=a --link . .",
        "RUN <<EOF",
        "ARG TARGETARCH",
        "FROM --platform=$BUILDPLATFORM base"
      })
  void buildKitRunsInALimitedContainer(String instruction) throws IOException {
    assertThat(build(instruction)).isEmpty();
    assertThat(calls).containsExactly(CREATE, BUILDKIT);
  }

  @Test
  void buildKitIsTriedAfterTheClassicBuilderFails() throws IOException {
    failingCall = "--memory";
    assertThat(build("RUN make")).isEmpty();
    assertThat(calls).endsWith(CREATE, BUILDKIT);
  }

  @ParameterizedTest
  @CsvSource({
    "2.17.3, RUN make, cannot limit a build's memory",
    "1.29.2, RUN <<EOF, without BuildKit",
    "5.0.0, RUN <<EOF, invalid driver option"
  })
  void nothingIsBuiltWithoutALimit(String compose, String instruction, String reason)
      throws IOException {
    version = compose;
    failingCall = "buildx create";
    error = "invalid driver option";
    assertThat(build(instruction)).contains(reason, "no fault of the store");
    assertThat(calls).isSubsetOf(CREATE);
  }

  @ParameterizedTest
  @CsvSource({
    "RUN make, returned a non-zero code: 137",
    "RUN <<EOF, did not complete successfully: exit code: 137",
    "RUN <<EOF, did not complete successfully: cannot allocate memory"
  })
  void killedStepNamesTheLimitAndIsNotRepeated(String instruction, String output)
      throws IOException {
    failingCall = "--force-rm";
    error = output;
    assertThat(build(instruction)).contains("limit of 64 MiB of memory");
    assertThat(calls).filteredOn(call -> call.contains("--force-rm")).hasSize(1);
  }
}
