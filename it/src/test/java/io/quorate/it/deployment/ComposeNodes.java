package io.quorate.it.deployment;

import io.quorate.it.manual.OperatedCluster;
import io.quorate.it.manual.RepairRunbook;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.manual.Workstation;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The six nodes of a Compose project, for the runbooks. */
final class ComposeNodes implements OperatedCluster, AutoCloseable {
  static final String REBUILD = "docker compose stop";

  private static final String DATA_DIR = "/var/lib/quorate";

  private final ComposeProject project;
  private final List<Terminal> terminals = new ArrayList<>();
  private final Terminal shell;

  /** The PATH on which the command {@code quorate} is installed. */
  private final String path;

  ComposeNodes(ComposeProject project, Workstation workstation) {
    this.project = project;
    this.path = workstation.open().type("echo \"$PATH\"").strip();
    this.shell = project.terminal();
    terminals.add(shell);
  }

  @Override
  public int size() {
    return 6;
  }

  @Override
  public NodeClient client(int node) {
    return project.client(node);
  }

  @Override
  public void kill(int node) {
    project.compose("kill", service(node));
  }

  @Override
  public void start(int node) {
    project.compose("start", service(node));
  }

  @Override
  public void wipe(int node) {
    project.compose(
        "run",
        "--rm",
        "--no-deps",
        "-T",
        "--entrypoint=find",
        service(node),
        DATA_DIR,
        "-mindepth",
        "1",
        "-delete");
  }

  @Override
  public void createFile(int node, String name) {
    project.compose("exec", "-T", service(node), "touch", DATA_DIR + "/" + name);
  }

  @Override
  public Path dataOf(int node) {
    Path copy = Unchecked.get(() -> Files.createTempDirectory(project.directory(), "data-"));
    // Compose 1 has no cp.
    String container = Objects.requireNonNull(project.containers().get(service(node))).getId();
    shell.type("docker cp " + container + ":" + DATA_DIR + "/. '" + copy + "'");
    return copy;
  }

  @Override
  public ShellBlock rebuild() {
    return ShellBlock.of(RepairRunbook.PAGE, REBUILD);
  }

  @Override
  public Terminal openForRebuildOf(int node) {
    return open().replacing("follower-3", service(node));
  }

  @Override
  public Terminal open() {
    Terminal terminal = project.terminal();
    terminals.add(terminal);
    terminal.type("export PATH='" + path + "' JAVA_HOME='" + System.getProperty("java.home") + "'");
    return connect(terminal);
  }

  private static String service(int node) {
    return node == 0 ? "leader" : "follower-" + node;
  }

  @Override
  public void close() {
    terminals.forEach(Terminal::close);
  }
}
