package io.quorate.it.support.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.loadgen.history.HistoryChecker;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Checks a client history and the final state of the nodes against the consistency guarantees. */
public final class HistoryAssertions {

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int MAX_REPORTED_VIOLATIONS = 10;

  private HistoryAssertions() {}

  /** Runs the leader's convergence check, and then checks the history. */
  public static void assertConvergedAndConsistent(Cluster cluster, History history) {
    Replicas.assertConverged(cluster);
    assertConsistent(cluster, history);
  }

  /** Reads every written key from each node, and checks these reads together with the history. */
  public static void assertConsistent(Cluster cluster, History history) {
    assertConsistent(cluster.nodes(), history);
  }

  /** The same, for those nodes of a cluster that still run. */
  public static void assertConsistent(List<? extends NodeAddress> nodes, History history) {
    List<Operation> operations = new ArrayList<>(history.operations());
    assertThat(operations)
        .as("operations recorded")
        .anyMatch(operation -> operation.kind() == Kind.PUT && operation.outcome() == Outcome.OK);
    for (NodeAddress node : nodes) {
      operations.addAll(finalReads(node, history));
    }
    List<Violation> violations = HistoryChecker.violations(operations);
    if (!violations.isEmpty()) {
      throw new AssertionError(
          violations.stream()
              .limit(MAX_REPORTED_VIOLATIONS)
              .map(Violation::toString)
              .collect(
                  Collectors.joining(
                      "\n",
                      violations.size() + " violations by " + operations.size() + " operations:\n",
                      "")));
    }
  }

  private static List<Operation> finalReads(NodeAddress node, History history) {
    RecordingReader reader = new RecordingReader(node, LIMIT, history);
    String incarnation =
        Eventually.present("the epoch of " + node.name(), () -> reader.incarnation().orElse(null));
    List<Operation> reads = new ArrayList<>();
    for (String key : history.writtenKeys()) {
      reads.add(
          reader
              .read(key, Kind.FINAL_READ, incarnation)
              .orElseThrow(
                  () -> new AssertionError(node.name() + " did not serve a read of " + key)));
    }
    return reads;
  }
}
