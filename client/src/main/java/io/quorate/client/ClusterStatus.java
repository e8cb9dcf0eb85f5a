package io.quorate.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The state of a cluster, as its leader sees it. If the client cannot reach a leader, it lists the
 * nodes that it can.
 *
 * @param failuresTolerated how many more nodes may fail before writes stop; empty if no leader has
 *     said so
 * @param reason why, in one sentence
 * @param zones the zones that have a voter, in the order of their names
 * @param problems what an operator should fix
 * @param uninspected the IDs of running voters whose own problems were requested, but are unknown:
 *     the client cannot reach them
 */
public record ClusterStatus(
    List<Node> nodes,
    long epoch,
    OptionalInt failuresTolerated,
    String reason,
    List<Zone> zones,
    List<Problem> problems,
    List<String> uninspected) {
  /**
   * One node.
   *
   * @param role {@code leader}, {@code follower} or {@code learner}
   * @param state {@code serving} or {@code not_serving} for the leader; {@code streaming}, {@code
   *     catching_up}, {@code starting} or {@code probing} for others, or {@code unknown}
   * @param lag how many writes it has not acknowledged; empty if that is not known
   * @param problem why it is excluded from write quorums; empty if it is not
   * @param downtime empty unless the leader cannot reach it
   * @param zone empty if it has none
   */
  public record Node(
      String id,
      String url,
      String role,
      String state,
      OptionalLong lag,
      String problem,
      Optional<Downtime> downtime,
      String zone) {

    /** A node without a zone. */
    public Node(
        String id,
        String url,
        String role,
        String state,
        OptionalLong lag,
        String problem,
        Optional<Downtime> downtime) {
      this(id, url, role, state, lag, problem, downtime, "");
    }

    /** A node that is not known to be down. */
    public Node(
        String id, String url, String role, String state, OptionalLong lag, String problem) {
      this(id, url, role, state, lag, problem, Optional.empty());
    }
  }

  /**
   * How long a node has not responded to the leader.
   *
   * @param lowerBound whether the node was already down when the leader's epoch began
   */
  public record Downtime(Duration duration, boolean lowerBound) {}

  /**
   * One zone.
   *
   * @param available how many of its voters the leader can use, itself included
   * @param writableWithout whether enough nodes and zones for default writes, and for an election
   *     if the leader is there, would be left after its loss
   */
  public record Zone(String name, int available, boolean writableWithout) {}

  /**
   * Something that an operator should fix.
   *
   * @param node the id of the node that reports it
   * @param kind such as {@code store_nearly_full}; later releases may add kinds
   * @param warning whether the cluster still works in full, as with a certificate that expires soon
   */
  public record Problem(String node, String kind, String detail, String remedy, boolean warning) {}

  /** Copies the lists. */
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    zones = List.copyOf(zones);
    problems = List.copyOf(problems);
    uninspected = List.copyOf(uninspected);
  }

  /** A status without uninspected nodes. */
  public ClusterStatus(
      List<Node> nodes,
      long epoch,
      OptionalInt failuresTolerated,
      String reason,
      List<Zone> zones,
      List<Problem> problems) {
    this(nodes, epoch, failuresTolerated, reason, zones, problems, List.of());
  }

  /** The state of a cluster without problems. */
  public ClusterStatus(
      List<Node> nodes,
      long epoch,
      OptionalInt failuresTolerated,
      String reason,
      List<Zone> zones) {
    this(nodes, epoch, failuresTolerated, reason, zones, List.of());
  }

  /** The state of a cluster without zones. */
  public ClusterStatus(List<Node> nodes, long epoch, OptionalInt failuresTolerated, String reason) {
    this(nodes, epoch, failuresTolerated, reason, List.of());
  }

  /** Whether a leader that accepts writes has responded. */
  public boolean hasLeader() {
    return nodes.stream().anyMatch(node -> node.state().equals("serving"));
  }
}
