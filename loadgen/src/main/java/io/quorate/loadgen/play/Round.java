package io.quorate.loadgen.play;

import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Revision;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What clients asked and saw of one set of keys. Later rounds have other keys, so that each can be
 * checked by itself. Any thread may call.
 */
final class Round {

  /** A request that has begun. */
  record Begun(long nanos, String node, String key, Kind kind, @Nullable String value) {}

  private record Later(String key, long nanos) {}

  private static final long LATER_NANOS = Duration.ofSeconds(4).toNanos();

  final int number;

  /** What the cluster promises. */
  private final List<Operation> promised = new ArrayList<>();

  /** The same, with what looks like a promise and is none: writes with w=0, and local reads. */
  private final List<Operation> hoped = new ArrayList<>();

  private final IdentityHashMap<Begun, Boolean> open = new IdentityHashMap<>();

  /** Keys that are written once, to be read again some time later. */
  private final Queue<Later> later = new ArrayDeque<>();

  /** Values of writes that waited for nobody: they may be seen, and then be lost. */
  private final Set<String> unpromised = new HashSet<>();

  Round(int number) {
    this.number = number;
  }

  synchronized Begun begin(String node, String key, Kind kind, @Nullable String value) {
    Begun begun = new Begun(System.nanoTime(), node, key, kind, value);
    open.put(begun, true);
    return begun;
  }

  /** A write was answered, or will never be. */
  synchronized void written(Begun write, Outcome outcome, @Nullable Revision token, boolean promises) {
    open.remove(write);
    hoped.add(operation(write, write.kind, write.value, token, outcome));
    Outcome safe = promises || outcome != Outcome.OK ? outcome : Outcome.UNKNOWN;
    promised.add(operation(write, write.kind, write.value, token, safe));
    // While some writes wait for nobody, those without an answer may be of that kind, too.
    boolean maybe = outcome == Outcome.UNKNOWN && !unpromised.isEmpty();
    if ((!promises || maybe) && write.value != null) {
      unpromised.add(write.value);
    }
  }

  /** A read was answered. */
  synchronized void read(Begun read, @Nullable String value, @Nullable Revision token) {
    open.remove(read);
    // Compared as if it promised the newest.
    hoped.add(operation(read, Kind.CONFIRMED_READ, value, token, Outcome.OK));
    if (read.kind == Kind.CONFIRMED_READ) {
      promised.add(operation(read, read.kind, value, token, Outcome.OK));
    }
  }

  /** A read was not answered: its client saw nothing. */
  synchronized void unread(Begun read) {
    open.remove(read);
  }

  private static Operation operation(
      Begun begun, Kind kind, @Nullable String value, @Nullable Revision token, Outcome outcome) {
    return new Operation(
        begun.nanos,
        outcome == Outcome.UNKNOWN ? Operation.NEVER : System.nanoTime(),
        begun.node + (begun.kind == Kind.LOCAL_READ ? ", locally" : ""),
        "",
        begun.key,
        kind,
        value,
        token,
        outcome);
  }

  /** Has this key read again some time later. */
  synchronized void readLater(String key) {
    later.add(new Later(key, System.nanoTime() + LATER_NANOS));
  }

  /**
   * The next key that is to be read again.
   *
   * @param now whether its time does not matter
   * @return null if there is none
   */
  synchronized @Nullable String toRead(boolean now) {
    Later first = later.peek();
    if (first == null || (!now && first.nanos - System.nanoTime() > 0)) {
      return null;
    }
    later.remove();
    return first.key;
  }

  synchronized boolean isQuiet() {
    return open.isEmpty();
  }

  /** All keys that were written. */
  synchronized Set<String> keys() {
    return promised.stream()
        .filter(one -> one.kind() == Kind.PUT)
        .map(Operation::key)
        .collect(Collectors.toSet());
  }

  synchronized int size() {
    return hoped.size();
  }

  synchronized List<Operation> promised() {
    return withOpen(
        promised.stream()
            .filter(one -> one.kind() == Kind.PUT || !unpromised.contains(one.value()))
            .toList());
  }

  synchronized List<Operation> hoped() {
    return withOpen(hoped);
  }

  /** A write that has not been answered may have taken effect. */
  private List<Operation> withOpen(List<Operation> ended) {
    List<Operation> all = new ArrayList<>(ended);
    for (Begun begun : open.keySet()) {
      if (begun.kind == Kind.PUT) {
        all.add(operation(begun, begun.kind, begun.value, null, Outcome.UNKNOWN));
      }
    }
    return all;
  }
}
