package io.quorate.peer.link;

import io.quorate.core.Node;
import io.quorate.core.identity.ClusterIdentity;

/** The values of the cluster header in requests to one node. Owned by the core's loop. */
final class ClusterHeaders {

  private final Node core;
  private final String to;
  private long briefId;
  private String brief = "";

  /**
   * @param to the URL by which the core knows the node
   */
  ClusterHeaders(Node core, String to) {
    this.core = core;
    this.to = to;
  }

  String full() {
    return core.guard().requestHeader(to, System.nanoTime()).text();
  }

  /** For appends, which name a process that a heartbeat has checked: a binding ID is enough. */
  String brief() {
    ClusterIdentity identity = core.state().clusterIdentity().get();
    if (!identity.isBinding()) {
      return full();
    }
    if (identity.id() != briefId) {
      briefId = identity.id();
      brief = identity.hex();
    }
    return brief;
  }
}
