package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The fingerprints of the live keys in a range, computed from the stored bytes. Tombstones are left
 * out, because nodes drop them at different times.
 */
public final class RangeContents {

  /** The heap of a {@link Fingerprint}, without the bytes of its key. */
  private static final int FINGERPRINT_BYTES = 112;

  /** Values are not retained. A fraction of their size counts, to bound the time of a read. */
  private static final int VALUE_DIVISOR = 16;

  private final MessageDigest sha256 = sha256();
  private final List<Fingerprint> entries = new ArrayList<>();
  private final Digest digest = new Digest();
  private Key end;
  private long bytes;

  private RangeContents(Key end) {
    this.end = end;
  }

  /** Any thread may call this method, while the store's owner writes. */
  public static RangeContents read(Store store, Range range) {
    RangeContents contents = new RangeContents(range.below());
    store.walk(range.from(), key -> contents.visit(store, range, key));
    return contents;
  }

  private boolean visit(Store store, Range range, Key key) {
    if (key.compareTo(range.below()) >= 0) {
      return false;
    }
    if (bytes >= range.maxBytes()) {
      end = key;
      return false;
    }
    Entry entry = store.newest(key);
    byte[] value = entry == null ? null : entry.value();
    if (entry != null && value != null && entry.revision().compareTo(range.newest()) <= 0) {
      byte[] hash = Digest.hash(sha256, key, entry, value);
      digest.add(hash, 1);
      byte[] complete = entry.isEphemeral() ? withLifetime(hash, entry) : hash;
      entries.add(new Fingerprint(key, entry.revision(), ByteBuffer.wrap(complete).getLong()));
      bytes += FINGERPRINT_BYTES + key.bytes().length + value.length / VALUE_DIVISOR;
    }
    return true;
  }

  private byte[] withLifetime(byte[] hash, Entry entry) {
    ByteBuffer times = ByteBuffer.allocate(2 * Long.BYTES);
    sha256.update(times.putLong(entry.expiresAtMillis()).putLong(entry.graceMillis()).array());
    Key lease = entry.lease();
    if (lease != null) {
      sha256.update(lease.bytes());
    }
    return sha256.digest(hash);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }

  /** All keys of the range below this one were read. */
  Key end() {
    return end;
  }

  Digest digest() {
    return digest;
  }

  /** The sum of the hashes in each of so many buckets. */
  List<Long> sums(int buckets) {
    long[] sums = new long[buckets];
    for (Fingerprint entry : entries) {
      sums[entry.bucket(buckets)] += entry.hash();
    }
    return Arrays.stream(sums).boxed().toList();
  }

  /** The entries in the selected ones of so many buckets. */
  List<Fingerprint> entriesIn(BitSet selected, int buckets) {
    if (selected.isEmpty()) {
      return List.of();
    }
    return entries.stream().filter(entry -> selected.get(entry.bucket(buckets))).toList();
  }
}
