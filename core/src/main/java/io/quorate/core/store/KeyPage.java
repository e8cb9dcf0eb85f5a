package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One page of the keys that have a value and begin with a prefix, in byte order. The next page
 * continues after {@link #next}. Under concurrent writes, paging returns each key that has a value
 * throughout exactly once, in order, and no key that never has one.
 *
 * @param next the last key examined, which need not have a value; null if this is the last page
 * @param revision the page reflects at least every confirmed write through this one
 */
public record KeyPage(List<Item> items, @Nullable Key next, Revision revision) {

  /**
   * The maximum number of keys examined for one page. Deleted and unconfirmed keys are examined but
   * not listed, so this bounds the time for a page however many there are in a row. Such a page is
   * shorter than its limit, or even empty.
   */
  public static final int MAX_SCANNED = 4_000;

  /** How often a page is corrected before its reader gives up. */
  private static final int MAX_ROUNDS = 1_000;

  /**
   * A key and its entry.
   *
   * @param entry not a tombstone
   */
  public record Item(Key key, Entry entry) {}

  /** Which of a key's two entries is listed. */
  public enum Visibility {
    NEWEST,
    CONFIRMED;

    @Nullable Entry read(Store store, Key key) {
      return this == CONFIRMED ? store.confirmed(key) : store.newest(key);
    }
  }

  /**
   * Reads a page as it was at one moment: scans its keys, and then reads those again that have
   * changed, until none has. Any thread may call this method.
   *
   * @param prefix what the keys begin with; may be empty
   * @param after only keys above this one are listed; may be empty
   * @param limit the maximum number of keys, at least 1
   * @return null if the reader could not keep up with the writes, or the store was partial
   */
  public static @Nullable KeyPage readAtomically(
      Store store, Key prefix, Key after, int limit, Visibility visibility) {
    return readAtomically(store, prefix, after, limit, key -> visibility.read(store, key));
  }

  static @Nullable KeyPage readAtomically(
      Store store, Key prefix, Key after, int limit, Function<Key, @Nullable Entry> lookup) {
    PageReader reader = new PageReader(store, prefix, after, limit, lookup);
    try (ChangedKeys.Cursor changes = store.changes().open()) {
      reader.scan();
      for (int round = 0; round < MAX_ROUNDS && !store.isPartial(); round++) {
        if (changes.catchUp(reader::reread)) {
          return reader.page();
        }
      }
    }
    return null;
  }

  /**
   * Reads a page on any thread. It shows one moment only if the store's owner calls this method.
   */
  public static KeyPage of(Store store, Key prefix, Key after, int limit, Visibility visibility) {
    PageReader reader =
        new PageReader(store, prefix, after, limit, key -> visibility.read(store, key));
    reader.scan();
    return reader.page();
  }

  /** Shortens the page until its items fit, but keeps the first. */
  public KeyPage limitedTo(long maxBytes, ToLongFunction<Item> sizeBytes) {
    long bytes = 0;
    for (int i = 0; i < items.size(); i++) {
      bytes += sizeBytes.applyAsLong(items.get(i));
      if (i > 0 && bytes > maxBytes) {
        return new KeyPage(List.copyOf(items.subList(0, i)), items.get(i - 1).key(), revision);
      }
    }
    return this;
  }

  /** Ends the page at this key, unless it ends earlier. */
  public KeyPage through(Key last) {
    return next != null && next.compareTo(last) <= 0
        ? this
        : new KeyPage(
            items.stream().filter(item -> item.key().compareTo(last) <= 0).toList(),
            last,
            revision);
  }

  /** The first key in byte order after this one. */
  private static byte[] successor(byte[] bytes) {
    return Arrays.copyOf(bytes, bytes.length + 1);
  }

  private static final class PageReader implements Predicate<Key> {

    private final Store store;
    private final byte[] prefix;
    private final int limit;
    private final Key from;
    private final Function<Key, @Nullable Entry> lookup;
    private final Revision revision;

    /** The entries that were read again after the scan. They supersede {@link #items}. */
    private final Map<Key, @Nullable Entry> corrections = new HashMap<>();

    private final List<Item> items = new ArrayList<>();
    private int scanned;
    private @Nullable Key last;
    private @Nullable Key next;

    PageReader(
        Store store, Key prefix, Key after, int limit, Function<Key, @Nullable Entry> lookup) {
      Key first = after.bytes().length == 0 ? after : new Key(successor(after.bytes()));
      this.from = prefix.compareTo(first) > 0 ? prefix : first;
      this.store = store;
      this.prefix = prefix.bytes();
      this.limit = limit;
      this.lookup = lookup;
      this.revision = store.confirmedThrough();
    }

    void scan() {
      store.walk(from, this);
    }

    /** Reads a changed key again if it is within the scanned range, and returns whether it is. */
    boolean reread(Key key) {
      boolean within =
          beginsWithPrefix(key.bytes())
              && key.compareTo(from) >= 0
              && (next == null || key.compareTo(next) <= 0);
      if (within) {
        corrections.put(key, lookup.apply(key));
      }
      return within;
    }

    KeyPage page() {
      if (!corrections.isEmpty()) {
        items.removeIf(item -> corrections.containsKey(item.key()));
        corrections.forEach(this::add);
        items.sort(Comparator.comparing(Item::key));
      }
      return new KeyPage(List.copyOf(items), next, revision).limitedTo(limit, item -> 1);
    }

    @Override
    public boolean test(Key key) {
      if (!beginsWithPrefix(key.bytes()) || key.isInternal()) {
        return false;
      }
      if (items.size() == limit || scanned == MAX_SCANNED) {
        next = last;
        return false;
      }
      scanned++;
      last = key;
      add(key, lookup.apply(key));
      return true;
    }

    private void add(Key key, @Nullable Entry entry) {
      if (entry != null && !entry.isTombstone()) {
        items.add(new Item(key, entry));
      }
    }

    private boolean beginsWithPrefix(byte[] key) {
      return key.length >= prefix.length
          && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
  }
}
