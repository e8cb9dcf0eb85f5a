package io.quorate.client;

import io.quorate.client.call.Call;
import io.quorate.client.call.Calls;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.call.Results;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.watch.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which keys to list or count. Immutable.
 *
 * <pre>{@code
 * for (KeyValue entry : client.list(Listing.of("events/").reverse().limit(10))) { ... }
 * }</pre>
 */
public final class Listing {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private final String prefix;
  private final String after;
  private final long limit;
  private final boolean values;

  /** The further parameters of the query. */
  private final Map<String, String> extensions;

  private Listing(
      String prefix, String after, long limit, boolean values, Map<String, String> extensions) {
    this.prefix = prefix;
    this.after = after;
    this.limit = limit;
    this.values = values;
    this.extensions = extensions;
  }

  /** The keys with this prefix and their values, in the order of their UTF-8 bytes. */
  public static Listing of(String prefix) {
    return new Listing(prefix, "", UNLIMITED, true, Map.of());
  }

  /** Starts after this key in the listing's order, and so below it with {@link #reverse}. */
  public Listing after(String key) {
    return new Listing(prefix, key, limit, values, extensions);
  }

  /** Only the keys below this one, in either order. */
  public Listing end(String key) {
    return with("end", key);
  }

  /** Descending order. */
  public Listing reverse() {
    return with("reverse", "true");
  }

  /**
   * One level of a tree. Keys that contain this text after the prefix are left out, and their
   * beginnings are the {@linkplain ListingPage#prefixes prefixes} of a page.
   */
  public Listing delimiter(String text) {
    return with("delimiter", text);
  }

  /** Waits until this write is confirmed. */
  public Listing minVersion(Revision revision) {
    return with("min_version", revision.toString());
  }

  /** At most this many keys and prefixes in all pages together. A count has no limit. */
  public Listing limit(long count) {
    if (count < 1) {
      throw new IllegalArgumentException("the limit of a listing is 1 or more, not " + count);
    }
    return new Listing(prefix, after, count, values, extensions);
  }

  /** The entries have empty values. */
  public Listing keysOnly() {
    return new Listing(prefix, after, limit, false, extensions);
  }

  private Listing with(String name, String value) {
    Map<String, String> more = new TreeMap<>(extensions);
    more.put(name, value);
    return new Listing(prefix, after, limit, values, more);
  }

  /** The keys that this listing selects in a cache. */
  KeyRange toRange() {
    if (extensions.containsKey("delimiter") || extensions.containsKey("min_version") || !values) {
      throw new IllegalArgumentException(
          "a cache lists without delimiter, minVersion and keysOnly; remove them, or use the client");
    }
    String end = extensions.getOrDefault("end", "");
    return new KeyRange(prefix, after, end, extensions.containsKey("reverse"), limit);
  }

  Call<ListingPage> pageCall(Calls calls) {
    return calls.listing(request(), shape(), this::toPage);
  }

  Call<Long> countCall(Calls calls) {
    return calls.listing(
        with("count", "true").request(), ResponseShape.COUNT, json -> json.getLong("count", 0));
  }

  /** The call of {@link QuorateClient#page(String, String, int, boolean)}. */
  static Call<Page> pageCall(Calls calls, String prefix, String after, int limit, boolean values) {
    if (limit < 1) {
      throw new IllegalArgumentException("the limit of a page is 1 or more, not " + limit);
    }
    var listing = new Listing(prefix, after, limit, values, Map.of());
    return calls.listing(listing.request(), listing.shape(), Results::page);
  }

  private ResponseShape shape() {
    return values ? ResponseShape.VALUE_PAGE : ResponseShape.KEY_PAGE;
  }

  private Request request() {
    long size = Math.min(limit, Calls.MAX_PAGE);
    Request request =
        Request.get("/v1/kv?consistency=confirmed&limit=" + size + "&values=" + values)
            .withParameter("prefix", prefix)
            .withParameter("after", after);
    for (Map.Entry<String, String> parameter : extensions.entrySet()) {
      request = request.withParameter(parameter.getKey(), parameter.getValue());
    }
    return request;
  }

  private ListingPage toPage(JsonObject json) {
    Page page = Results.page(json);
    List<String> prefixes = json.getStrings("prefixes");
    long left = limit - page.entries().size() - prefixes.size();
    Optional<Listing> rest =
        page.next().filter(next -> left > 0).map(next -> after(next).limit(left));
    return new ListingPage(page.entries(), prefixes, rest, page.revision());
  }
}
