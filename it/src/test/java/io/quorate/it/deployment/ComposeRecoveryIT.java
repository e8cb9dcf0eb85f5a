package io.quorate.it.deployment;

import io.quorate.it.Nodes;
import io.quorate.it.manual.DisasterRunbook;
import io.quorate.it.manual.RepairRunbook;
import io.quorate.it.manual.Runs;
import io.quorate.it.manual.TroubleshootingRunbook;
import io.quorate.it.manual.Workstation;
import io.quorate.it.support.container.EngineCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.TestAbortedException;

/** The pages on troubleshooting, repair and disaster recovery, on Compose's six nodes. */
@Tag("containers")
@Tag("soak")
@ExtendWith(EngineCondition.class)
@Isolated("all tests of a run have the same Compose project")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
final class ComposeRecoveryIT {
  @RegisterExtension private final Nodes spareMachines = new Nodes();

  @Test
  @Runs(page = TroubleshootingRunbook.PAGE)
  @Runs(page = DisasterRunbook.PAGE)
  @Runs(
      page = RepairRunbook.PAGE,
      blocks = {
        RepairRunbook.STATUS,
        RepairRunbook.LOWER_QUORUM,
        RepairRunbook.RESET_QUORUM,
        RepairRunbook.PROMOTE,
        ComposeNodes.REBUILD
      })
  void eachRecoveryLosesOnlyWhatThePagesSay(
      @TempDir(factory = ComposeIT.InTarget.class) Path scratch, @TempDir Path home)
      throws IOException {
    try (ComposeProject project =
            new ComposeProject(
                Files.createDirectory(scratch.resolve("clone")),
                ComposeProject.command()
                    .orElseThrow(() -> new TestAbortedException("Compose is not installed")));
        Workstation workstation = new Workstation(home);
        ComposeNodes cluster = new ComposeNodes(project, workstation)) {
      project.setVariable("AUDIT_PREFIXES", TroubleshootingRunbook.AUDITED);
      project.setVariable("FAILOVER", "manual");
      project.compose("up", "--build", "--detach");
      cluster.awaitReady(cluster.nodes());
      new TroubleshootingRunbook(cluster).follow();
      new RepairRunbook(cluster).follow();

      project.compose("down", "--volumes");
      project.setVariable("FAILOVER", "");
      project.compose("up", "--detach");
      cluster.awaitReady(cluster.nodes());
      new DisasterRunbook(cluster, spareMachines).follow();
    }
  }
}
