package io.quorate.it.undo;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.NodeAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that starts continuous backups for one test, and kills them afterwards. Their
 * output is kept beside the nodes' logs, and is printed if the test fails.
 */
final class BackupProcesses implements AfterEachCallback {

  private final Nodes nodes;
  private final List<BackupProcess> started = new ArrayList<>();

  BackupProcesses(Nodes nodes) {
    this.nodes = nodes;
  }

  /** A folder that does not exist yet. */
  BackupFolder folder() {
    return new BackupFolder(nodes.directory().resolve("backups"));
  }

  /** Starts a backup of these nodes, and does not wait. */
  BackupProcess start(BackupFolder folder, List<? extends NodeAddress> cluster, String... flags) {
    return start(folder, Commands.variables(cluster), flags);
  }

  BackupProcess start(BackupFolder folder, Map<String, String> variables, String... flags) {
    Path log = nodes.directory().resolve("backup-" + (started.size() + 1));
    var backup = new BackupProcess(folder, variables, List.of(flags), log);
    started.add(backup);
    return backup;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    started.forEach(BackupProcess::kill);
    if (context.getExecutionException().isPresent()) {
      started.forEach(backup -> System.out.println("---- backup\n" + backup.printed()));
    }
    started.clear();
  }
}
