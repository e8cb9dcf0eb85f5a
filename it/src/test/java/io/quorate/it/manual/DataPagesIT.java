package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.Nodes;
import io.quorate.it.cli.Etcd;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The pages on undo and on import, on three nodes. */
final class DataPagesIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @AutoClose private final Workstation workstation;

  DataPagesIT(@TempDir Path directory) throws IOException {
    workstation = new Workstation(directory);
  }

  @Test
  @Runs(page = UndoRunbook.PAGE)
  void undoBringsBackTheDeletedKeysAndPrintsWhatThePageShows() {
    NodeClient leader = nodes.processes(ClusterPlan.withDisks(2)).leader().client();
    UndoRunbook runbook = new UndoRunbook(workstation, leader);

    runbook.follow();

    DiskDirectory disk = new DiskDirectory(workstation.file("restored"));
    ProcessNode restored = nodes.unstarted("restored", Map.of("ROLE", "leader"), disk);
    restored.start();
    for (NodeClient node : List.of(leader, restored.client())) {
      Eventually.asserted(() -> assertThat(node.value("config/limits", "")).contains("100"));
      assertThat(node.value("config/name", "")).contains("shop");
      assertThat(node.status().path("keys").asInt()).isEqualTo(2);
    }

    assumeTrue(
        Command.succeeds(new ProcessBuilder("sh", "-c", "command -v rsync && command -v rclone")),
        "rsync or rclone is not installed");
    runbook.copyFolder();
  }

  @Test
  @Runs(page = ImportRunbook.PAGE)
  void importOverwritesNothingAfterAFailedStep() throws IOException {
    assumeTrue(Etcd.isInstalled(), "etcd is not installed");
    NodeClient leader = nodes.processes(ClusterPlan.of(2)).leader().client();
    ImportRunbook runbook = new ImportRunbook(workstation, leader);

    NodeClient source = nodes.process("source", Map.of("ROLE", "leader")).client();
    runbook.copyFrom(source);
    runbook.refreshStagingFrom(source);
    try (Etcd etcd = new Etcd(nodes.directory())) {
      etcd.control("put", "etcd/key", "imported");
      runbook.importFromEtcd(etcd.url());
    }
    runbook.importFromOtherFormats();
    runbook.syncNightly();
  }
}
