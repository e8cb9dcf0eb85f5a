package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The client examples of docs/start/tutorial.md, run as described there, against a follower. */
@Tag("tls")
final class ClientExamplesIT {

  private static final Path EXAMPLES = Path.of("../docs/examples").toAbsolutePath().normalize();

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void javaExampleRuns() throws Exception {
    check(List.of(Jars.java(), EXAMPLES.resolve("Client.java").toString()));
  }

  private void check(List<String> client) throws Exception {
    ProcessCluster cluster = nodes.processes(ClusterPlan.of(2));
    List<String> command = new ArrayList<>(client);
    command.add(cluster.follower(1).url());
    Path printed = nodes.directory().resolve("client.out");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(printed.toFile());
    builder.environment().putAll(Access.commandEnvironment());
    Process process = Command.start(builder);
    boolean ended = process.waitFor(60, TimeUnit.SECONDS);
    process.destroyForcibly();
    assertThat(Files.readString(printed))
        .isEqualToNormalizingNewlines(
            """
            200 {"key":"greeting","version":1,"epoch":1,"acks":2,"required":2}
            200 hello
            visits: 1
            """);
    assertThat(ended).isTrue();
    assertThat(process.exitValue()).isZero();
  }
}
