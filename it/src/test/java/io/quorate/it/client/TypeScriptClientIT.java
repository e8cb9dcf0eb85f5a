package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.TypeScript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the tests in typescript/test, with a cluster of which they know only a follower. */
@Tag("tls")
final class TypeScriptClientIT {
  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void testsOfTheTypeScriptClientPass() {
    ProcessBuilder tests =
        TypeScript.command("node", "--test-reporter=tap", "build/test/cluster.js");

    Command result = Command.run(withCluster(tests).redirectErrorStream(true));

    assertThat(result.status()).as(result.printed()).isZero();
    assertThat(result.printed()).containsPattern("# pass [1-9]");
  }

  @ParameterizedTest
  @Tag("soak")
  @Timeout(900)
  @EnumSource
  void portableTestPassesAndTheProcessEnds(JavaScriptRuntime runtime) {
    ProcessBuilder test = TypeScript.command().command(runtime.command("build/test/runtime.js"));

    assertThat(Command.output(withCluster(test))).isEqualToIgnoringNewLines("passed");
  }

  private ProcessBuilder withCluster(ProcessBuilder tests) {
    Cluster cluster = nodes.processes(ClusterPlan.of(1));
    cluster.awaitStreaming();
    tests.environment().put("QUORATE_URL", cluster.follower(1).url());
    return tests;
  }
}
