package io.quorate.loadgen.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Walks the operations on one key in time order. Reports each one whose position is before that of
 * an operation that had completed when it began.
 *
 * <p>A write is positioned at its version, and a read that found a value directly after the write
 * of that value. A read that found nothing belongs after some delete, or before the first write.
 * Which one is unknown, so the read gets the lowest such position that is not below any operation
 * that had completed when it began. Only deletes invoked before the read completed are considered.
 * The position is chosen when the read completes: all these deletes are known then, and no
 * operation that the read bounds has begun yet. A higher position would bound later operations
 * more, never less: if this one leads to a violation, every choice does. Some writes are bounded by
 * their own epoch alone. Such a read bounds them only if no delete of a later epoch could explain
 * it.
 *
 * <p>A delete of unknown version may be positioned anywhere above the operations that had completed
 * when it was invoked. From then on, a read that finds nothing proves nothing and is skipped.
 */
final class VersionOrder {

  /** A position in the order of versions, and the operation there. */
  private record Position(Revision revision, @Nullable Operation operation) {
    static final Position NOTHING = new Position(Revision.NONE, null);
  }

  /** Invocations sort before completions of the same time: such operations are concurrent. */
  private record Event(long nanos, boolean completion, Operation operation) {
    static final Comparator<Event> ORDER =
        Comparator.comparingLong(Event::nanos).thenComparing(Event::completion);
  }

  private final Promise promise;
  private final WriteIndex origins;
  private final Consumer<Violation> violations;

  /** The highest position of all operations that have completed. */
  private Position bound = Position.NOTHING;

  /** The highest position of the completed operations of each epoch. */
  private final Map<Long, Position> highest = new HashMap<>();

  /** For each pending read: {@link #bound} at its invocation. */
  private final IdentityHashMap<Operation, Position> boundAtInvocation = new IdentityHashMap<>();

  /** Deletes of known version that were requested so far. */
  private final TreeMap<Revision, Operation> deletes = new TreeMap<>();

  /** Versions that some read returned: such a write has not vanished. */
  private final Set<Revision> observed;

  /** Whether a delete of unknown version was requested. */
  private boolean hasUnversionedDelete;

  private VersionOrder(
      Promise promise,
      List<Operation> operations,
      WriteIndex origins,
      Consumer<Violation> violations) {
    this.promise = promise;
    this.observed =
        operations.stream()
            .filter(operation -> !operation.isWrite())
            .map(Operation::revision)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    this.origins = origins;
    this.violations = violations;
  }

  /** Checks confirmed reads, and all writes that may have taken effect, of one key. */
  static void ofConfirmed(
      List<Operation> operations, WriteIndex origins, Consumer<Violation> violations) {
    new VersionOrder(Promise.LINEARIZABLE, operations, origins, violations).walk(operations);
  }

  /**
   * Checks reads of one key in one incarnation and epoch of a node. When the values were written
   * does not matter: the node applies a write whenever it arrives.
   *
   * @param deletes of that key that may have taken effect
   */
  static void ofIncarnation(
      List<Operation> reads,
      List<Operation> deletes,
      WriteIndex origins,
      Consumer<Violation> violations) {
    List<Operation> operations = new ArrayList<>(deletes);
    operations.addAll(reads);
    new VersionOrder(Promise.MONOTONIC_READS, operations, origins, violations).walk(operations);
  }

  private void walk(List<Operation> operations) {
    List<Event> events = new ArrayList<>();
    for (Operation operation : operations) {
      events.add(new Event(operation.invokedNanos(), false, operation));
      events.add(new Event(operation.completedNanos(), true, operation));
    }
    events.sort(Event.ORDER);
    for (Event event : events) {
      Operation operation = event.operation();
      if (!operation.isWrite()) {
        if (event.completion()) {
          readCompleted(operation);
        } else {
          boundAtInvocation.put(operation, bound);
        }
      } else if (event.completion()) {
        writeCompleted(operation);
      } else {
        writeInvoked(operation);
      }
    }
  }

  private void writeInvoked(Operation write) {
    Revision revision = origins.revisionOf(write);
    if (revision == null) {
      hasUnversionedDelete |= write.mayDelete();
      return;
    }
    if (write.mayDelete()) {
      deletes.put(revision, write);
    }
    boolean mayHaveVanished = write.outcome() == Outcome.UNKNOWN && !observed.contains(revision);
    Position completed = mayHaveVanished ? highestCompletedIn(revision.epoch()) : bound;
    if (promise == Promise.LINEARIZABLE && revision.compareTo(completed.revision()) <= 0) {
      report("a write whose version is not above an earlier completed operation", completed, write);
    }
  }

  /** The highest position in this epoch, whose leader need not know of later ones. */
  private Position highestCompletedIn(long epoch) {
    return highest.getOrDefault(epoch, Position.NOTHING);
  }

  private void writeCompleted(Operation write) {
    Revision revision = origins.revisionOf(write);
    if (promise == Promise.LINEARIZABLE && revision != null) {
      raiseBound(revision, write);
    }
  }

  private void readCompleted(Operation read) {
    Position before = Objects.requireNonNull(boundAtInvocation.remove(read));
    if (read.value() == null) {
      checkEmptyRead(read, before);
      return;
    }
    Revision revision = origins.revisionOf(read);
    if (revision == null) {
      return;
    }
    if (revision.compareTo(before.revision()) < 0) {
      report("a read older than an earlier completed operation", before, read);
    }
    raiseBound(revision, read);
  }

  private void checkEmptyRead(Operation read, Position before) {
    if (hasUnversionedDelete || before.revision().equals(Revision.NONE)) {
      return;
    }
    Revision delete = deletes.ceilingKey(before.revision());
    if (delete == null) {
      report("a read found nothing, and no delete explains it", before, read);
    } else {
      Position lowest = new Position(delete, read);
      bound = higher(bound, lowest);
      if (delete.epoch() == deletes.lastKey().epoch()) {
        raiseEpoch(lowest);
      }
    }
  }

  private void raiseBound(Revision revision, Operation operation) {
    Position position = new Position(revision, operation);
    bound = higher(bound, position);
    raiseEpoch(position);
  }

  private void raiseEpoch(Position position) {
    highest.merge(position.revision().epoch(), position, VersionOrder::higher);
  }

  private static Position higher(Position one, Position other) {
    return other.revision().compareTo(one.revision()) > 0 ? other : one;
  }

  private void report(String what, Position before, Operation operation) {
    violations.accept(Violation.of(promise, what, before.operation(), operation));
  }
}
