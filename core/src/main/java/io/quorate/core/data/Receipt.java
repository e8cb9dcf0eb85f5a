package io.quorate.core.data;

/**
 * The stored record of an idempotent write, which keeps a retry from being executed again.
 *
 * @param id the client's {@code Idempotency-Key}, the same for every retry
 * @param fingerprint a digest of the request; a retry with a different one is refused
 * @param mutationCount the number of mutations in the write
 * @param appendedMillis when the write was appended, by its leader's clock; not comparable with
 *     another leader's clock. For a {@link Sequence}, at least the time in the request, and in each
 *     earlier request of its slot
 */
public record Receipt(
    RequestId id, Fingerprint fingerprint, int mutationCount, long appendedMillis) {

  /** The maximum length of a {@link RequestId.Text}, in single-byte characters. */
  public static final int MAX_ID_LENGTH = 255;

  /** The receipt of a write with an opaque key. */
  public Receipt(String key, Fingerprint fingerprint, int mutationCount, long appendedMillis) {
    this(new RequestId.Text(key), fingerprint, mutationCount, appendedMillis);
  }

  /** 128 bits of a digest of a request's content. */
  public record Fingerprint(long high, long low) {}
}
