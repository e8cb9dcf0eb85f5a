package io.quorate.core.store;

import io.quorate.core.data.Key;
import org.jspecify.annotations.Nullable;

/** Reads pages for tests in other packages. */
public final class Pages {
  private Pages() {}

  /** As {@link KeyPage#readAtomically}, and runs the store's owner after each key that is read. */
  public static @Nullable KeyPage readInterleaved(
      Store store, KeyRange range, int limit, KeyPage.Visibility visibility, Runnable owner) {
    return KeyPage.readAtomically(
        store,
        range,
        limit,
        key -> {
          Entry entry = read(store, key, visibility);
          owner.run();
          return entry;
        });
  }

  public static @Nullable Entry read(Store store, Key key, KeyPage.Visibility visibility) {
    return visibility.read(store, key);
  }
}
