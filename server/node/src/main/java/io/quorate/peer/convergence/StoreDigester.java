package io.quorate.peer.convergence;

import io.quorate.access.Secrets;
import io.quorate.core.compare.Digest;
import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@link Digest} of a whole store, and of each of its buckets. Reads every stored byte. */
final class StoreDigester {

  /**
   * Keys are divided into this many buckets by their hash, so that a difference can be narrowed
   * down.
   */
  static final int BUCKETS = 256;

  private final MessageDigest sha256 = Secrets.sha256();
  private final List<Digest> buckets = Stream.generate(Digest::new).limit(BUCKETS).toList();

  private StoreDigester() {}

  /** Reads the whole store. Any thread may call. */
  static StoreDigester of(Store store) {
    StoreDigester digester = new StoreDigester();
    for (Map.Entry<Key, Entry> held : store.entries()) {
      byte[] value = held.getValue().value();
      if (value != null) {
        digester.add(held.getKey(), held.getValue(), value);
      }
    }
    return digester;
  }

  static int bucketOf(Key key) {
    return key.hashCode() & (BUCKETS - 1);
  }

  /** SHA-256 of one live entry. */
  static byte[] digestOf(Key key, Entry entry, byte[] value) {
    return Digest.hash(Secrets.sha256(), key, entry, value);
  }

  long keys() {
    return buckets.stream().mapToLong(Digest::keys).sum();
  }

  /** The sum over all entries, 64 hexadecimal digits. */
  String hex() {
    Digest total = new Digest();
    buckets.forEach(total::add);
    return total.hex();
  }

  byte[] sumOfBucket(int bucket) {
    return buckets.get(bucket).bytes();
  }

  private void add(Key key, Entry entry, byte[] value) {
    buckets.get(bucketOf(key)).add(Digest.hash(sha256, key, entry, value), 1);
  }
}
