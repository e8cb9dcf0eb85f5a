package io.quorate.core.feed;

import io.quorate.core.data.Key;

/**
 * The keys of a watch.
 *
 * @param exact whether only the prefix itself is watched
 */
public record WatchedKeys(Key prefix, boolean exact) {
  public static WatchedKeys withPrefix(Key prefix) {
    return new WatchedKeys(prefix, false);
  }
}
