package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.manual.Terminal;
import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.TestAbortedException;

/** The Compose files of this release with the image of the last one. */
@Tag("containers")
@Tag("soak")
@ExtendWith(EngineCondition.class)
@Isolated("all tests of a run have the same Compose project")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class ComposeUpgradeIT {

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String TOOL = "docker compose run --rm --no-deps -T tool ";

  @Test
  void lastImageServesRecordsAndRestores(@TempDir(factory = ComposeIT.InTarget.class) Path scratch)
      throws IOException {
    try (ComposeProject project =
            new ComposeProject(
                Files.createDirectory(scratch.resolve("clone")),
                ComposeProject.command()
                    .orElseThrow(() -> new TestAbortedException("Compose is not installed")));
        Terminal terminal = project.terminal()) {
      assumeTrue(
          terminal.enter("docker image inspect " + LastRelease.IMAGE).status() == 0,
          "found no image " + LastRelease.IMAGE);
      // The label makes a new image, which the project can remove without the released one.
      terminal.type(
          "printf 'FROM %s\\nLABEL copy=%s\\n' "
              + LastRelease.IMAGE
              + " $QUORATE_TAG | docker build -t quorate:$QUORATE_TAG -t quorate-credentials:$QUORATE_TAG -");

      terminal.type("docker compose --profile backup up --detach --no-build");
      Eventually.asserted(
          LIMIT, () -> terminal.type(TOOL + "verify backups --quick --max-age 1m </dev/null"));
      String moment = project.client(0).put("key", "wanted", "").revision();
      assertThat(project.client(0).put("key", "mistaken", "").status()).isEqualTo(200);
      Eventually.asserted(
          LIMIT,
          () ->
              assertThat(terminal.type(TOOL + "history key --from backups </dev/null"))
                  .contains("mistaken"));

      terminal.type("bash docker/restore --at " + moment);

      Eventually.asserted(
          LIMIT, () -> assertThat(terminal.type(TOOL + "get key </dev/null")).contains("wanted"));
    }
  }
}
