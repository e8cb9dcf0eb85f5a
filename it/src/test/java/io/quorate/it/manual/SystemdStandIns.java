package io.quorate.it.manual;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Processes in place of machines with systemd. {@code ssh} runs its command here, and {@code
 * systemctl stop} ends a process. After {@code systemctl start}, the test starts the node.
 */
final class SystemdStandIns implements OperatedCluster {
  static final String REBUILD = "systemctl stop";

  private static final String SYSTEMCTL =
      """
      if [ "$1" = stop ]; then
        while kill "$NODE_PID" 2>/dev/null; do sleep 0.2; done
      fi
      """;

  private final ProcessCluster cluster;
  private final Workstation workstation;

  SystemdStandIns(ProcessCluster cluster, Workstation workstation) {
    this.cluster = cluster;
    this.workstation = workstation;
    workstation.standIn("ssh", "shift; exec sh -c \"$*\"\n");
    workstation.standIn("systemctl", SYSTEMCTL);
  }

  @Override
  public int size() {
    return cluster.nodes().size();
  }

  @Override
  public NodeClient client(int node) {
    return process(node).client();
  }

  @Override
  public void kill(int node) {
    process(node).kill();
  }

  @Override
  public void start(int node) {
    if (!process(node).isRunning()) {
      process(node).start();
    }
  }

  @Override
  public void wipe(int node) {
    process(node).wipe();
  }

  @Override
  public void createFile(int node, String name) {
    Unchecked.run(() -> Files.createFile(dataOf(node).resolve(name)));
  }

  @Override
  public Path dataOf(int node) {
    return process(node).disk().path();
  }

  @Override
  public ShellBlock rebuild() {
    return ShellBlock.of(RepairRunbook.PAGE, REBUILD);
  }

  /** As under systemd, the command reaches the data directory through a link. */
  @Override
  public Terminal openForRebuildOf(int node) {
    String link = "state-of-" + node;
    Unchecked.run(() -> Files.createSymbolicLink(workstation.file(link), dataOf(node)));
    Terminal terminal = open().replacing("/var/lib/quorate", link);
    terminal.type("export NODE_PID=" + process(node).processId());
    return terminal;
  }

  @Override
  public Terminal open() {
    return connect(workstation.open());
  }

  private ProcessNode process(int node) {
    return node == 0 ? cluster.leader() : cluster.follower(node);
  }
}
