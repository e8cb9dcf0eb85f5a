package io.quorate.it.support.container;

import io.quorate.it.support.client.Access;
import java.util.List;
import org.testcontainers.containers.GenericContainer;

/**
 * The name, ports and networks of a node in a container.
 *
 * @param port the port that the node listens on
 * @param hostPort the host port at which {@code port} is published
 * @param clientNetwork the network of the published port
 * @param peerNetworks the networks on which peers reach the node by name
 */
record ContainerEndpoint(
    String name,
    int port,
    int hostPort,
    EngineNetwork clientNetwork,
    List<EngineNetwork> peerNetworks) {

  /** A container of the node's image, with these ports and networks once it is started. */
  GenericContainer<?> container() {
    return new MultiNetworkContainer(this)
        .withEnv("PORT", Integer.toString(port))
        .withEnv("NODE_ID", name + ":" + port)
        .withEnv("ADVERTISE_URL", clientUrl())
        .withNetworkMode(clientNetwork.id());
  }

  /** The URL at which peers reach the node. */
  String url() {
    return Access.scheme() + name + ":" + port;
  }

  /** The URL at which the host reaches the node. */
  String clientUrl() {
    return Access.scheme() + "127.0.0.1:" + hostPort;
  }

  /**
   * A container that joins its peer networks before it starts. The engine accepts only one network
   * at creation.
   */
  private static final class MultiNetworkContainer extends GenericContainer<MultiNetworkContainer> {

    private final ContainerEndpoint endpoint;

    MultiNetworkContainer(ContainerEndpoint endpoint) {
      super(NodeImage.name());
      this.endpoint = endpoint;
    }

    @Override
    protected void containerIsCreated(String id) {
      endpoint.peerNetworks().forEach(network -> network.connect(id, endpoint.name()));
    }
  }
}
