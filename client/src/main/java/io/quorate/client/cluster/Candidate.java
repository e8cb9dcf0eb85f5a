package io.quorate.client.cluster;

import io.quorate.client.http.NodeUrl;
import org.jspecify.annotations.Nullable;

/**
 * An address at which a node may be. Seen from the client, an address that a node has reported can
 * belong to any other server.
 *
 * @param id the node that is expected there; null if the user has given the address
 * @param clusterId the cluster that is expected there; null if that is not known
 */
record Candidate(NodeUrl url, @Nullable String id, @Nullable String clusterId) {
  static Candidate given(NodeUrl url) {
    return new Candidate(url, null, null);
  }

  boolean isGiven() {
    return id == null;
  }

  /** Whether the node that has responded at this address belongs to the cluster. */
  boolean accepts(NodeReport found) {
    String foundCluster = found.status().getString("cluster_id");
    return (clusterId != null && foundCluster != null)
        ? clusterId.equals(foundCluster)
        : id == null || id.equals(found.id());
  }
}
