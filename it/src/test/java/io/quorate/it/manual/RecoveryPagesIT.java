package io.quorate.it.manual;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The pages on troubleshooting, repair and disaster recovery, on three nodes. {@code
 * ComposeRecoveryIT} follows them on six.
 */
final class RecoveryPagesIT {
  private static final ClusterPlan THREE_NODES =
      ClusterPlan.withDisks(2).withElections().with("WRITE_QUORUM", "auto");

  @RegisterExtension private final Nodes nodes = new Nodes();
  @AutoClose private final Workstation workstation;

  RecoveryPagesIT(@TempDir Path directory) throws IOException {
    workstation = new Workstation(directory);
  }

  @Test
  @Runs(page = TroubleshootingRunbook.PAGE)
  @Runs(
      page = RepairRunbook.PAGE,
      blocks = {
        RepairRunbook.STATUS,
        RepairRunbook.LOWER_QUORUM,
        RepairRunbook.RESET_QUORUM,
        RepairRunbook.PROMOTE
      })
  void commandsFindEachCauseAndEndAnOutage() {
    OperatedCluster cluster =
        start(
            THREE_NODES
                .everywhere("FAILOVER", "manual")
                .everywhere("AUDIT_PREFIXES", TroubleshootingRunbook.AUDITED));

    new TroubleshootingRunbook(cluster).follow();
    new RepairRunbook(cluster).follow();
  }

  @Test
  @Runs(page = DisasterRunbook.PAGE)
  @Runs(page = RepairRunbook.PAGE, blocks = SystemdStandIns.REBUILD)
  void eachRecoveryLosesOnlyWhatThePageSays() {
    new DisasterRunbook(start(THREE_NODES), nodes).follow();
  }

  private OperatedCluster start(ClusterPlan plan) {
    return new SystemdStandIns(nodes.processes(plan), workstation);
  }
}
