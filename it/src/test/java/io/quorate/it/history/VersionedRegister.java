package io.quorate.it.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opensearch.cluster.coordination.LinearizabilityChecker;
import org.opensearch.cluster.coordination.LinearizabilityChecker.History;
import org.opensearch.cluster.coordination.LinearizabilityChecker.SequentialSpec;

/**
 * One key as a register whose versions only grow, for a checker that tries all orders. A write
 * without a response takes effect with a version above all before it, which the first read of it
 * reveals. A write of an epoch that has since been replaced may have no effect.
 */
final class VersionedRegister implements SequentialSpec {

  /**
   * @param revision of the last write, or of the one before it if its version is not known yet
   * @param highest version that took effect in each epoch
   */
  private record State(
      Revision revision, boolean known, @Nullable String value, Map<Long, Long> highest) {

    State at(Revision next, @Nullable String newValue) {
      Map<Long, Long> reached = new HashMap<>(highest);
      reached.put(next.epoch(), next.version());
      return new State(next, true, newValue, reached);
    }

    State unknown(@Nullable String newValue) {
      return new State(revision, false, newValue, highest);
    }

    /** Whether the epoch of this version was replaced before it got that far. */
    boolean wasAbandoned(Revision other) {
      return other.epoch() < revision.epoch()
          && highest.getOrDefault(other.epoch(), 0L) < other.version();
    }
  }

  private record Event(long nanos, boolean completion, Operation operation) {}

  /** Whether the register accepts any order that is consistent with time. */
  static boolean isLinearizable(List<Operation> operations) {
    if (twoWritesHaveOneVersion(operations)) {
      return false; // The register cannot see it if one of them has no effect.
    }
    List<Event> events = new ArrayList<>();
    for (Operation operation : operations) {
      events.add(new Event(operation.invokedNanos(), false, operation));
      if (operation.completedNanos() != Operation.NEVER) {
        events.add(new Event(operation.completedNanos(), true, operation));
      }
    }
    events.sort(Comparator.comparingLong(Event::nanos));
    History history = new History();
    int[] calls = new int[operations.size()];
    for (Event event : events) {
      int number = operations.indexOf(event.operation());
      if (event.completion()) {
        history.respond(calls[number], event.operation());
      } else {
        calls[number] = history.invoke(event.operation());
      }
    }
    return new LinearizabilityChecker()
        .isLinearizable(new VersionedRegister(), history, noResponse -> noResponse);
  }

  private static boolean twoWritesHaveOneVersion(List<Operation> operations) {
    Set<Revision> assigned = new HashSet<>();
    return operations.stream()
        .filter(operation -> operation.isWrite() && operation.revision() != null)
        .anyMatch(write -> !assigned.add(write.revision()));
  }

  @Override
  public Object initialState() {
    return new State(Revision.NONE, true, null, Map.of());
  }

  @Override
  public Optional<Object> nextState(Object currentState, Object input, Object output) {
    State state = (State) currentState;
    Operation operation = (Operation) input;
    Revision revision = operation.revision();
    if (operation.kind() == Kind.CONFIRMED_READ) {
      return read(state, operation.value(), revision);
    }
    if (revision == null) {
      return Optional.of(state.unknown(operation.value()));
    }
    if (revision.compareTo(state.revision()) > 0) {
      return Optional.of(state.at(revision, operation.value()));
    }
    boolean vanished = operation.outcome() == Outcome.UNKNOWN && state.wasAbandoned(revision);
    return vanished ? Optional.of(state) : Optional.empty();
  }

  private static Optional<Object> read(
      State state, @Nullable String value, @Nullable Revision revision) {
    if (!Objects.equals(value, state.value())) {
      return Optional.empty();
    }
    if (revision == null) {
      return Optional.of(state);
    }
    int above = revision.compareTo(state.revision());
    return (state.known() ? above == 0 : above > 0)
        ? Optional.of(state.at(revision, value))
        : Optional.empty();
  }
}
