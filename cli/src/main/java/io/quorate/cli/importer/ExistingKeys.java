package io.quorate.cli.importer;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.QuorateClient;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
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
  private Set<String> page = Set.of();

  /** Null if the page is the last. */
  private byte @Nullable [] pageEnd = {};

  /** Prepares to look up keys from {@code first} through {@code last}. */
  ExistingKeys(QuorateClient client, String first, String last, boolean onlyWithValue) {
    this.client = client;
    this.onlyWithValue = onlyWithValue;
    int[] codePoints = first.codePoints().toArray();
    int common = Arrays.mismatch(codePoints, last.codePoints().toArray());
    this.prefix = common < 0 ? first : new String(codePoints, 0, common);
  }

  boolean contains(DumpEntry entry) {
    String key = entry.keyText();
    if (pageEnd == null || Arrays.compareUnsigned(entry.key(), pageEnd) <= 0) {
      return page.contains(key);
    }
    // A listing can only begin after a key, so the key itself takes a read.
    listAfter(key);
    return client.get(key).filter(this::counts).isPresent();
  }

  private boolean counts(KeyValue stored) {
    return !onlyWithValue || stored.value().length > 0;
  }

  private void listAfter(String key) {
    Page listed = client.page(prefix, key, PAGE_KEYS, /* values= */ onlyWithValue);
    page =
        listed.entries().stream()
            .filter(this::counts)
            .map(KeyValue::key)
            .collect(Collectors.toSet());
    pageEnd = listed.next().map(next -> next.getBytes(StandardCharsets.UTF_8)).orElse(null);
  }
}
