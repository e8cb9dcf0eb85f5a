package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of the keys of a range that have a value. The next page continues after {@link #next}.
 * Under concurrent writes, paging returns each key that has a value throughout exactly once, in
 * order, and no key that never has one. The same holds for a group with such a key.
 *
 * @param items for a group, any one of its keys
 * @param next the last key or group examined, which need not have a value; null if this is the last
 *     page
 * @param revision the page reflects at least every confirmed write through this one
 */
public record KeyPage(KeyRange range, List<Item> items, @Nullable Key next, Revision revision) {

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
   * @param limit the maximum number of keys and groups, at least 1
   * @return null if the reader could not keep up with the writes, or the store was partial
   */
  public static @Nullable KeyPage readAtomically(
      Store store, KeyRange range, int limit, Visibility visibility) {
    return readAtomically(store, range, limit, key -> visibility.read(store, key));
  }

  static @Nullable KeyPage readAtomically(
      Store store, KeyRange range, int limit, Function<Key, @Nullable Entry> lookup) {
    PageReader reader = new PageReader(store, range, limit, lookup);
    try (ChangedKeys.Cursor changes = store.changes().open()) {
      reader.scan();
      for (int round = 0; round < MAX_ROUNDS && !store.isPartial(); round++) {
        if (changes.catchUp(reader::reread)) {
          return reader.lostGroup ? null : reader.page();
        }
      }
    }
    return null;
  }

  /**
   * Reads a page on any thread. It shows one moment only if the store's owner calls this method.
   */
  public static KeyPage of(Store store, KeyRange range, int limit, Visibility visibility) {
    PageReader reader = new PageReader(store, range, limit, key -> visibility.read(store, key));
    reader.scan();
    return reader.page();
  }

  /** The items that do not stand for a group. */
  public List<Item> ungrouped() {
    return range.hasDelimiter()
        ? items.stream().filter(item -> range.groupOf(item.key()) == null).toList()
        : items;
  }

  /** The names of the groups. */
  public List<Key> groups() {
    return items.stream().flatMap(item -> Stream.ofNullable(range.groupOf(item.key()))).toList();
  }

  /** Shortens the page until its items fit, but keeps the first. */
  public KeyPage limitedTo(long maxBytes, ToLongFunction<Item> sizeBytes) {
    long bytes = 0;
    for (int i = 0; i < items.size(); i++) {
      bytes += sizeBytes.applyAsLong(items.get(i));
      if (i > 0 && bytes > maxBytes) {
        return endingAt(range, items.subList(0, i), items.get(i - 1).key(), revision);
      }
    }
    return this;
  }

  /** Ends the page at this key or group, unless it ends earlier. */
  public KeyPage through(Key last) {
    return next != null && range.isCovered(next, last)
        ? this
        : endingAt(
            range,
            items.stream().filter(item -> range.isCovered(item.key(), last)).toList(),
            last,
            revision);
  }

  /** A page that ends within a group that it lists continues after the whole group. */
  private static KeyPage endingAt(
      KeyRange range, List<Item> items, @Nullable Key last, Revision revision) {
    Key group = items.isEmpty() ? null : range.groupOf(items.get(items.size() - 1).key());
    boolean inGroup = group != null && last != null && last.startsWith(group);
    return new KeyPage(range, List.copyOf(items), inGroup ? group : last, revision);
  }

  private static final class PageReader implements Predicate<Key> {

    private final Store store;
    private final KeyRange range;
    private final int limit;
    private final Function<Key, @Nullable Entry> lookup;
    private final Revision revision;

    /** The entries that were read again after the scan. They supersede {@link #items}. */
    private final Map<Key, @Nullable Entry> corrections = new HashMap<>();

    /** For each listed group, the key that shows that the group exists. */
    private final Map<Key, Key> witnesses = new HashMap<>();

    private final List<Item> items = new ArrayList<>();
    private int scanned;
    private @Nullable Key last;
    private @Nullable Key next;

    /** Where the scan continues after it has skipped a group; null if it has ended. */
    private @Nullable KeyRange rest;

    /** Whether a witness was deleted. Only another scan could tell whether its group remains. */
    private boolean lostGroup;

    PageReader(Store store, KeyRange range, int limit, Function<Key, @Nullable Entry> lookup) {
      this.store = store;
      this.range = range;
      this.limit = limit;
      this.lookup = lookup;
      this.revision = store.confirmedThrough();
      this.rest = range;
    }

    void scan() {
      for (KeyRange part = rest; part != null; part = rest) {
        rest = null;
        part.walk(store, this);
      }
    }

    /** Reads a changed key again if the page depends on it, and returns whether it does. */
    boolean reread(Key key) {
      if (lostGroup || !range.contains(key) || (next != null && !range.isCovered(key, next))) {
        return false;
      }
      Key group = range.groupOf(key);
      Key witness = group == null ? null : witnesses.get(group);
      if (witness != null && !witness.equals(key)) {
        return false;
      }
      Entry entry = lookup.apply(key);
      if (group != null && hasValue(entry)) {
        witnesses.put(group, key);
      }
      lostGroup = witness != null && !hasValue(entry);
      corrections.put(key, entry);
      return true;
    }

    KeyPage page() {
      if (!corrections.isEmpty()) {
        items.removeIf(item -> corrections.containsKey(item.key()));
        corrections.forEach(this::add);
        items.sort(Comparator.comparing(Item::key, range.order()));
      }
      return endingAt(range, items, next, revision).limitedTo(limit, item -> 1);
    }

    @Override
    public boolean test(Key key) {
      if (!range.contains(key)) {
        return false;
      }
      Key group = range.groupOf(key);
      // A deleted key that equals its group's name cannot be next: that would skip the group.
      if (items.size() == limit
          || (scanned >= MAX_SCANNED && (group == null || !group.equals(last)))) {
        next = last;
        return false;
      }
      scanned++;
      last = key;
      if (add(key, lookup.apply(key)) && group != null) {
        witnesses.put(group, key);
        last = group;
        rest = range.continuedAfter(group);
        return false;
      }
      return true;
    }

    private boolean add(Key key, @Nullable Entry entry) {
      return entry != null && hasValue(entry) && items.add(new Item(key, entry));
    }

    private static boolean hasValue(@Nullable Entry entry) {
      return entry != null && !entry.isTombstone();
    }
  }
}
