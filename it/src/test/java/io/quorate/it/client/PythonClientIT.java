package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Python;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the tests in python/tests, with a cluster of which they know only a follower. */
@Tag("tls")
final class PythonClientIT {
  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void testsOfThePythonClientPass() {
    ProcessBuilder tests = Python.command("-m", "unittest", "discover", "-s", "tests");
    Cluster cluster = nodes.processes(ClusterPlan.of(1));
    cluster.awaitStreaming();
    tests.environment().put("TEST_CLUSTER_URL", cluster.follower(1).url());

    Command result = Command.run(tests.redirectErrorStream(true));

    assertThat(result.status()).as(result.printed()).isZero();
    assertThat(result.printed()).doesNotContain("skipped", "Ran 0 tests");
  }
}
