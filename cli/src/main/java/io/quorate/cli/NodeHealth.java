package io.quorate.cli;

import io.quorate.client.ClusterStatus;
import io.quorate.command.Formats;

/** A node's state in the words of an operator instead of those of the replication protocol. */
record NodeHealth(ClusterStatus.Node node) {
  String state() {
    if (node.downtime().isPresent()) {
      return describe(node.downtime().get());
    }
    if (node.state().equals("probing")) {
      return node.problem().isEmpty() ? "connecting" : "excluded";
    }
    return node.state();
  }

  /** The leader does not know what a node holds that it cannot replicate to. */
  String lag() {
    boolean known = node.downtime().isEmpty() && !node.state().equals("probing") && !isStarting();
    return known && node.lag().isPresent() ? Long.toString(node.lag().getAsLong()) : "-";
  }

  /** A learner that is catching up does not degrade the cluster, because no quorum counts on it. */
  boolean isDegraded() {
    boolean current = node.state().equals("serving") || node.state().equals("streaming");
    return node.downtime().isPresent()
        || !node.problem().isEmpty()
        || !(current || node.role().equals("learner"));
  }

  private boolean isStarting() {
    return node.state().equals("starting");
  }

  String summary() {
    if (isStarting()) {
      return node.id() + " is starting";
    }
    return node.id()
        + " is "
        + state().replace('_', ' ')
        + (node.problem().isEmpty()
            ? ""
            : (" and " + node.problem()).replace(" and is unreachable:", ":"));
  }

  private static String describe(ClusterStatus.Downtime downtime) {
    if (downtime.duration().isZero()) {
      return "down";
    }
    return "down for "
        + Formats.rounded(downtime.duration())
        + (downtime.lowerBound() ? " or more" : "");
  }
}
