package io.quorate.it.deployment;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A machine of a {@link Swarm} with its Docker engine, and the node that may run there.
 *
 * @param files the directory of the engine's data and its socket
 */
record Machine(String name, String address, Path files, Namespaces namespaces)
    implements NodeAddress {

  private static final int PORT = 8080;

  /**
   * Starts the engine, once the machine has its network device. The engine needs the sysfs of its
   * own network namespace, with cgroups mounted, and must not see the files of another engine.
   */
  void start() {
    namespaces.run(
        String.format(
            Locale.ROOT,
            """
      mkdir -p '%3$s'
      hostname %1$s
      ip address add %2$s/24 dev eth0
      ip link set eth0 up
      mount -t tmpfs none /run
      mkdir /run/cgroup
      mount --rbind /sys/fs/cgroup /run/cgroup
      mount -t sysfs none /sys
      mount --move /run/cgroup /sys/fs/cgroup
      mount -t tmpfs none /etc/docker || true
      dockerd --data-root '%3$s/data' --host 'unix://%3$s/socket' --dns 127.0.0.1 \\
        --exec-opt native.cgroupdriver=cgroupfs &
      trap "kill $!; wait; rm -rf '%3$s/data'" EXIT
      """,
            name,
            address,
            files));
  }

  /** Runs a Docker command that must succeed, and returns its output. */
  String docker(String... arguments) {
    return Command.output(command(arguments)).strip();
  }

  /** The address of this machine's engine. */
  String host() {
    return "unix://" + files + "/socket";
  }

  /** Builds a Docker command for this engine. */
  ProcessBuilder command(String... arguments) {
    List<String> command = new ArrayList<>(List.of("docker", "--host=" + host()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** The images of the containers that run here and are healthy. */
  List<String> healthyImages() {
    return docker("ps", "--filter=health=healthy", "--format={{.Image}}").lines().toList();
  }

  @Override
  public String url() {
    return "http://" + name + ":" + PORT;
  }

  @Override
  public NodeClient client() {
    return new NodeClient("http://" + address + ":" + PORT);
  }
}
