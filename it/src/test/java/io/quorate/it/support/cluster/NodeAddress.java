package io.quorate.it.support.cluster;

import io.quorate.it.support.client.NodeClient;

/** The addresses of one node, for its peers and for tests. */
public interface NodeAddress {

  String name();

  /** The URL at which peers reach the node. The URL is stable across restarts. */
  String url();

  /** A client on this machine, which may use another address than the other nodes do. */
  NodeClient client();
}
