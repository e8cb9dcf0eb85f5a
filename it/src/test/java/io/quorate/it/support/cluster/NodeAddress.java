package io.quorate.it.support.cluster;

import io.quorate.it.support.client.NodeClient;
import java.util.OptionalInt;

/** The addresses of one node, for its peers and for tests. */
public interface NodeAddress {

  String name();

  /** The URL at which peers reach the node. The URL is stable across restarts. */
  String url();

  /** A client on this machine, which may use another address than the other nodes do. */
  NodeClient client();

  /**
   * How often the test may have taken the node's data away. Empty if something other than the test
   * manages the node's disk. Any thread.
   */
  default OptionalInt dataLosses() {
    return OptionalInt.empty();
  }
}
