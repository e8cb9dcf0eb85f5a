package io.quorate.admin.importer;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks up ascending keys in the cluster, a page of its listing at a time. */
final class ExistingKeys {
  private static final int PAGE_KEYS = 1_000;

  private final QuorateClient client;

  /** Common to all keys, and so within the prefix of a token that may write them. */
  private final String prefix;

  /** Whether a key with an empty value counts as absent. */
  private final boolean onlyWithValue;

  /** Invariant: has all existing keys above the last one looked up, through {@link #pageEnd}. */
  private Map<String, Revision> page = Map.of();

  /** Null if the page is the last. */
  private byte @Nullable [] pageEnd = {};

  ExistingKeys(QuorateClient client, String prefix, boolean onlyWithValue) {
    this.client = client;
    this.prefix = prefix;
    this.onlyWithValue = onlyWithValue;
  }

  boolean contains(DumpEntry entry) {
    return revisionOf(entry) != null;
  }

  /** The revision of the key's value in the cluster; null if the key is absent. */
  @Nullable Revision revisionOf(DumpEntry entry) {
    String key = entry.keyText();
    if (pageEnd == null || Arrays.compareUnsigned(entry.key(), pageEnd) <= 0) {
      return page.get(key);
    }
    // A listing can only begin after a key, so the key itself takes a read.
    listAfter(key);
    return client.get(key).filter(this::counts).map(KeyValue::revision).orElse(null);
  }

  private boolean counts(KeyValue stored) {
    return !onlyWithValue || stored.value().length > 0;
  }

  private void listAfter(String key) {
    Page listed = client.page(prefix, key, PAGE_KEYS, /* values= */ onlyWithValue);
    page =
        listed.entries().stream()
            .filter(this::counts)
            .collect(Collectors.toMap(KeyValue::key, KeyValue::revision));
    pageEnd = listed.next().map(next -> next.getBytes(StandardCharsets.UTF_8)).orElse(null);
  }
}
