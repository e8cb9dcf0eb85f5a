package io.quorate.loadgen.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps each value and each revision to the write that produced it. A write whose response had no
 * revision is assigned the revision at which a read returned its value.
 */
final class WriteIndex {

  /** A key and the value put there; each value is put once. */
  private record Put(String key, String value) {}

  private final Consumer<Violation> violations;
  private final Map<Put, Operation> puts = new HashMap<>();
  private final Map<Put, Revision> revisions = new HashMap<>();
  private final Map<Revision, Operation> byRevision = new HashMap<>();

  /**
   * Reports each read of a value that was never written to its key, not yet written, or rejected,
   * each acknowledged write without a version, and each version that belongs to more than one
   * write.
   *
   * @throws IllegalArgumentException when a value was put to one key twice: a read of it would be
   *     ambiguous
   */
  WriteIndex(Collection<Operation> operations, Consumer<Violation> violations) {
    this.violations = violations;
    operations.stream().filter(Operation::isWrite).forEach(this::indexWrite);
    operations.stream().filter(operation -> !operation.isWrite()).forEach(this::checkRead);
  }

  private void indexWrite(Operation write) {
    if (write.value() != null) {
      Put put = new Put(write.key(), write.value());
      Operation other = puts.putIfAbsent(put, write);
      if (other != null) {
        throw new IllegalArgumentException("put twice: " + other + " and " + write);
      }
    }
    checkRevision(write);
  }

  private void checkRead(Operation read) {
    if (read.value() == null) {
      return;
    }
    Operation put = puts.get(new Put(read.key(), read.value()));
    if (put == null) {
      report(Promise.WRITTEN, "a value that was never written to this key", read);
    } else if (put.outcome() == Outcome.NOT_APPLIED) {
      report(Promise.NOT_APPLIED_UNSEEN, "a write that was not applied was read", put, read);
    } else if (put.invokedNanos() > read.completedNanos()) {
      report(Promise.WRITTEN, "a value was read before it was written", read, put);
    }
    checkRevision(read);
  }

  /** Checks that a version belongs to one write, and that a value has one version. */
  private void checkRevision(Operation operation) {
    Revision revision = operation.revision();
    if (revision == null) {
      if (!operation.isWrite()) {
        report(Promise.WRITTEN, "a value was read without a version", operation);
      } else if (operation.outcome() == Outcome.OK) {
        // Such a write has no position, so its loss would go unnoticed.
        report(Promise.WRITTEN, "a write was acknowledged without a version", operation);
      }
      return;
    }
    Operation first = byRevision.putIfAbsent(revision, operation);
    if (first != null && !sameWrite(first, operation)) {
      report(Promise.WRITTEN, "one version of two writes", first, operation);
    }
    if (operation.value() != null) {
      Revision other = revisions.putIfAbsent(new Put(operation.key(), operation.value()), revision);
      if (other != null && !other.equals(revision)) {
        report(Promise.WRITTEN, "one write with two versions", byRevision.get(other), operation);
      }
    }
  }

  /**
   * Whether two operations with the same version are of one write. Only the first may be the write.
   */
  private static boolean sameWrite(Operation first, Operation other) {
    return !other.isWrite()
        && first.kind() != Kind.DELETE
        && first.key().equals(other.key())
        && Objects.equals(first.value(), other.value());
  }

  /** The version of a write, or of the value that a read returned; null where none is known. */
  @Nullable Revision revisionOf(Operation operation) {
    Revision revision = operation.revision();
    return revision != null || operation.value() == null
        ? revision
        : revisions.get(new Put(operation.key(), operation.value()));
  }

  private void report(Promise promise, String what, @Nullable Operation... operations) {
    violations.accept(Violation.of(promise, what, operations));
  }
}
