package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a batch or a list returns besides its revisions.
 *
 * @param found one for each check and get, in order
 * @param sums one for each add that was applied, in order
 * @param skipped the index of each item of a list that was skipped, in ascending order
 */
public record Results(List<Found> found, List<Long> sums, List<Integer> skipped) {

  /** The limit of the values that one batch gets. A single value may be larger. */
  public static final int MAX_VALUE_BYTES = 4 << 20;

  public static final Results NONE = new Results(List.of(), List.of(), List.of());

  /** A {@link Found} with its revision and its entry. */
  private static final long FOUND_BYTES = 130;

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

  /** The results that a receipt keeps. */
  public static Results of(Receipt receipt) {
    return new Results(List.of(), receipt.sums(), receipt.skipped());
  }

  /** The results of a resolved request in the state of the store before it. */
  public static Results of(WriteRequest resolved, Function<Key, @Nullable Entry> state) {
    return new Results(find(resolved.changes(), state), resolved.sums(), resolved.skippedItems());
  }

  /** The results of checks and gets in a state of the store. */
  public static Results of(List<Change> queries, Function<Key, @Nullable Entry> state) {
    return new Results(find(queries, state), List.of(), List.of());
  }

  private static List<Found> find(List<Change> changes, Function<Key, @Nullable Entry> state) {
    List<Found> found = new ArrayList<>();
    for (Change change : changes) {
      if (change.isQuery()) {
        Entry entry = state.apply(change.key());
        found.add(
            entry == null || entry.isTombstone()
                ? new Found(null, null)
                : new Found(entry.revision(), change.kind() == Operation.Kind.GET ? entry : null));
      }
    }
    return found;
  }

  /** Whether there are sums or skipped items, which a receipt keeps. */
  public boolean hasNumbers() {
    return !sums.isEmpty() || !skipped.isEmpty();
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
    return Receipt.itemBytes(sums.size(), skipped.size(), null)
        + FOUND_BYTES * found.size()
        + valueBytes();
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
