package io.quorate.it.deployment;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.manual.Terminal;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Docker engines in namespaces, joined to one swarm. A switch connects them with each other and
 * with this machine, and with nothing else.
 */
final class Swarm implements AutoCloseable {

  /** How long to wait for the engines. */
  static final Duration WAIT_LIMIT = Duration.ofMinutes(6);

  private static final Path LOGS = Path.of("target", "nodes", "swarm");

  private final Path files;
  private final Namespaces hub;
  private final String subnet;
  private final List<Machine> machines = new ArrayList<>();

  /**
   * @param files an empty directory
   */
  Swarm(Path files) throws IOException {
    this.files = files;
    this.hub = new Namespaces(Files.createDirectories(LOGS).resolve("switch.log"));
    this.subnet = "10.231." + hub.id() % 256 + ".";
  }

  /** The reason why no swarm can run here, in one line; empty if one can. */
  static Optional<String> unavailableReason() {
    for (String program : List.of("docker --version", "dockerd --version", "ip -V")) {
      if (!Command.succeeds(new ProcessBuilder(program.split(" ", -1)))) {
        return Optional.of(program + " does not run here");
      }
    }
    return Namespaces.areAvailable()
        ? Optional.empty()
        : Optional.of("this user may not create namespaces");
  }

  /**
   * Starts machines that have this image. All are managers, so any of them accepts swarm commands.
   */
  List<Machine> start(List<String> names, String image) {
    hub.run("ip link add switch up type bridge");
    String own = "quorate" + hub.id();
    plug("test", own);
    ip("address add " + subnet + "254/24 dev " + own);
    ip("link set " + own + " up");
    for (String name : names) {
      Namespaces namespaces = new Namespaces(LOGS.resolve(name + ".log"));
      Machine machine =
          new Machine(name, subnet + (machines.size() + 1), files.resolve(name), namespaces);
      machines.add(machine);
      plug(name, "eth0 netns " + namespaces.id());
      machine.start();
    }
    String archive = files.resolve("image.tar").toString();
    Command.output(
        new ProcessBuilder(
            "docker", "--host", ContainerEngine.host(), "save", "-o", archive, image));
    for (Machine machine : machines) {
      Eventually.asserted(
          WAIT_LIMIT, () -> assertThat(Command.succeeds(machine.command("info"))).isTrue());
      machine.docker("load", "--input", archive);
    }
    Machine first = machines.get(0);
    first.docker("swarm", "init", "--advertise-addr", first.address());
    String token = first.docker("swarm", "join-token", "--quiet", "manager");
    for (Machine other : machines.subList(1, machines.size())) {
      other.docker("swarm", "join", "--token", token, first.address());
    }
    return List.copyOf(machines);
  }

  private void plug(String port, String device) {
    ip("link add name " + device + " type veth peer name " + port + " netns " + hub.id());
    hub.run("ip link set dev " + port + " up master switch");
  }

  private static void ip(String arguments) {
    Command.output(new ProcessBuilder(("ip " + arguments).split(" ", -1)));
  }

  /**
   * A shell in the checkout, whose {@code docker} controls the swarm. A second file of the stack
   * stands in for DNS.
   */
  Terminal terminal() throws IOException {
    String hosts =
        machines.stream()
            .map(one -> "'" + one.name() + ":" + one.address() + "'")
            .collect(joining(","));
    Path names =
        Files.writeString(
            files.resolve("names.yml"),
            "{version: '3.8', services: {node: {extra_hosts: [" + hosts + "]}}}");
    ProcessBuilder bash = new ProcessBuilder("bash").directory(Path.of("..").toFile());
    bash.environment().put("DOCKER_HOST", machines.get(0).host());
    bash.environment().put("NAMES", names.toString());
    return new Terminal(bash)
        .replacing(
            "docker-stack.yml", "docker-stack.yml --compose-file \"$NAMES\" --resolve-image=never");
  }

  /** Makes the switch silently drop all traffic from and to this machine. */
  void disconnect(Machine machine) {
    hub.run("ip link set dev " + machine.name() + " nomaster");
  }

  /** Reconnects the machine, and waits until it has stopped its old node and can run a new one. */
  void reconnect(Machine machine) {
    hub.run("ip link set dev " + machine.name() + " master switch");
    ProcessBuilder states =
        machine.command("node", "ls", "--format={{.Status}}").redirectErrorStream(true);
    Eventually.asserted(
        WAIT_LIMIT,
        () -> {
          assertThat(machine.docker("ps", "--quiet")).isEmpty();
          assertThat(Command.run(states).printed().lines()).containsOnly("Ready");
        });
  }

  /** Saves the nodes' logs, and shuts the machines down. */
  @Override
  public void close() {
    try {
      machines.forEach(Swarm::saveLogs);
    } finally {
      machines.parallelStream().map(Machine::namespaces).forEach(Namespaces::close);
      hub.close();
    }
  }

  private static void saveLogs(Machine machine) {
    for (String id : machine.docker("ps", "--all", "--quiet").lines().toList()) {
      Path log = LOGS.resolve(machine.name() + "-" + id + ".log");
      Command.run(
          machine.command("logs", id).redirectErrorStream(true).redirectOutput(log.toFile()));
    }
  }
}
