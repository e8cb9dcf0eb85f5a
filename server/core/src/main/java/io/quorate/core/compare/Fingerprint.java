package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;

/**
 * What a node holds for one live key.
 *
 * @param hash covers the key, revision, value, expiry time, grace period and lease
 */
public record Fingerprint(Key key, Revision revision, long hash) {

  int bucket(int buckets) {
    return Math.floorMod(key.hashCode(), buckets);
  }
}
