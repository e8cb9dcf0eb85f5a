package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * A sum over live entries that does not depend on their order: each entry's SHA-256 over key,
 * epoch, version and value, added up modulo 2^256 (Bellare and Micciancio, "A New Paradigm for
 * Collision-Free Hashing", 1997: AdHash).
 */
public final class Digest {

  public static final int BYTES = 32;

  /** The most significant long comes first. */
  private final long[] sum = new long[BYTES / Long.BYTES];

  private long keys;

  /** SHA-256 of one live entry. */
  public static byte[] hash(MessageDigest sha256, Key key, Entry entry, byte[] value) {
    ByteBuffer head = ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES);
    head.putInt(key.bytes().length).putInt(value.length);
    head.putLong(entry.epoch()).putLong(entry.version());
    sha256.update(head.array());
    sha256.update(key.bytes());
    return sha256.digest(value);
  }

  /** Adds the sum of so many hashes. */
  public void add(byte[] summand, long count) {
    ByteBuffer longs = ByteBuffer.wrap(summand);
    long carry = 0;
    for (int i = sum.length - 1; i >= 0; i--) {
      long partial = sum[i] + longs.getLong(i * Long.BYTES);
      long overflow = Long.compareUnsigned(partial, sum[i]) < 0 ? 1 : 0;
      sum[i] = partial + carry;
      carry = overflow + (Long.compareUnsigned(sum[i], partial) < 0 ? 1 : 0);
    }
    keys += count;
  }

  public void add(Digest other) {
    add(other.bytes(), other.keys);
  }

  public long keys() {
    return keys;
  }

  /** The sum, with the most significant byte first. */
  public byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes.asLongBuffer().put(sum);
    return bytes.array();
  }

  public String hex() {
    return HexFormat.of().formatHex(bytes());
  }
}
