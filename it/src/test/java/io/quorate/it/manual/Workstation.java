package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.cli.Installation;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.PortBlock;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The machine of a reader who has installed the archive. Its terminals share a working directory,
 * and use ten free ports in place of 8080 to 8089.
 */
public final class Workstation implements AutoCloseable {

  /** All digits of the ports but the last. */
  private final String ports = Integer.toString(PortBlock.next(10) / 10);

  private final List<Terminal> terminals = new ArrayList<>();
  private final Path directory;
  private final Installation installation;

  public Workstation(Path directory) throws IOException {
    this.directory = directory;
    installation = Installation.shared(directory);
    installation.set("QUORATE_URL", url(0));
    installation.set("HOME", directory.toString());
    installation.set("TMPDIR", directory.toString());
    for (String name : List.of("README.md", "docs")) {
      Files.createSymbolicLink(directory.resolve(name), installation.home().resolve(name));
    }
    // At a real terminal, curl shows no progress either.
    Files.writeString(directory.resolve(".curlrc"), "no-progress-meter\n");
    // Another copy of the archive must not train a class cache here, which would outlive the test.
    Files.createFile(directory.resolve(".cache"));
  }

  /** Opens a terminal, which is closed with this workstation at the latest. */
  public Terminal open() {
    return open(installation.script("exec bash"));
  }

  /** The same, with another environment. */
  Terminal open(ProcessBuilder bash) {
    Terminal terminal =
        new Terminal(bash)
            .replacing("127.0.0.1:808", "127.0.0.1:" + ports)
            .replacing("PORT=808", "PORT=" + ports);
    terminals.add(terminal);
    return terminal;
  }

  /** Makes the manual's commands restore and start this many nodes, on this workstation's ports. */
  Terminal withCluster(Terminal terminal, int nodes) {
    String followers = nodes == 6 ? "" : " --followers " + (nodes - 1);
    String numbers =
        IntStream.range(0, nodes).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    return terminal
        .replacing("0 1 2 3 4 5", numbers)
        .replacing("quorate cluster", "quorate cluster --port " + port(0) + followers);
  }

  /** Pastes a block that ends with {@code quorate cluster} into a new terminal. */
  Terminal startCluster(ShellBlock block, int nodes) {
    Terminal terminal = withCluster(open(), nodes);
    terminal.start(block, printed -> assertThat(printed).contains("Ctrl-C stops the cluster"));
    return terminal;
  }

  /** Waits until the node at this port is ready. */
  void awaitReady(int lastDigit) {
    Eventually.asserted(() -> assertThat(client(lastDigit).readiness().status()).isEqualTo(200));
  }

  /** Pastes a block that starts a node at this port, and waits until that node responds. */
  void startNode(Terminal terminal, ShellBlock block, int lastDigit) {
    terminal.start(
        block, printed -> assertThat(client(lastDigit).request("/livez").status()).isEqualTo(200));
  }

  String port(int lastDigit) {
    return ports + lastDigit;
  }

  String url(int lastDigit) {
    return "http://127.0.0.1:" + port(lastDigit);
  }

  NodeClient client(int lastDigit) {
    return new NodeClient(url(lastDigit));
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Puts a script with this name on the PATH, in place of a program that tests do not have. */
  void standIn(String program, String script) {
    Path file = directory.resolve("bin").resolve(program);
    Unchecked.run(() -> Files.writeString(file, "#!/bin/sh\n" + script));
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  @Override
  public void close() {
    terminals.forEach(Terminal::close);
  }
}
