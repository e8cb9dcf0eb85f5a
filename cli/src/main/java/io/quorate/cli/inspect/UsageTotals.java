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
      Comparator.comparingLong((Item item) -> item.size().bytes())
          .reversed()
          .thenComparing(Item::name);

  record Size(long keys, long bytes) {
    static final Size ZERO = new Size(0, 0);

    static Size of(JsonObject object) {
      return new Size(object.getLong("keys", 0), object.getLong("bytes", 0));
    }

    Size plus(Size other) {
      return new Size(keys + other.keys, bytes + other.bytes);
    }

    Size minus(Size other) {
      return new Size(keys - other.keys, bytes - other.bytes);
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

  UsageTotals(int limit) {
    this.limit = limit;
  }

  void add(JsonObject page) {
    all = all.plus(Size.of(page));
    direct = direct.plus(new Size(page.getLong("direct_keys", 0), page.getLong("direct_bytes", 0)));
    omittedFolders += page.getLong("omitted_folders", 0);
    addFolders(page.getObjects("folders"), page.getString("next"));
    for (JsonObject value : page.getObjects("largest")) {
      values.add(new Item(value.getString("key", ""), new Size(1, value.getLong("bytes", 0))));
      if (values.size() > limit) {
        values.pollLast();
      }
    }
  }

  private void addFolders(List<JsonObject> rows, @Nullable String cursor) {
    Map<String, Size> sizes = new HashMap<>();
    if (unfinished != null) {
      sizes.put(unfinished.name(), unfinished.size());
      unfinished = null;
    }
    for (JsonObject row : rows) {
      sizes.merge(row.getString("prefix", ""), Size.of(row), Size::plus);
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
