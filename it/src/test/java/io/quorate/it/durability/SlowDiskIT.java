package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that waits for its disk: the first file that it reads is a pipe without data. */
final class SlowDiskIT {

  @TempDir private Path directory = Path.of("");

  private ProcessNode node;

  @BeforeEach
  void start() throws Exception {
    Path pipe = directory.resolve("identity");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Map<String, String> settings = Map.of("ROLE", "leader", "DATA_DIR", directory.toString());
    node =
        new ProcessNode("reading", settings, 64, Path.of("target", "nodes", "reading.log"), null);
    node.spawn();
    Eventually.asserted(() -> assertThat(node.client().request("/livez").status()).isEqualTo(200));
  }

  @AfterEach
  void stop() {
    node.destroy();
  }

  @Test
  void nodeReadingItsDiskIsLiveButNotReadyAndStopsOnSigterm() {
    assertThat(node.client().request("/readyz").status()).isEqualTo(503);
    assertThat(node.printed()).doesNotContain("listening on");
    node.terminate();
    assertThat(node.awaitExit()).isZero();
  }

  @Test
  void nodeReadingItsDiskExitsWhenItsStandardInputCloses() {
    node.closeStandardInput();
    assertThat(node.awaitExit()).isZero();
  }
}
