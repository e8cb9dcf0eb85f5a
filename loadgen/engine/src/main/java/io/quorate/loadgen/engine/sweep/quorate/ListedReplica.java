package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the revisions of a Quorate node's keys from its local listing, which shows a thousand keys
 * at one moment and in one round trip.
 *
 * @param prefix of all keys that are read
 */
record ListedReplica(HttpClient client, NodeUrl url, String name, String prefix)
    implements MismatchCounter.Replica {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** Twice what the most keys of a sweep need: the user's own keys may lie between them. */
  private static final int MAX_PAGES = 200;

  record Key(String key, long epoch, long version) {}

  record Page(List<Key> keys, @Nullable String next) {}

  @Override
  public Optional<Map<String, String>> read(List<String> keys) {
    String last = Collections.max(keys);
    Map<String, String> revisions = new HashMap<>();
    String after = prefix;
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      String target =
          "/v1/kv?consistency=local&limit=1000&prefix="
              + prefix
              + "&after="
              + URLEncoder.encode(after, StandardCharsets.UTF_8);
      Page page = client.execute(url, Request.get(target), RESPONSE_TIMEOUT).as(Page.class);
      if (page == null) {
        break;
      }
      page.keys().forEach(key -> revisions.put(key.key(), key.epoch() + "." + key.version()));
      after = page.next();
      if (after == null || after.compareTo(last) >= 0) {
        return Optional.of(revisions);
      }
    }
    return Optional.empty();
  }
}
