package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the checks, gets and adds of a batch return.
 *
 * @param found one for each check and get, in order
 * @param sums one for each add, in order, and then the index of each item of a list that was
 *     skipped
 */
public record Results(List<Found> found, List<Long> sums) {

  /** The limit of the values that one batch gets. A single value may be larger. */
  public static final int MAX_VALUE_BYTES = 4 << 20;

  public static final Refusal UNSUPPORTED = Refusal.unsupported("check, get and add");

  public static final Results NONE = new Results(List.of(), List.of());

  /** A {@link Found} with its revision and its entry. */
  private static final long FOUND_BYTES = 130;

  /** A boxed sum in its list. */
  private static final long SUM_BYTES = 28;

  /**
   * The state of a key before the batch.
   *
   * @param revision null if the key is absent
   * @param entry null if the key is absent, and for a check
   */
  public record Found(@Nullable Revision revision, @Nullable Entry entry) {

    int valueBytes() {
      return entry == null ? 0 : Objects.requireNonNull(entry.value()).length;
    }
  }

  /** The results of these changes in a state of the store. */
  public static Results of(
      List<Change> changes, Function<Key, @Nullable Entry> state, List<Long> sums) {
    List<Found> found = new ArrayList<>();
    for (Change change : changes) {
      if (change.isQuery()) {
        Entry entry = state.apply(change.key());
        found.add(
            entry == null || entry.isTombstone()
                ? new Found(null, null)
                : new Found(
                    entry.revision(), change.operation() == Operation.Basic.GET ? entry : null));
      }
    }
    return new Results(found, sums);
  }

  public long valueBytes() {
    long bytes = 0;
    for (Found each : found) {
      bytes += each.valueBytes();
    }
    return bytes;
  }

  /** The heap that the results retain, once the store has dropped the values. */
  public long heapBytes() {
    return SUM_BYTES * sums.size() + FOUND_BYTES * found.size() + valueBytes();
  }

  /** The refusal of results above the limit; else null. */
  public @Nullable Refusal checkSize() {
    long bytes = valueBytes();
    return bytes <= MAX_VALUE_BYTES || found.stream().anyMatch(each -> each.valueBytes() == bytes)
        ? null
        : new Refusal(
            Refusal.Kind.RESULTS_TOO_LARGE,
            "the values to get exceed " + MAX_VALUE_BYTES + " bytes; get fewer keys in one batch");
  }
}
