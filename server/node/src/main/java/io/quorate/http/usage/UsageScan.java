package io.quorate.http.usage;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.core.store.Store;
import io.quorate.http.text.PercentEncoding;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the keys of one response in short steps. Any one thread may run it. */
final class UsageScan {

  static final int KEYS_PER_STEP = 250;
  static final int MAX_STEPS = 200;

  private final Store store;
  private final UsageTotals totals;

  /** The keys that have not been read; null if there are none. */
  private @Nullable KeyRange rest;

  private int steps;

  UsageScan(Store store, Key prefix, Key after, Key delimiter, int limit) {
    this.store = store;
    this.totals =
        new UsageTotals(
            new KeyRange(prefix, after, PercentEncoding.NO_KEY, false, delimiter), limit);
    this.rest = new KeyRange(prefix, after);
  }

  /** Reads the next keys. Returns whether the response needs another step. */
  boolean step() {
    KeyRange range = Objects.requireNonNull(rest, "the scan has ended");
    KeyPage page = KeyPage.of(store, range, KEYS_PER_STEP, KeyPage.Visibility.NEWEST);
    for (KeyPage.Item item : page.items()) {
      totals.add(
          item.key(),
          Objects.requireNonNull(item.entry().value()).length,
          store.sizeBytes(item.key(), item.entry()));
    }
    Key next = page.next();
    rest = next == null ? null : range.continuedAfter(next);
    steps++;
    return rest != null && steps < MAX_STEPS;
  }

  void write(JsonGenerator json) throws IOException {
    totals.write(json);
    json.writeNumberField("remaining_keys", rest == null ? 0 : rest.estimateKeys(store));
    json.writeStringField("next", rest == null ? null : rest.after().toString());
  }
}
