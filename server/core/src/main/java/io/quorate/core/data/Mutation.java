package io.quorate.core.data;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One put or delete with its revision: the unit of replication. Immutable. */
public final class Mutation {

  /** Roughly what a mutation costs, in memory and on a link, beyond its key and value. */
  private static final int OVERHEAD_BYTES = 64;

  private final Key key;
  private final byte @Nullable [] value;
  private final long epoch;
  private final long version;
  private final Attributes attributes;

  /** A put of {@code value}, or a delete if it is null. Takes ownership of the value's bytes. */
  public Mutation(Key key, byte @Nullable [] value, long epoch, long version) {
    this(key, value, epoch, version, Attributes.NONE);
  }

  /** A put or delete with attributes. */
  public Mutation(
      Key key, byte @Nullable [] value, long epoch, long version, Attributes attributes) {
    this.key = key;
    this.value = value;
    this.epoch = epoch;
    this.version = version;
    this.attributes = attributes;
  }

  public Key key() {
    return key;
  }

  /** The backing array of the value, which must not be modified; null if there is no value. */
  public byte @Nullable [] value() {
    return value;
  }

  public boolean isDelete() {
    return value == null && !attributes.receiptOnly();
  }

  public Attributes attributes() {
    return attributes;
  }

  /** A copy that expires this much later; this mutation itself if it never expires. */
  public Mutation withExpiryShifted(long millis) {
    return millis == 0 || attributes.expiresAtMillis() == 0
        ? this
        : new Mutation(key, value, epoch, version, attributes.withExpiryShifted(millis));
  }

  /** A receipt-only copy. This mutation must have a receipt. */
  public Mutation toReceiptOnly() {
    return new Mutation(key, null, epoch, version, attributes.toReceiptOnly());
  }

  public long epoch() {
    return epoch;
  }

  public long version() {
    return version;
  }

  public Revision revision() {
    return new Revision(epoch, version);
  }

  /** The size that all byte limits charge for this mutation. */
  public int sizeBytes() {
    return OVERHEAD_BYTES + MutationCodec.sizeBytes(this) - MutationCodec.HEADER_BYTES;
  }

  /** Whether these mutations of one write must become visible at the same moment. */
  public static boolean areBatch(List<Mutation> write) {
    return write.size() > 1 && !write.get(0).attributes.listed();
  }

  /** The total {@link #sizeBytes()} of the mutations. */
  public static long sizeBytes(List<Mutation> mutations) {
    long bytes = 0;
    for (int i = 0; i < mutations.size(); i++) {
      bytes += mutations.get(i).sizeBytes();
    }
    return bytes;
  }

  @Override
  public String toString() {
    return (attributes.receiptOnly() ? "receipt of " : value == null ? "delete " : "put ")
        + key
        + " @"
        + epoch
        + "."
        + version;
  }

  /** A copy that ends its batch; this mutation itself if it does already. */
  public Mutation asEndOfBatch() {
    return attributes.mutationsAfter() == 0
        ? this
        : new Mutation(key, value, epoch, version, attributes.asEndOfBatch());
  }
}
