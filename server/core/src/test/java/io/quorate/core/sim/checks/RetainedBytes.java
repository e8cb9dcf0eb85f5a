package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Map;
import java.util.Objects;

/**
 * What a store holds for clients, counted from its content as docs/internals/limits.md says, and
 * not by the store's own counters.
 *
 * @param receipts of opaque idempotency keys
 */
public record RetainedBytes(long entries, long receipts) {

  /** No receipt of a simulated client is larger. */
  static final long MAX_RECEIPT = 600;

  public static RetainedBytes of(Store store) {
    long entries = 0;
    for (Map.Entry<Key, Entry> held : store.entries()) {
      entries += held.getKey().isInternal() ? 0 : of(held.getKey(), held.getValue());
    }
    return new RetainedBytes(
        entries, store.receipts().all().stream().mapToLong(RetainedBytes::ofReceipt).sum());
  }

  private static long of(Key key, Entry entry) {
    byte[] value = entry.value();
    Key lease = entry.lease();
    return 100L
        + key.bytes().length
        + (value == null ? 0 : value.length)
        + (entry.expiresAtMillis() == 0 ? 0 : 80)
        + (entry.graceMillis() == 0 ? 0 : 100)
        + (lease == null ? 0 : 240 + lease.bytes().length);
  }

  static long ofReceipt(Mutation kept) {
    Receipt receipt = Objects.requireNonNull(kept.attributes().receipt());
    var digests = receipt.itemDigests();
    return 360L
        + receipt.id().toString().length()
        + kept.key().bytes().length
        + 28L * receipt.sums().size()
        + 20L * receipt.skipped().size()
        + (digests == null ? 0 : 40 + 4L * digests.size());
  }

  long total() {
    return entries + receipts;
  }
}
