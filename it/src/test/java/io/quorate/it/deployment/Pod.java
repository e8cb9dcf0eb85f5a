package io.quorate.it.deployment;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.NodeAddress;

/**
 * A pod of the stateful set, including its replacements under the same name.
 *
 * @param port the local port that is forwarded to the pod
 */
record Pod(String name, PortForward port) implements NodeAddress, AutoCloseable {

  private static final int NODE_PORT = 8080;

  /** The pod with this number, which need not exist yet. */
  static Pod of(Kubernetes kubernetes, int number) {
    String name = "quorate-" + number;
    return new Pod(name, new PortForward(kubernetes, name, NODE_PORT));
  }

  /** The pod's volume claim, as a kubectl resource name. */
  String claim() {
    return "persistentvolumeclaim/data-" + name;
  }

  @Override
  public String url() {
    return Access.scheme() + name + ".quorate-nodes:" + NODE_PORT;
  }

  @Override
  public NodeClient client() {
    return new NodeClient(Access.scheme() + "127.0.0.1:" + port.number());
  }

  @Override
  public void close() {
    port.close();
  }
}
