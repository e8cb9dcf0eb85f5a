package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.client.FencedLock;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs OpenTofu or Terraform with the backend of docs/build/recipes.md, against a follower. */
@Tag("soak")
final class TerraformIT {
  private static final String STATE = "terraform/shop/state";
  private static final String LOCK = "terraform/shop/lock";
  private static final int MIB = 1 << 20;

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;

  private final String program =
      Stream.of("tofu", "terraform")
          .filter(name -> Command.succeeds(command(name, "-help")))
          .findFirst()
          .orElseGet(() -> abort("neither tofu nor terraform is installed"));

  private static ProcessBuilder command(String... words) {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("CHECKPOINT_DISABLE", "1");
    return builder;
  }

  private ProcessBuilder terraform(String... arguments) {
    List<String> words = new ArrayList<>(List.of(program, arguments[0], "-no-color"));
    words.addAll(List.of(arguments).subList(1, arguments.length));
    return command(words.toArray(String[]::new)).directory(directory.toFile());
  }

  private Command apply(int bytes) throws IOException {
    Files.writeString(directory.resolve("content"), "x".repeat(bytes));
    Command result = Command.run(terraform("apply", "-auto-approve").redirectErrorStream(true));
    return new Command(result.status(), result.printed().replaceAll("x{80,}", "x"));
  }

  private QuorateClient init(ClusterPlan plan) throws IOException {
    assumeTrue(!Access.isSecured(), "the recipe presents no credentials");
    Cluster cluster = nodes.processes(plan);
    cluster.awaitStreaming();
    String page = Files.readString(Path.of("../docs/build/recipes.md"));
    String backend = page.split("```hcl", 2)[1].split("```", 2)[0];
    Files.writeString(
        directory.resolve("main.tf"),
        backend.replace("http://127.0.0.1:8080", cluster.follower(1).url())
            + "output \"content\" {\n value = file(\"content\")\n sensitive = true\n}\n");
    Command.output(terraform("init"));
    return QuorateClient.connect(cluster.leader().url());
  }

  @Test
  void stateIsStoredOnlyUnderTheLock() throws Exception {
    try (QuorateClient client = init(ClusterPlan.of(1))) {
      try (FencedLock lock = client.lock(LOCK, Duration.ofMinutes(5))) {
        assertThat(apply(3).printed()).contains("Error acquiring the state lock", "412");
        assertThat(client.get(STATE)).isEmpty();
        lock.write(Operation.put("still-held", ""));
      }
      assertThat(apply(3).status()).isZero();
      assertThat(Command.output(terraform("output", "-raw", "content"))).isEqualTo("xxx");
      assertThat(client.get(LOCK)).isEmpty();
    }
  }

  @Test
  void killedRunKeepsItsLockUntilTheKeyIsDeleted() throws Exception {
    try (QuorateClient client = init(ClusterPlan.of(1))) {
      Files.writeString(directory.resolve("content"), "waits for approval");
      Process waiting = Command.start(terraform("apply"));
      try {
        Eventually.asserted(() -> assertThat(client.get(LOCK)).isPresent());
      } finally {
        waiting.destroyForcibly().waitFor();
      }
      assertThat(client.get(LOCK).orElseThrow().text()).contains("\"Who\"");
      assertThat(apply(3).printed()).contains("Error acquiring the state lock");
      client.delete(LOCK);
      assertThat(apply(3).status()).isZero();
    }
  }

  @Test
  void stateAboveTheDefaultLimitIsSavedLocally() throws IOException {
    try (QuorateClient client = init(ClusterPlan.of(1))) {
      assertThat(apply(2 * MIB).printed()).contains("Failed to save state");
      assertThat(directory.resolve("errored.tfstate")).exists();
      assertThat(client.get(STATE)).isEmpty();
    }
  }

  @Test
  void stateAboveOneMebibyteIsStoredWithALargerLimit() throws IOException {
    try (QuorateClient client = init(ClusterPlan.of(1).everywhere("MAX_VALUE_BYTES", "16777216"))) {
      assertThat(apply(2 * MIB).status()).isZero();
      assertThat(client.get(STATE).orElseThrow().value().length).isGreaterThan(2 * MIB);
      assertThat(Command.output(terraform("output", "-raw", "content")).length())
          .isEqualTo(2 * MIB);
    }
  }
}
