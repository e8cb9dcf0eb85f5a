package io.quorate.core.data;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored record of an idempotent write, which keeps a retry from being executed again.
 *
 * @param id the client's {@code Idempotency-Key}, the same for every retry
 * @param fingerprint a digest of the request; a retry with a different one is refused
 * @param mutationCount the number of mutations in the write
 * @param appendedMillis when the write was appended, by its leader's clock; not comparable with
 *     another leader's clock. For a {@link Sequence}, at least the time in the request, and in each
 *     earlier request of its slot
 * @param sums the result of each add that was applied, in order
 * @param skipped the index of each item of a list that was skipped, in ascending order
 * @param itemDigests null unless the write is a list, and all members could store them
 */
public record Receipt(
    RequestId id,
    Fingerprint fingerprint,
    int mutationCount,
    long appendedMillis,
    List<Long> sums,
    List<Integer> skipped,
    @Nullable ItemDigests itemDigests) {

  /** The maximum length of a {@link RequestId.Text}, in single-byte characters. */
  public static final int MAX_ID_LENGTH = 255;

  /** The approximate memory of a boxed sum in its list. */
  private static final int SUM_BYTES = 28;

  /** The approximate memory of a boxed index in its list. */
  private static final int INDEX_BYTES = 20;

  /** The receipt of a write without adds. */
  public Receipt(RequestId id, Fingerprint fingerprint, int mutationCount, long appendedMillis) {
    this(id, fingerprint, mutationCount, appendedMillis, List.of(), List.of(), null);
  }

  /** The approximate memory of the parts that grow with the number of items. */
  public int itemBytes() {
    return itemBytes(sums.size(), skipped.size(), itemDigests);
  }

  /** The {@link #itemBytes()} of a receipt with these parts. */
  public static int itemBytes(int sums, int skipped, @Nullable ItemDigests digests) {
    return SUM_BYTES * sums + INDEX_BYTES * skipped + (digests == null ? 0 : digests.heapBytes());
  }

  /** 128 bits of a digest of a request's content. */
  public record Fingerprint(long high, long low) {

    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** The product with {@link #MULTIPLIER} is 1. */
    private static final long INVERSE = 0xf1de83e19937733dL;

    /**
     * The fingerprint of a list whose items would have this one as a batch. Its {@link #low}
     * depends only on the number of items. Stored receipts depend on this formula.
     */
    public Fingerprint asList(int items) {
      return new Fingerprint(high * MULTIPLIER + low, ~items * MULTIPLIER);
    }

    /** The number that was passed to {@link #asList}; 0 for any other fingerprint. */
    public int listItems() {
      long items = ~(low * INVERSE);
      return items > 0 && items <= Short.MAX_VALUE ? (int) items : 0;
    }
  }
}
