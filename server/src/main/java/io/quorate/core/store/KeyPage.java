package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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

  /** The maximum number of attempts to read a page while batches interfere. */
  private static final int MAX_ATTEMPTS = 4;

  /**
   * A key and its entry.
   *
   * @param entry not a tombstone
   */
  public record Item(Key key, Entry entry) {}

  /** Which of a key's two entries is listed. */
  public enum Visibility {
    NEWEST,
    CONFIRMED
  }

  /**
   * Reads a page that reflects each batch entirely or not at all. Any thread may call this method.
   *
   * @param prefix what the keys begin with; may be empty
   * @param after only keys above this one are listed; may be empty
   * @param limit the maximum number of keys, at least 1
   * @return null if a batch interfered with every attempt, or the store was partial
   */
  public static @Nullable KeyPage readAtomically(
      Store store, Key prefix, Key after, int limit, Visibility visibility) {
    for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
      long generation = store.generation();
      KeyPage page = of(store, prefix, after, limit, visibility);
      if (!store.isPartial() && store.generation() == generation) {
        return page;
      }
    }
    return null;
  }

  /** Reads a page on any thread. Batches are atomic only if the store's owner calls this method. */
  public static KeyPage of(Store store, Key prefix, Key after, int limit, Visibility visibility) {
    Revision revision = store.confirmedThrough();
    PageReader reader = new PageReader(store, prefix, limit, visibility);
    Key from = after.bytes().length == 0 ? after : new Key(successor(after.bytes()));
    store.walk(prefix.compareTo(from) > 0 ? prefix : from, reader);
    return new KeyPage(List.copyOf(reader.items), reader.next, revision);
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

  /** The first key in byte order after this one. */
  private static byte[] successor(byte[] bytes) {
    return Arrays.copyOf(bytes, bytes.length + 1);
  }

  private static final class PageReader implements Predicate<Key> {

    private final Store store;
    private final byte[] prefix;
    private final int limit;
    private final Visibility visibility;
    private final List<Item> items = new ArrayList<>();
    private int scanned;
    private @Nullable Key last;
    private @Nullable Key next;

    PageReader(Store store, Key prefix, int limit, Visibility visibility) {
      this.store = store;
      this.prefix = prefix.bytes();
      this.limit = limit;
      this.visibility = visibility;
    }

    @Override
    public boolean test(Key key) {
      if (!beginsWithPrefix(key.bytes())) {
        return false;
      }
      if (items.size() == limit || scanned == MAX_SCANNED) {
        next = last;
        return false;
      }
      scanned++;
      last = key;
      Entry entry = visibility == Visibility.CONFIRMED ? store.confirmed(key) : store.newest(key);
      if (entry != null && !entry.isTombstone()) {
        items.add(new Item(key, entry));
      }
      return true;
    }

    private boolean beginsWithPrefix(byte[] key) {
      return key.length >= prefix.length
          && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
  }
}
