package io.quorate.loadgen.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares the final state of one key on all nodes with the confirmed writes and reads. */
final class FinalStates {

  private FinalStates() {}

  /**
   * @param operations on one key
   */
  static void check(
      List<Operation> operations, WriteIndex origins, Consumer<Violation> violations) {
    List<Operation> finals = new ArrayList<>();
    Revision newest = Revision.NONE;
    Operation newestConfirmed = null;
    for (Operation operation : operations) {
      Revision revision = origins.revisionOf(operation);
      if (operation.kind() == Operation.Kind.FINAL_READ) {
        finals.add(operation);
      } else if (operation.observesConfirmed()
          && revision != null
          && revision.compareTo(newest) > 0) {
        newest = revision;
        newestConfirmed = operation;
      }
    }
    for (Operation read : finals) {
      if (!reaches(read, newest, operations, origins)) {
        violations.accept(
            Violation.of(Promise.KEPT, "a confirmed write is lost", newestConfirmed, read));
      }
    }
    Operation other = differing(finals);
    if (other != null) {
      violations.accept(
          Violation.of(Promise.CONVERGED, "two nodes differ in the end", finals.get(0), other));
    }
  }

  /** Whether a final read is consistent with a revision of at least {@code newest}. */
  private static boolean reaches(
      Operation read, Revision newest, List<Operation> operations, WriteIndex origins) {
    if (read.value() != null) {
      Revision revision = origins.revisionOf(read);
      return revision != null && revision.compareTo(newest) >= 0;
    }
    return newest.equals(Revision.NONE)
        || operations.stream()
            .filter(Operation::mayDelete)
            .map(origins::revisionOf)
            .anyMatch(revision -> revision == null || revision.compareTo(newest) >= 0);
  }

  private static @Nullable Operation differing(List<Operation> finals) {
    for (Operation read : finals) {
      Operation first = finals.get(0);
      if (!Objects.equals(first.value(), read.value())
          || !Objects.equals(first.revision(), read.revision())) {
        return read;
      }
    }
    return null;
  }
}
