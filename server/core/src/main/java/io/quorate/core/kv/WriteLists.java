package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which items of a {@linkplain WriteRequest#isList list} are applied. An item that could be
 * refused for a reason of its own is skipped instead, so that it never affects other keys. A skip
 * reports nothing about the key, and so needs no evidence. See
 * docs/internals/transactions.md#lists-of-writes.
 */
public final class WriteLists {

  /**
   * Stands for an item that its client has withdrawn. It is also the only mutation of a list whose
   * items are all skipped, which needs a receipt like any other.
   */
  public static final Change NOTHING =
      new Change(new Key(new byte[] {(byte) 0xfe}), null, Condition.NONE, 0);

  private final Store store;
  private final Detachments detachments;
  private final long storeBytes;
  private WaitingConditions waiting = WaitingConditions.NONE;

  /**
   * @param storeBytes the size limit of the store
   */
  public WriteLists(Store store, Detachments detachments, long storeBytes) {
    this.store = store;
    this.detachments = detachments;
    this.storeBytes = storeBytes;
  }

  public void setWaitingConditions(WaitingConditions conditions) {
    waiting = conditions;
  }

  /** Whether a list may have this item: it has no condition, and only an add reads its key. */
  public static boolean accepts(Change item) {
    boolean listable =
        switch (item.kind()) {
          case WRITE -> !item.isRelative();
          case ADD -> true;
          case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
        };
    return listable && item.condition().isNone() && item.lease() == null;
  }

  /**
   * The list with only the items to apply. Each add among them includes the amounts of the earlier
   * adds to its key, so that all are relative to the key's newest entry.
   *
   * @param before the revision that the first applied item follows
   */
  public WriteRequest select(WriteRequest list, Revision before) {
    List<Change> items = list.changes();
    List<Change> applied = new ArrayList<>(items.size());
    List<Integer> skipped = new ArrayList<>();
    Set<Key> skippedKeys = new HashSet<>();
    Map<Key, Change> latest = list.anyChange(Change::hasSum) ? new HashMap<>() : null;
    boolean fits = certainlyFits(list);
    var turns = new DueTurns(waiting);
    for (int i = 0; i < items.size(); i++) {
      Change item = items.get(i);
      // A later write of a key must not pass one that its client sends again.
      boolean follows = !skippedKeys.isEmpty() && skippedKeys.contains(item.key());
      Change selected =
          fits && !follows && !turns.include(item.key()) ? select(item, latest) : null;
      if (selected == null) {
        skipped.add(i);
        skippedKeys.add(item.key());
      } else {
        applied.add(selected);
        if (!waiting.isEmpty() && mayMeetCondition(selected, before, applied.size())) {
          turns.add(item.key());
        }
      }
    }
    return list.withSelected(applied.isEmpty() ? List.of(NOTHING) : applied, List.copyOf(skipped));
  }

  private boolean mayMeetCondition(Change item, Revision before, int position) {
    byte[] value = item.hasSum() ? item.add().applyTo(store.newest(item.key())) : item.value();
    var revision = new Revision(before.epoch(), before.version() + position);
    return waiting.mayBeMetBy(item.key(), value, revision);
  }

  private boolean certainlyFits(WriteRequest list) {
    int items = list.changes().size();
    long bytes = list.sizeBytes() + (long) items * Operation.Add.MAX_VALUE_BYTES;
    return store.sizeBytes() + Store.maxGrowthBytes(items, bytes) <= storeBytes;
  }

  /**
   * Returns null if the item is skipped.
   *
   * @param latest the last selected item of each key; null if the list has no add
   */
  private @Nullable Change select(Change item, @Nullable Map<Key, Change> latest) {
    if (item.key().isInternal() || detachments.mayHaveKeys(item.key())) {
      return null;
    }
    if (latest == null) {
      return item;
    }
    Change selected =
        switch (item.kind()) {
          case WRITE -> item;
          case ADD -> accumulate(item, item.add().amount(), latest.get(item.key()));
          case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE ->
              throw new IllegalArgumentException("a list takes no " + item.kind());
        };
    if (selected != null) {
      latest.put(item.key(), selected);
    }
    return selected;
  }

  private @Nullable Change accumulate(Change add, long amount, @Nullable Change previous) {
    Change total = add;
    if (previous != null) {
      if (!(previous.operation() instanceof Operation.Add earlier)
          || previous.ttlMillis() != Change.KEEP_TTL
          || earlier.overflows(amount)) {
        return null;
      }
      // If the key is new, the first add creates it.
      total =
          add.withOperation(new Operation.Add(earlier.amount() + amount, earlier.ttlIfNewMillis()));
    }
    Entry newest = store.newest(add.key());
    return total.refusal(newest) == null && (newest == null || newest.lease() == null)
        ? total
        : null;
  }
}
