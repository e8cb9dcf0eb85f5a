package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the pages of {@code /v1/usage}. Pages come in key order, so only the folder that contains
 * the cursor can still grow. Of all others, only the largest are kept.
 */
final class UsageTotals {
  private static final Comparator<Item> LARGEST_FIRST =
      Comparator.comparingLong((Item item) -> item.size().storeBytes())
          .reversed()
          .thenComparing(Item::name);

  /**
   * @param bytes of the keys and values
   * @param storeBytes what counts towards the store's limit
   */
  record Size(long keys, long bytes, long storeBytes) {
    static final Size ZERO = new Size(0, 0, 0);

    /** Reads the fields whose names begin with this text. */
    static Size of(JsonObject object, String start) {
      return new Size(
          object.requireLong(start + "keys"),
          object.requireLong(start + "bytes"),
          object.requireLong(start + "store_bytes"));
    }

    Size plus(Size other) {
      return new Size(keys + other.keys, bytes + other.bytes, storeBytes + other.storeBytes);
    }

    Size minus(Size other) {
      return new Size(keys - other.keys, bytes - other.bytes, storeBytes - other.storeBytes);
    }
  }

  /** A folder or a value. */
  record Item(String name, Size size) {}

  private final int limit;

  /** Finished folders. Invariant: at most {@code limit}, as for {@link #values}. */
  private final NavigableSet<Item> folders = new TreeSet<>(LARGEST_FIRST);

  private final NavigableSet<Item> values = new TreeSet<>(LARGEST_FIRST);

  /** The folder that may continue on the next page. */
  private @Nullable Item unfinished;

  private Size all = Size.ZERO;
  private Size direct = Size.ZERO;
  private long omittedFolders;
  private boolean mayBeBehind;

  UsageTotals(int limit) {
    this.limit = limit;
  }

  void add(JsonObject page) {
    all = all.plus(Size.of(page, ""));
    mayBeBehind |= page.getBoolean("may_be_behind", false);
    direct = direct.plus(Size.of(page, "direct_"));
    omittedFolders += page.requireLong("omitted_folders");
    addFolders(page.requireObjects("folders"), cursorOf(page));
    for (JsonObject value : page.requireObjects("largest")) {
      long bytes = value.requireLong("bytes");
      values.add(new Item(value.requireString("key"), new Size(1, bytes, bytes)));
      if (values.size() > limit) {
        values.pollLast();
      }
    }
  }

  /** Where the next page begins; null after the last. */
  static @Nullable String cursorOf(JsonObject page) {
    return page.isNull("next") ? null : page.requireString("next");
  }

  private void addFolders(List<JsonObject> rows, @Nullable String cursor) {
    Map<String, Size> sizes = new HashMap<>();
    if (unfinished != null) {
      sizes.put(unfinished.name(), unfinished.size());
      unfinished = null;
    }
    for (JsonObject row : rows) {
      sizes.merge(row.requireString("prefix"), Size.of(row, ""), Size::plus);
    }
    sizes.forEach((name, size) -> addFolder(new Item(name, size), cursor));
  }

  private void addFolder(Item folder, @Nullable String cursor) {
    if (cursor != null && cursor.startsWith(folder.name())) {
      unfinished = folder;
      return;
    }
    folders.add(folder);
    if (folders.size() > limit) {
      folders.pollLast();
      omittedFolders++;
    }
  }

  boolean mayBeBehind() {
    return mayBeBehind;
  }

  Size all() {
    return all;
  }

  /** The keys that are in no folder below the prefix. */
  Size direct() {
    return direct;
  }

  List<Item> largestFolders() {
    return List.copyOf(folders);
  }

  List<Item> largestValues() {
    return List.copyOf(values);
  }

  long omittedFolders() {
    return omittedFolders;
  }

  Size omittedSize() {
    return all.minus(folders.stream().map(Item::size).reduce(direct, Size::plus));
  }
}
