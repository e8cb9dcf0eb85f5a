package io.quorate.loadgen.history;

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
 * Walks through the operations on one key in the order of time. Reports each one that is placed
 * before an operation that had ended when it began.
 *
 * <p>A write is placed at its version, and a read that found a value right behind the write of that
 * value. A read that found nothing belongs behind some delete, or before the first write. Nothing
 * tells which, so it gets the lowest such place that is not below any operation that had ended when
 * it began. Only deletes that were requested before the read ended count. The place is chosen when
 * the read ends: all these deletes are known then, and no operation that the read bounds has begun
 * yet. A higher place would bound later operations more, never less: if this one leads to a
 * violation, every choice does. Some writes are bounded by their own epoch alone. Such a read
 * bounds them only if no delete of a later epoch could explain it.
 *
 * <p>A delete of unknown version may be placed anywhere above what had ended when it was requested.
 * From then on, a read that finds nothing proves nothing and is skipped.
 */
final class VersionOrder {

  /** A place in the order of versions, and the operation there. */
  private record Placed(Revision token, @Nullable Operation operation) {
    static final Placed NOTHING = new Placed(Revision.INITIAL, null);
  }

  /** Invocations sort before completions of the same time: such operations count as concurrent. */
  private record Event(long nanos, boolean completion, Operation operation) {
    static final Comparator<Event> ORDER =
        Comparator.comparingLong(Event::nanos).thenComparing(Event::completion);
  }

  private final Promise promise;
  private final Origins origins;
  private final Consumer<Violation> violations;

  /** The highest place of all operations that have ended. */
  private Placed bound = Placed.NOTHING;

  /** The same, for each epoch alone. */
  private final Map<Long, Placed> highest = new HashMap<>();

  /** For each read that has not ended: {@link #bound} at its beginning. */
  private final IdentityHashMap<Operation, Placed> boundAtInvocation = new IdentityHashMap<>();

  /** Deletes of known version that were requested so far. */
  private final TreeMap<Revision, Operation> deletes = new TreeMap<>();

  /** Versions that some read showed: such a write has not vanished. */
  private final Set<Revision> shown;

  /** Whether a delete of unknown version was requested. */
  private boolean deletedSomewhere;

  private VersionOrder(
      Promise promise,
      List<Operation> operations,
      Origins origins,
      Consumer<Violation> violations) {
    this.promise = promise;
    this.shown =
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
      List<Operation> operations, Origins origins, Consumer<Violation> violations) {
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
      Origins origins,
      Consumer<Violation> violations) {
    List<Operation> operations = new ArrayList<>(deletes);
    operations.addAll(reads);
    new VersionOrder(Promise.NEVER_BACK, operations, origins, violations).walk(operations);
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
    Revision token = origins.tokenOf(write);
    if (token == null) {
      deletedSomewhere |= write.mayDelete();
      return;
    }
    if (write.mayDelete()) {
      deletes.put(token, write);
    }
    boolean mayHaveVanished = write.outcome() == Outcome.UNKNOWN && !shown.contains(token);
    Placed ended = mayHaveVanished ? endedIn(token.epoch()) : bound;
    if (promise == Promise.LINEARIZABLE && token.compareTo(ended.token()) <= 0) {
      report("a write whose version is not above what had ended before it", ended, write);
    }
  }

  /** The highest place in this epoch, whose leader need not know of later ones. */
  private Placed endedIn(long epoch) {
    return highest.getOrDefault(epoch, Placed.NOTHING);
  }

  private void writeCompleted(Operation write) {
    Revision token = origins.tokenOf(write);
    if (promise == Promise.LINEARIZABLE && token != null) {
      raiseBound(token, write);
    }
  }

  private void readCompleted(Operation read) {
    Placed before = Objects.requireNonNull(boundAtInvocation.remove(read));
    if (read.value() == null) {
      shownNothing(read, before);
      return;
    }
    Revision token = origins.tokenOf(read);
    if (token == null) {
      return;
    }
    if (token.compareTo(before.token()) < 0) {
      report("a read of what was older than what had ended before it", before, read);
    }
    raiseBound(token, read);
  }

  private void shownNothing(Operation read, Placed before) {
    if (deletedSomewhere || before.token().equals(Revision.INITIAL)) {
      return;
    }
    Revision delete = deletes.ceilingKey(before.token());
    if (delete == null) {
      report("nothing is shown, and no delete explains it", before, read);
    } else {
      Placed lowest = new Placed(delete, read);
      bound = higher(bound, lowest);
      if (delete.epoch() == deletes.lastKey().epoch()) {
        raiseEpoch(lowest);
      }
    }
  }

  private void raiseBound(Revision token, Operation operation) {
    Placed placed = new Placed(token, operation);
    bound = higher(bound, placed);
    raiseEpoch(placed);
  }

  private void raiseEpoch(Placed placed) {
    highest.merge(placed.token().epoch(), placed, VersionOrder::higher);
  }

  private static Placed higher(Placed one, Placed other) {
    return other.token().compareTo(one.token()) > 0 ? other : one;
  }

  private void report(String what, Placed before, Operation operation) {
    violations.accept(Violation.of(promise, what, before.operation(), operation));
  }
}
