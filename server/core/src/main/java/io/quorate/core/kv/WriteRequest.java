package io.quorate.core.kv;

import io.quorate.core.data.ItemDigests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to write.
 *
 * @param changes applied atomically. At least one writes, and no two write the same key. For a
 *     list, its items, which {@link WriteLists#accepts}
 * @param idempotency identifies the request, so that it is executed once however often it is sent;
 *     null if a retry may be executed again
 * @param writeQuorum the quorum, in follower acknowledgements
 * @param skipsLog whether the write is confirmed before the leader has persisted it. Only an
 *     explicit {@code w=0} does that
 * @param deadlineNanos when to stop waiting
 * @param waiter receives the outcome
 * @param zones in how many zones the write must be persisted, the leader's included. More than 1
 *     takes a quorum above 0, since elections preserve no other writes
 * @param skipped null unless the request is a list. Empty until {@link WriteLists#select} has moved
 *     the indexes of the skipped items here
 */
public record WriteRequest(
    List<Change> changes,
    @Nullable Idempotency idempotency,
    int writeQuorum,
    boolean skipsLog,
    long deadlineNanos,
    Waiter waiter,
    int zones,
    @Nullable List<Integer> skipped) {

  /** This record and its list. */
  private static final long BYTES = 80;

  /** An {@link Idempotency} with the longest key. */
  private static final long IDEMPOTENCY_BYTES = 120 + Receipt.MAX_ID_LENGTH;

  /** A request of this size has a few keys, and no large value. */
  public static final long SMALL_BYTES = 4 << 10;

  /**
   * Identifies a request that its client may retry.
   *
   * @param id the idempotency key, the same for every retry
   * @param fingerprint a digest of the request's content
   * @param timeMillis for a sequenced write, the client's time of its first attempt
   * @param itemDigests null unless the request is a list
   */
  public record Idempotency(
      RequestId id,
      Receipt.Fingerprint fingerprint,
      long timeMillis,
      @Nullable ItemDigests itemDigests) {

    /**
     * Identifies the same changes as the items of a list.
     *
     * @param items as the client has sent them, also those that it may not write
     * @param prefix the keys that the client may write; empty for all
     */
    public Idempotency ofList(List<Change> items, Key prefix) {
      return new Idempotency(
          id, fingerprint.asList(items.size()), timeMillis, ListDigests.of(items, prefix));
    }
  }

  public WriteRequest withWaiter(Waiter other, long otherDeadlineNanos) {
    return new WriteRequest(
        changes, idempotency, writeQuorum, skipsLog, otherDeadlineNanos, other, zones, skipped);
  }

  WriteRequest withChanges(List<Change> others) {
    return new WriteRequest(
        others, idempotency, writeQuorum, skipsLog, deadlineNanos, waiter, zones, skipped);
  }

  /** The same request, with changes that are the items of a list. */
  public WriteRequest asList() {
    return withSelected(changes, List.of());
  }

  WriteRequest withSelected(List<Change> applied, List<Integer> skippedItems) {
    return new WriteRequest(
        applied, idempotency, writeQuorum, skipsLog, deadlineNanos, waiter, zones, skippedItems);
  }

  /**
   * Whether the changes are independent writes in order. They share one receipt, and so an election
   * keeps all or none of them.
   */
  public boolean isList() {
    return skipped != null;
  }

  /** Whether the response has more than the revision. */
  public boolean hasResults() {
    return anyChange(Change::hasResult) || !skippedItems().isEmpty();
  }

  /** The indexes of the items that {@link WriteLists#select} has skipped. */
  List<Integer> skippedItems() {
    return skipped == null ? List.of() : skipped;
  }

  /** Whether this request, which has the receipt's idempotency key, has the same content. */
  public boolean repeats(Receipt original) {
    Idempotency own = Objects.requireNonNull(idempotency);
    ItemDigests items = own.itemDigests();
    return own.fingerprint().equals(original.fingerprint())
        || (items != null && ListDigests.withdrawsFrom(items, original));
  }

  /** The changes that result in mutations. */
  public List<Change> writes() {
    return anyChange(change -> !change.writes())
        ? changes.stream().filter(Change::writes).toList()
        : changes;
  }

  /** The {@link Receipt#sums} of a resolved request. */
  List<Long> sums() {
    List<Long> sums = new ArrayList<>();
    for (Change change : changes) {
      if (change.hasSum()) {
        sums.add(Operation.Add.parse(change.value()).orElseThrow());
      }
    }
    return List.copyOf(sums);
  }

  /** At least the {@link Receipt#itemBytes()} of a resolved request; 0 if it gets no receipt. */
  public int receiptItemBytes() {
    if (idempotency == null) {
      return 0;
    }
    int sums = 0;
    for (int i = 0; i < changes.size(); i++) {
      sums += changes.get(i).hasSum() ? 1 : 0;
    }
    return Receipt.itemBytes(sums, skippedItems().size(), idempotency.itemDigests());
  }

  /** Whether the request only renews keys. */
  public boolean isRenewal() {
    return !anyChange(change -> !change.isRenewal());
  }

  /** Whether the request is small, and only renews or deletes keys, as a lock's holder does. */
  public boolean isRenewalOrDelete() {
    return sizeBytes() <= SMALL_BYTES && !anyChange(Change::setsValue);
  }

  public boolean anyChange(Predicate<Change> test) {
    for (int i = 0; i < changes.size(); i++) {
      if (test.test(changes.get(i))) {
        return true;
      }
    }
    return false;
  }

  /** Bytes of the keys and the values. */
  public long sizeBytes() {
    long bytes = 0;
    for (int i = 0; i < changes.size(); i++) {
      bytes += changes.get(i).sizeBytes();
    }
    return bytes;
  }

  /** The heap that the request and its waiter retain. */
  public long heapBytes(Store store) {
    long bytes = BYTES + waiter.heapBytes();
    if (idempotency != null) {
      bytes += IDEMPOTENCY_BYTES + Receipt.itemBytes(0, 0, idempotency.itemDigests());
    }
    for (Change change : changes) {
      bytes += change.heapBytes() + store.paddingBytes(change.value());
      bytes += change.condition().paddingBytes(store);
    }
    return bytes;
  }

  /** The same request with the values that it writes, see {@link Change#resolve}. */
  public WriteRequest resolve(Store store, long timeMillis) {
    if (!anyChange(Change::isRelative)) {
      return this;
    }
    List<Change> resolved = new ArrayList<>(changes.size());
    for (Change change : changes) {
      resolved.add(change.resolve(store.newest(change.key()), store.outages(), timeMillis));
    }
    return withChanges(resolved);
  }
}
