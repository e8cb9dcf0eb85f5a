package io.quorate.client.watch;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.quorate.client.http.Request;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.StringJoiner;

/** What a watch matches: exactly this key, or all keys with this prefix. */
public record WatchFilter(String text, boolean exact) {
  /** The total {@link #weight} that a node accepts in one request. */
  static final int MAX_WEIGHT = 500_000;

  /** Keeps the number of filters in a request within the node's limit. */
  private static final int MIN_WEIGHT = 32;

  private static final String PATH = "/v1/watch";

  public static WatchFilter key(String key) {
    return new WatchFilter(key, true);
  }

  public static WatchFilter prefix(String prefix) {
    return new WatchFilter(prefix, false);
  }

  /** The longest prefix of all filters. A token that covers each of them also covers this one. */
  static WatchFilter covering(Set<WatchFilter> filters) {
    return prefix(
        filters.stream().map(WatchFilter::text).reduce(WatchFilter::sharedStart).orElseThrow());
  }

  private static String sharedStart(String one, String other) {
    int[] codePoints = one.codePoints().toArray();
    int shared = Arrays.mismatch(codePoints, other.codePoints().toArray());
    return shared < 0 ? one : new String(codePoints, 0, shared);
  }

  /** At least the bytes that this filter adds to a request. */
  int weight() {
    return Math.max(MIN_WEIGHT, quoted().getBytes(StandardCharsets.UTF_8).length + 1);
  }

  /** The request for this filter alone. It passes a proxy that refuses a POST. */
  Request toGet() {
    return Request.get(PATH).withParameter(exact ? "key" : "prefix", text);
  }

  static Request toPost(Set<WatchFilter> filters) {
    StringJoiner keys = new StringJoiner(",", "[", "]");
    StringJoiner prefixes = new StringJoiner(",", "[", "]");
    filters.forEach(filter -> (filter.exact ? keys : prefixes).add(filter.quoted()));
    String body = "{\"keys\":" + keys + ",\"prefixes\":" + prefixes + "}";
    return Request.of("POST", PATH)
        .withHeader("Content-Type", "application/json")
        .withBody(body.getBytes(StandardCharsets.UTF_8));
  }

  private String quoted() {
    return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
  }
}
