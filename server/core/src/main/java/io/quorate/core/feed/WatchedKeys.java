package io.quorate.core.feed;

import io.quorate.core.data.Key;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys of a watch: some exact ones, and all that have one of some prefixes. Immutable. */
public final class WatchedKeys {
  /** About what a key costs here and in {@link FeedWaits}, besides its bytes. */
  private static final long OVERHEAD_BYTES = 320;

  final Set<Key> keys;

  /** Invariant: none starts with another, so only a key's floor can be its prefix. */
  final NavigableSet<Key> prefixes = new TreeSet<>();

  private final Key commonPrefix;

  /** There must be at least one key or prefix. */
  public WatchedKeys(List<Key> keys, List<Key> prefixes) {
    this.keys = new HashSet<>(keys);
    for (Key prefix : new TreeSet<>(prefixes)) {
      if (!hasPrefixOf(prefix)) {
        this.prefixes.add(prefix);
      }
    }
    this.commonPrefix = all().reduce(WatchedKeys::sharedStart).orElseThrow();
  }

  public static WatchedKeys withPrefix(Key prefix) {
    return new WatchedKeys(List.of(), List.of(prefix));
  }

  public static WatchedKeys only(Key key) {
    return new WatchedKeys(List.of(key), List.of());
  }

  /** The longest prefix of all watched keys. */
  public Key commonPrefix() {
    return commonPrefix;
  }

  /** The approximate memory that watching these keys takes. */
  public long footprintBytes() {
    return all().mapToLong(key -> OVERHEAD_BYTES + key.bytes().length).sum();
  }

  boolean isOnePrefix() {
    return keys.isEmpty() && prefixes.size() == 1;
  }

  boolean contains(Key key) {
    return keys.contains(key) || hasPrefixOf(key);
  }

  private boolean hasPrefixOf(Key key) {
    Key floor = prefixes.floor(key);
    return floor != null && key.startsWith(floor);
  }

  private Stream<Key> all() {
    return Stream.concat(keys.stream(), prefixes.stream());
  }

  private static Key sharedStart(Key one, Key other) {
    return other.startsWith(one)
        ? one
        : new Key(Arrays.copyOf(one.bytes(), Arrays.mismatch(one.bytes(), other.bytes())));
  }
}
