package io.quorate.it.support.cluster;

import java.util.List;

/** A cluster led by one of its nodes, which need not be the configured leader. */
public record ClusterView(NodeHandle leader, List<NodeHandle> followers) implements Cluster {

  public ClusterView {
    followers = List.copyOf(followers);
  }
}
