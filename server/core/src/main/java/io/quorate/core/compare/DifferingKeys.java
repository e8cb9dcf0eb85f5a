package io.quorate.core.compare;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import java.util.List;
import java.util.stream.Stream;

/**
 * How many keys differ, and the first few of them.
 *
 * @param first Invariant: all keys, or {@link #MAX_NAMED} of them
 */
public record DifferingKeys(long count, List<Key> first) {

  public static final int MAX_NAMED = 5;
  public static final DifferingKeys NONE = new DifferingKeys(0, List.of());

  public DifferingKeys {
    Invariants.check(first.size() == Math.min(count, MAX_NAMED), "the first keys are named");
  }

  public boolean isEmpty() {
    return count == 0;
  }

  DifferingKeys with(Key key) {
    return new DifferingKeys(
        count + 1, Stream.concat(first.stream(), Stream.of(key)).limit(MAX_NAMED).toList());
  }
}
