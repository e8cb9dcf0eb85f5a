package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.node.Relay;
import io.quorate.node.Relay.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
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
    Cluster cluster = start(plan);
    init(cluster.follower(1).url());
    return QuorateClient.connect(cluster.leader().url());
  }

  private Cluster start(ClusterPlan plan) {
    assumeTrue(!Access.isSecured(), "the recipe presents no credentials");
    Cluster cluster = nodes.processes(plan);
    cluster.awaitStreaming();
    return cluster;
  }

  private void init(String url) throws IOException {
    String page = Files.readString(Path.of("../docs/build/recipes.md"));
    String backend = page.split("```hcl", 2)[1].split("```", 2)[0];
    Files.writeString(
        directory.resolve("main.tf"),
        backend.replace("http://127.0.0.1:8080", url)
            + "output \"content\" {\n value = file(\"content\")\n sensitive = true\n}\n");
    Command.output(terraform("init"));
  }

  @Test
  void unlockWhoseResponseIsLostSparesTheNextLock() throws IOException {
    String url = start(ClusterPlan.of(1)).leader().url();
    try (QuorateClient client = QuorateClient.connect(url)) {
      var unlocks = new AtomicInteger();
      var lost = new AtomicBoolean();
      Function<String, Action> loseFirstUnlock =
          message -> {
            if (message.startsWith("DELETE ")) {
              unlocks.incrementAndGet();
            } else if (message.startsWith("HTTP/") && unlocks.get() > 0 && !lost.getAndSet(true)) {
              client.write(Operation.put(LOCK, "next run").ifAbsent());
              return Action.DROP;
            }
            return Action.FORWARD;
          };
      try (var proxy = new Relay(url, loseFirstUnlock)) {
        init(proxy.url());
        apply(3);
      }
      assertThat(client.get(LOCK).map(KeyValue::text)).contains("next run");
      assertThat(unlocks).hasValue(1);
    }
  }

  @Test
  void runWaitsForTheLock() throws IOException {
    String url = start(ClusterPlan.of(1)).leader().url();
    try (QuorateClient client = QuorateClient.connect(url)) {
      var overtaken = new AtomicBoolean();
      Function<String, Action> lockFirst =
          message -> {
            if (message.startsWith("PUT /v1/kv/" + LOCK)) {
              client.write(Operation.put(LOCK, "other run").ttl(Duration.ofSeconds(3)));
              overtaken.set(true);
            }
            return Action.FORWARD;
          };
      try (var proxy = new Relay(url, lockFirst)) {
        init(proxy.url());
        assertThat(apply(3).status()).isZero();
      }
      assertThat(overtaken).isTrue();
    }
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
