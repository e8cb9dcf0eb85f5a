package io.quorate.it.undo;

import io.quorate.it.support.cluster.ClusterPlan;

/** A cluster of one node, for the tests that need no failover. */
final class SingleNode {

  static final ClusterPlan PLAN = ClusterPlan.of(0).everywhere("ROLE", "leader");

  private SingleNode() {}
}
