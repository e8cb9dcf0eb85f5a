package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.replication.api.HttpUrl;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The CORS policy (WHATWG Fetch, section 3.3): the allowed origins and their response headers.
 * Explicitly listed origins may send credentials, such as a proxy password. The wildcard allows
 * none.
 */
public final class AllowedOrigins {

  /** Allows no cross-origin requests. */
  public static final AllowedOrigins NONE = new AllowedOrigins(false, Map.of());

  private static final int MAX_ORIGINS = 64;

  /** Response headers that scripts need and that browsers hide unless they are listed here. */
  private static final AsciiString EXPOSED =
      Response.field(
          HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS,
          "etag, location, retry-after, allow, idempotency-replayed, " + IgnoredParameters.NAME);

  private static final AsciiString ANY =
      Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, "*").concat(EXPOSED);

  private static final AsciiString VARY =
      Response.field(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);

  private final boolean any;

  /** Response headers for each listed origin, keyed by the serialized origin. */
  private final Map<String, AsciiString> named;

  private AllowedOrigins(boolean any, Map<String, AsciiString> named) {
    this.any = any;
    this.named = named;
  }

  /** Parses {@code *} or a comma-separated list of origins. Empty if the text is neither. */
  public static Optional<AllowedOrigins> parse(String text) {
    if (text.equals("*")) {
      return Optional.of(new AllowedOrigins(true, Map.of()));
    }
    Map<String, AsciiString> named = new LinkedHashMap<>();
    for (String part : text.split(",", -1)) {
      Optional<String> origin =
          HttpUrl.parse(part.strip())
              .filter(url -> url.path().isEmpty())
              .map(AllowedOrigins::serialize);
      if (origin.isEmpty()) {
        return Optional.empty();
      }
      named.put(origin.get(), fields(origin.get()));
    }
    return named.size() > MAX_ORIGINS
        ? Optional.empty()
        : Optional.of(new AllowedOrigins(false, named));
  }

  /** Serializes an origin as browsers do: in lower case and without the default port. */
  private static String serialize(HttpUrl url) {
    int defaultPort = url.scheme().equals("http") ? 80 : 443;
    String port = url.effectivePort() == defaultPort ? "" : ":" + url.effectivePort();
    return url.scheme() + "://" + url.host().toLowerCase(Locale.ROOT) + port;
  }

  private static AsciiString fields(String origin) {
    return Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
        .concat(Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true"))
        .concat(EXPOSED);
  }

  /** Returns the CORS headers that every response has, regardless of origin. */
  public AsciiString commonHeaders() {
    return any ? ANY : named.isEmpty() ? AsciiString.EMPTY_STRING : VARY;
  }

  /** Returns the CORS headers specific to this request's origin, which may be none. */
  public AsciiString headersFor(Exchange exchange) {
    String origin = named.isEmpty() ? null : exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin == null
        ? AsciiString.EMPTY_STRING
        : named.getOrDefault(origin, AsciiString.EMPTY_STRING);
  }

  /** Whether the request's origin may send credentials. */
  public boolean allowsCredentials(Exchange exchange) {
    String origin = exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && named.containsKey(origin);
  }

  /** Whether the request's origin is allowed. */
  public boolean allows(Exchange exchange) {
    String origin = exchange.headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && (any || named.containsKey(origin));
  }
}
