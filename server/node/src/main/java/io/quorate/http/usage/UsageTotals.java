package io.quorate.http.usage;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.store.KeyRange;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sums of one page of keys. Keys arrive in order, so a folder is complete when the next begins,
 * and only the largest need be kept. The first and the last folder may continue in other pages, and
 * are kept whatever their size. A client that adds up all pages thus finds the largest exactly.
 */
final class UsageTotals {

  private record Folder(Key prefix, long keys, long bytes, long storeBytes) {}

  private record Value(Key key, int bytes) {}

  private static final Comparator<Folder> LARGEST_FOLDER =
      Comparator.comparingLong(Folder::storeBytes).reversed().thenComparing(Folder::prefix);
  private static final Comparator<Value> LARGEST_VALUE =
      Comparator.comparingInt(Value::bytes).reversed().thenComparing(Value::key);

  private final KeyRange grouping;
  private final TopList<Folder> inner;
  private final TopList<Value> values;

  /** Null until a second folder has begun. */
  private @Nullable Folder first;

  private @Nullable Folder last;
  private long keys;
  private long bytes;
  private long storeBytes;
  private long directKeys;
  private long directBytes;
  private long directStoreBytes;

  /**
   * @param grouping has the prefix and the delimiter
   */
  UsageTotals(KeyRange grouping, int limit) {
    this.grouping = grouping;
    this.inner = new TopList<>(limit, LARGEST_FOLDER);
    this.values = new TopList<>(limit, LARGEST_VALUE);
  }

  /**
   * Adds a key that is above all earlier ones.
   *
   * @param cost what the entry counts towards the store's limit
   */
  void add(Key key, int valueBytes, long cost) {
    long size = (long) key.bytes().length + valueBytes;
    keys++;
    bytes += size;
    storeBytes += cost;
    values.add(new Value(key, valueBytes));
    if (last != null && key.startsWith(last.prefix())) {
      last =
          new Folder(last.prefix(), last.keys() + 1, last.bytes() + size, last.storeBytes() + cost);
      return;
    }
    Key folder = grouping.groupOf(key);
    if (folder == null) {
      directKeys++;
      directBytes += size;
      directStoreBytes += cost;
    } else {
      begin(new Folder(folder, 1, size, cost));
    }
  }

  private void begin(Folder next) {
    if (first == null) {
      first = last;
    } else {
      inner.add(Objects.requireNonNull(last));
    }
    last = next;
  }

  void write(JsonGenerator json) throws IOException {
    json.writeNumberField("keys", keys);
    json.writeNumberField("bytes", bytes);
    json.writeNumberField("store_bytes", storeBytes);
    json.writeNumberField("direct_keys", directKeys);
    json.writeNumberField("direct_bytes", directBytes);
    json.writeNumberField("direct_store_bytes", directStoreBytes);
    JsonText.array(json, "folders", folders(), UsageTotals::writeFolder);
    json.writeNumberField("omitted_folders", inner.dropped());
    JsonText.array(json, "largest", values.toList(), UsageTotals::writeValue);
  }

  private List<Folder> folders() {
    Stream<Folder> outer = Stream.concat(Stream.ofNullable(first), Stream.ofNullable(last));
    return Stream.concat(outer, inner.toList().stream()).sorted(LARGEST_FOLDER).toList();
  }

  private static void writeFolder(JsonGenerator json, Folder folder) throws IOException {
    json.writeStringField("prefix", folder.prefix().toString());
    json.writeNumberField("keys", folder.keys());
    json.writeNumberField("bytes", folder.bytes());
    json.writeNumberField("store_bytes", folder.storeBytes());
  }

  private static void writeValue(JsonGenerator json, Value value) throws IOException {
    json.writeStringField("key", value.key().toString());
    json.writeNumberField("bytes", value.bytes());
  }
}
