package io.quorate.core.kv;

import io.quorate.core.data.ItemDigests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Computes the {@link ItemDigests} of a list, and recognises a retry that withdraws items. Stored
 * receipts depend on how the digests are computed.
 */
final class ListDigests {

  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private ListDigests() {}

  /**
   * @param prefix the keys that the sender may write; empty for all
   */
  static ItemDigests of(List<Change> items, Key prefix) {
    var checksum = new CRC32C();
    int[] digests = new int[items.size()];
    for (int i = 0; i < digests.length; i++) {
      Change item = items.get(i);
      digests[i] = item.key().isInternal() ? ItemDigests.WITHDRAWN : digest(item, checksum);
    }
    if (prefix.bytes().length == 0) {
      return new ItemDigests(ItemDigests.ALL_KEYS, digests);
    }
    checksum.reset();
    checksum.update(prefix.bytes());
    return new ItemDigests(nonZero(checksum.getValue()), digests);
  }

  private static int digest(Change item, CRC32C checksum) {
    byte[] value = item.value();
    checksum.reset();
    checksum.update(item.key().bytes());
    if (value != null) {
      checksum.update(value);
    }
    long digest = mix(checksum.getValue(), item.key().bytes().length);
    digest = mix(mix(digest, item.ttlMillis()), item.graceMillis());
    return nonZero(
        switch (item.kind()) {
          case WRITE -> mix(digest, value == null ? -1 : value.length);
          case ADD -> mix(mix(mix(digest, -2), item.add().amount()), item.add().ttlIfNewMillis());
          case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE ->
              throw new IllegalArgumentException("a list takes no " + item.kind());
        });
  }

  private static long mix(long digest, long next) {
    return Long.rotateLeft(digest * MULTIPLIER, Integer.SIZE) + next;
  }

  private static int nonZero(long digest) {
    int folded = Long.hashCode(digest * MULTIPLIER);
    return folded == 0 ? 1 : folded;
  }

  /** Whether a list with these digests is the receipt's list, with some items withdrawn. */
  static boolean withdrawsFrom(ItemDigests retry, Receipt original) {
    if (!retry.withdrawsAny() || retry.size() != original.fingerprint().listItems()) {
      return false;
    }
    ItemDigests stored = original.itemDigests();
    if (stored != null) {
      return retry.repeats(stored);
    }
    // The receipt is from a backup of release 1.6 or earlier, or was stored by 1.2. Refusing would
    // break the promise to true retries, so the length has to do. But the sums go only to a sender
    // that may read every key, or knows the secret client ID of a sequence.
    return original.sums().isEmpty()
        || retry.scope() == ItemDigests.ALL_KEYS
        || original.id() instanceof Sequence;
  }
}
