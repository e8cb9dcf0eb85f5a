package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.replication.api.HttpUrl;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The other origins whose web pages may use this node (WHATWG Fetch, section 3.3), and the header
 * fields that tell their browsers so. Pages of named origins may send credentials, such as the
 * password of a proxy; if any origin is allowed, no page may.
 */
public final class AllowedOrigins {

  /** No other origin. The node itself serves no pages. */
  public static final AllowedOrigins NONE = new AllowedOrigins(false, Map.of());

  private static final int MOST = 64;

  /** Fields that scripts need, and that browsers hide from them unless they are named here. */
  private static final AsciiString EXPOSED =
      Response.field(
          HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS,
          "etag, location, retry-after, allow, idempotency-replayed, " + IgnoredParameters.NAME);

  private static final AsciiString ANY =
      Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, "*").concat(EXPOSED);

  private static final AsciiString VARY =
      Response.field(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);

  private final boolean any;

  /** The fields of answers to the pages of an origin, by the origin as browsers send it. */
  private final Map<String, AsciiString> named;

  private AllowedOrigins(boolean any, Map<String, AsciiString> named) {
    this.any = any;
    this.named = named;
  }

  /** Reads {@code *} or a comma-separated list of origins; empty if the text is neither. */
  public static Optional<AllowedOrigins> parse(String text) {
    if (text.equals("*")) {
      return Optional.of(new AllowedOrigins(true, Map.of()));
    }
    Map<String, AsciiString> named = new LinkedHashMap<>();
    for (String part : text.split(",", -1)) {
      Optional<String> origin =
          HttpUrl.parse(part.strip()).filter(url -> url.path().isEmpty()).map(AllowedOrigins::sent);
      if (origin.isEmpty()) {
        return Optional.empty();
      }
      named.put(origin.get(), fields(origin.get()));
    }
    return named.size() > MOST ? Optional.empty() : Optional.of(new AllowedOrigins(false, named));
  }

  /** The origin as browsers send it: in lower case, without the default port. */
  private static String sent(HttpUrl url) {
    int usual = url.scheme().equals("http") ? 80 : 443;
    String port = url.effectivePort() == usual ? "" : ":" + url.effectivePort();
    return url.scheme() + "://" + url.host().toLowerCase(Locale.ROOT) + port;
  }

  private static AsciiString fields(String origin) {
    return Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
        .concat(Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true"))
        .concat(EXPOSED);
  }

  /** The fields that every answer has, whoever asked. */
  public AsciiString ofAll() {
    return any ? ANY : named.isEmpty() ? AsciiString.EMPTY_STRING : VARY;
  }

  /** The fields that only the answer to this request has; empty where there are none. */
  public AsciiString of(Exchange exchange) {
    String origin = named.isEmpty() ? null : exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin == null
        ? AsciiString.EMPTY_STRING
        : named.getOrDefault(origin, AsciiString.EMPTY_STRING);
  }

  /** Whether the request comes from a page that may use its browser's passwords. */
  public boolean trust(Exchange exchange) {
    String origin = exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && named.containsKey(origin);
  }

  /** Whether the request comes from a page that may send it. */
  public boolean allow(Exchange exchange) {
    String origin = exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && (any || named.containsKey(origin));
  }
}
