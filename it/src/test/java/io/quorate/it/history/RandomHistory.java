package io.quorate.it.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A small random history of one key. Each operation takes effect on a register at one moment
 * between its invocation and its completion. The history may be damaged afterwards.
 */
final class RandomHistory {

  private static final long TICKS = 60;
  private static final long MAX_DURATION_TICKS = 30;

  /** Length of a tick. Offsets within it let no two operations begin or end at the same time. */
  private static final long NANOS = 100;

  /** An operation whose result is not known yet, and the moment at which it takes effect. */
  private record Planned(long from, long to, Kind kind, long moment) {
    boolean isWrite() {
      return kind != Kind.CONFIRMED_READ;
    }
  }

  /** Above all versions that a leader assigns before it is replaced. */
  private static final long VANISHED = 100;

  private final SplittableRandom random;

  /** Number of writes that vanished. */
  private long lost;

  private final List<Operation> operations = new ArrayList<>();

  /** What damaged reads may return: nothing, and each write's value at its version. */
  private final List<Observed> observable = new ArrayList<>(List.of(new Observed(null, null)));

  private record Observed(@Nullable String value, @Nullable Revision revision) {}

  RandomHistory(SplittableRandom random) {
    this.random = random;
    int count = 6 + random.nextInt(3);
    List<Planned> planned = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      planned.add(plan(number));
    }
    planned.sort(Comparator.comparingLong(Planned::moment));
    long epoch = 1;
    long version = 0;
    Observed current = observable.get(0);
    for (Planned next : planned) {
      if (!next.isWrite()) {
        operations.add(operation(next, current, Outcome.OK));
        continue;
      }
      if (random.nextInt(4) == 0) {
        epoch++;
        version -= random.nextLong(version + 1);
      }
      version += 1 + random.nextInt(2);
      Revision revision = new Revision(epoch, version);
      if (next.to() == Operation.NEVER && epoch > 1 && random.nextInt(3) == 0) {
        operations.add(vanished(next, epoch - 1));
        continue;
      }
      current = new Observed(next.kind() == Kind.PUT ? "value " + revision : null, revision);
      if (current.value() != null) {
        observable.add(current);
      }
      operations.add(written(next, current));
    }
  }

  private Planned plan(int number) {
    long from = random.nextLong(TICKS) * NANOS + 2L * number;
    long to = from + random.nextLong(MAX_DURATION_TICKS) * NANOS + 1;
    int drawn = random.nextInt(10);
    Kind kind = drawn < 4 ? Kind.CONFIRMED_READ : drawn < 8 ? Kind.PUT : Kind.DELETE;
    if (kind != Kind.CONFIRMED_READ && random.nextInt(4) == 0) {
      return new Planned(from, Operation.NEVER, kind, from + random.nextLong(2 * TICKS * NANOS));
    }
    return new Planned(from, to, kind, random.nextLong(from, to + 1));
  }

  /** A write that never completes gets either a response with its version or no response. */
  private Operation written(Planned planned, Observed current) {
    if (planned.to() != Operation.NEVER) {
      return operation(planned, current, Outcome.OK);
    }
    Revision revision = random.nextBoolean() ? current.revision() : null;
    return operation(planned, new Observed(current.value(), revision), Outcome.UNKNOWN);
  }

  /** A write accepted by a leader that has been replaced, and lost with its epoch. */
  private Operation vanished(Planned planned, long epoch) {
    Revision revision = new Revision(epoch, VANISHED + lost++);
    String value = planned.kind() == Kind.PUT ? "lost " + revision : null;
    return operation(planned, new Observed(value, revision), Outcome.UNKNOWN);
  }

  private static Operation operation(Planned planned, Observed observed, Outcome outcome) {
    boolean readNothing = planned.kind() == Kind.CONFIRMED_READ && observed.value() == null;
    return new Operation(
        planned.from(),
        planned.to(),
        "leader",
        "a",
        "key",
        planned.kind(),
        observed.value(),
        readNothing ? null : observed.revision(),
        outcome);
  }

  /** Changes what one operation saw, or when it happened. */
  void damage() {
    int number = random.nextInt(operations.size());
    Operation operation = operations.get(number);
    if (random.nextBoolean()) {
      operations.set(number, moved(operation));
    } else if (!operation.isWrite()) {
      Observed observed = observable.get(random.nextInt(observable.size()));
      operations.set(number, withObserved(operation, observed));
    } else if (operation.revision() != null) {
      long version = 1L + random.nextInt(2 * operations.size());
      Revision other = new Revision(1 + random.nextInt(3), version);
      operations.set(number, withObserved(operation, new Observed(operation.value(), other)));
    }
  }

  private Operation moved(Operation operation) {
    long nanos = (random.nextLong(2 * MAX_DURATION_TICKS) - MAX_DURATION_TICKS) * NANOS;
    return new Operation(
        operation.invokedNanos() + nanos,
        operation.completedNanos() == Operation.NEVER
            ? Operation.NEVER
            : operation.completedNanos() + nanos,
        operation.node(),
        operation.incarnation(),
        operation.key(),
        operation.kind(),
        operation.value(),
        operation.revision(),
        operation.outcome());
  }

  private static Operation withObserved(Operation operation, Observed observed) {
    return new Operation(
        operation.invokedNanos(),
        operation.completedNanos(),
        operation.node(),
        operation.incarnation(),
        operation.key(),
        operation.kind(),
        observed.value(),
        observed.revision(),
        operation.outcome());
  }

  List<Operation> operations() {
    return List.copyOf(operations);
  }
}
