package io.quorate.core.data;

import java.util.List;

/**
 * The stored record of an idempotent write, which keeps a retry from being executed again.
 *
 * @param id the client's {@code Idempotency-Key}, the same for every retry
 * @param fingerprint a digest of the request; a retry with a different one is refused
 * @param mutationCount the number of mutations in the write
 * @param appendedMillis when the write was appended, by its leader's clock; not comparable with
 *     another leader's clock. For a {@link Sequence}, at least the time in the request, and in each
 *     earlier request of its slot
 * @param sums the result of each add in the request, in order. For a list, they are followed by the
 *     index of each item that was skipped
 */
public record Receipt(
    RequestId id,
    Fingerprint fingerprint,
    int mutationCount,
    long appendedMillis,
    List<Long> sums) {

  /** The maximum length of a {@link RequestId.Text}, in single-byte characters. */
  public static final int MAX_ID_LENGTH = 255;

  /** The approximate memory of a boxed sum in its list. */
  private static final int SUM_BYTES = 28;

  /** The receipt of a write without adds. */
  public Receipt(RequestId id, Fingerprint fingerprint, int mutationCount, long appendedMillis) {
    this(id, fingerprint, mutationCount, appendedMillis, List.of());
  }

  /** The receipt of a write with an opaque key. */
  public Receipt(String key, Fingerprint fingerprint, int mutationCount, long appendedMillis) {
    this(new RequestId.Text(key), fingerprint, mutationCount, appendedMillis);
  }

  /** The approximate memory of the sums. */
  public int sumsBytes() {
    return SUM_BYTES * sums.size();
  }

  /** 128 bits of a digest of a request's content. */
  public record Fingerprint(long high, long low) {}
}
