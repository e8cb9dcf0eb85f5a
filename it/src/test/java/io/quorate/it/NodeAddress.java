package io.quorate.it;

/** The addresses of one node, for its peers and for tests. */
interface NodeAddress {

  String name();

  /** The URL at which peers reach the node. The URL is stable across restarts. */
  String url();

  /** A client on this machine, which may use another address than the other nodes do. */
  NodeClient client();
}
