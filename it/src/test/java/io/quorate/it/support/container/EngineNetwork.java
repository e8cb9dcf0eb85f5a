package io.quorate.it.support.container;

import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A container network that belongs to one cluster. */
public final class EngineNetwork {

  private static final AtomicInteger NUMBER = new AtomicInteger();
  private static final int ATTEMPTS = 5;

  private final String id;
  private final String subnet;

  private EngineNetwork(String id) {
    this.id = id;
    this.subnet = subnetOf(id);
  }

  /** Creates the network of the published ports. Nodes have no DNS names on this network. */
  public static EngineNetwork forClients() {
    return new EngineNetwork(create(false, null));
  }

  /**
   * Creates an internal network for traffic between nodes. Fixed addresses require an explicit
   * subnet, so a throwaway network is created first, to have the engine pick a free subnet.
   */
  public static EngineNetwork forPeers() {
    for (int attempt = 1; ; attempt++) {
      String throwaway = create(true, null);
      String subnet = subnetOf(throwaway);
      ContainerEngine.removeNetwork(throwaway);
      try {
        return new EngineNetwork(create(true, subnet));
      } catch (DockerException takenMeanwhile) {
        if (attempt == ATTEMPTS) {
          throw takenMeanwhile;
        }
      }
    }
  }

  private static String create(boolean internal, @Nullable String subnet) {
    CreateNetworkCmd create =
        ContainerEngine.client()
            .createNetworkCmd()
            .withName("quorate-it-" + ContainerEngine.RUN + "-" + NUMBER.incrementAndGet())
            .withDriver("bridge")
            .withInternal(internal)
            .withLabels(ContainerEngine.LABELS);
    if (subnet != null) {
      create.withIpam(new Network.Ipam().withConfig(new Network.Ipam.Config().withSubnet(subnet)));
    }
    return ContainerEngine.create(() -> create.exec().getId());
  }

  private static String subnetOf(String network) {
    return ContainerEngine.client()
        .inspectNetworkCmd()
        .withNetworkId(network)
        .exec()
        .getIpam()
        .getConfig()
        .stream()
        .map(Network.Ipam.Config::getSubnet)
        .filter(cidr -> cidr.indexOf('.') > 0)
        .findFirst()
        .orElseThrow();
  }

  String id() {
    return id;
  }

  /** Connects a container under a name, at an address that the engine picks. */
  void connect(String container, String name) {
    connect(container, new ContainerNetwork().withAliases(name));
  }

  /** Connects a container under a name, at this address. */
  void connectAt(String address, String container, String name) {
    connect(
        container,
        new ContainerNetwork()
            .withAliases(name)
            .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address)));
  }

  private void connect(String container, ContainerNetwork endpoint) {
    ContainerEngine.client()
        .connectToNetworkCmd()
        .withNetworkId(id)
        .withContainerId(container)
        .withContainerNetwork(endpoint)
        .exec();
  }

  void disconnect(String container) {
    ContainerEngine.client()
        .disconnectFromNetworkCmd()
        .withNetworkId(id)
        .withContainerId(container)
        .exec();
  }

  public boolean isConnected(String container) {
    return endpoint(container) != null;
  }

  /** The address of the container on this network. */
  public String addressOf(String container) {
    return Objects.requireNonNull(endpoint(container), "the container is not connected")
        .getIpAddress();
  }

  private @Nullable ContainerNetwork endpoint(String container) {
    return ContainerEngine.client()
        .inspectContainerCmd(container)
        .exec()
        .getNetworkSettings()
        .getNetworks()
        .values()
        .stream()
        .filter(network -> id.equals(network.getNetworkID()))
        .findFirst()
        .orElse(null);
  }

  /** An address near the end of the subnet. The engine assigns addresses from the lowest up. */
  public String addressFromTheEnd(int number) {
    int slash = subnet.indexOf('/');
    long first = 0;
    for (String part : subnet.substring(0, slash).split("\\.", -1)) {
      first = (first << 8) | Integer.parseInt(part);
    }
    long last = first + (1L << (32 - Integer.parseInt(subnet.substring(slash + 1)))) - 1;
    long address = last - 1 - number;
    return ((address >> 24) & 0xff)
        + "."
        + ((address >> 16) & 0xff)
        + "."
        + ((address >> 8) & 0xff)
        + "."
        + (address & 0xff);
  }

  /** Removes the network, once the last container has left it. */
  public void remove() {
    ContainerEngine.removeNetwork(id);
  }
}
