package io.quorate.loadgen.history;

import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Adds to {@link HistoryChecker} the promises about single nodes. The same walk, over the local
 * reads of one key in one incarnation and epoch of one node, checks that versions never go back
 * there. {@link FinalStates} compares the final state of all nodes with what was confirmed.
 */
public final class ClusterHistoryChecker {

  private ClusterHistoryChecker() {}

  /** Returns all violations; none if the history keeps every promise. */
  public static List<Violation> violations(Collection<Operation> history) {
    List<Violation> violations = new ArrayList<>(HistoryChecker.violations(history));
    WriteIndex origins = new WriteIndex(history, alreadyReported -> {});
    for (List<Operation> keyOperations : HistoryChecker.groups(history, Operation::key)) {
      checkIncarnations(keyOperations, origins, violations);
      FinalStates.check(keyOperations, origins, violations::add);
    }
    return violations;
  }

  /** When the values were written does not matter: a node applies a write whenever it arrives. */
  private static void checkIncarnations(
      List<Operation> keyOperations, WriteIndex origins, List<Violation> violations) {
    List<Operation> deletes = keyOperations.stream().filter(Operation::mayDelete).toList();
    List<Operation> local = keyOperations.stream().filter(ClusterHistoryChecker::isLocal).toList();
    for (List<Operation> reads :
        HistoryChecker.groups(local, read -> List.of(read.node(), read.incarnation()))) {
      List<Operation> operations = new ArrayList<>(deletes);
      operations.addAll(reads);
      VersionOrder.check(Promise.MONOTONIC_READS, operations, origins, violations::add);
    }
  }

  private static boolean isLocal(Operation operation) {
    return operation.kind() == Kind.LOCAL_READ || operation.kind() == Kind.FINAL_READ;
  }
}
