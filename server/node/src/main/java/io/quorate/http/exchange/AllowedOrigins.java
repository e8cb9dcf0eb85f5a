package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import io.quorate.cluster.HttpUrl;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CORS policy (WHATWG Fetch, section 3.3): the allowed origins and their response headers.
 * Explicitly listed origins may send credentials, such as a proxy password. The wildcard allows
 * none.
 */
public final class AllowedOrigins {

  /** Allows no cross-origin requests. */
  public static final AllowedOrigins NONE = new AllowedOrigins(false, Map.of(), List.of());

  private static final int MAX_ORIGINS = 64;

  /** The origin of a browser extension or a web view, such as {@code tauri://localhost}. */
  private static final Pattern APPLICATION_ORIGIN =
      Pattern.compile("((?!https?:)[a-z][a-z0-9+.-]*://[a-z0-9._-]+(:[0-9]{1,5})?)/?");

  /** Response headers that scripts need and that browsers hide unless they are listed here. */
  private static final AsciiString EXPOSED =
      Response.field(
          HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS,
          "etag, location, retry-after, allow, idempotency-replayed, before-batch, "
              + IgnoredParameters.NAME);

  private static final AsciiString ANY =
      Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, "*").concat(EXPOSED);

  private static final AsciiString VARY =
      Response.field(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);

  private final boolean any;

  /** Response headers for each listed origin, keyed by the serialized origin. */
  private final Map<String, AsciiString> named;

  /** The URLs of this node itself. */
  private final List<HttpUrl> own;

  /** The hosts of the own URLs and of the listed origins, in lower case. */
  private final Set<String> hosts;

  private AllowedOrigins(boolean any, Map<String, AsciiString> named, List<HttpUrl> own) {
    this.any = any;
    this.named = named;
    this.own = own;
    this.hosts =
        Stream.concat(
                own.stream(),
                named.keySet().stream().flatMap(origin -> HttpUrl.parse(origin).stream()))
            .map(url -> url.host().toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns a copy that knows under which URLs this node is reached. */
  public AllowedOrigins withOwn(List<HttpUrl> urls) {
    return new AllowedOrigins(any, named, List.copyOf(urls));
  }

  /**
   * Whether one of this node's URLs names loopback, as when a container's port is published there.
   */
  public boolean isPublishedOnLoopback() {
    return own.stream().map(HttpUrl::host).anyMatch(AllowedOrigins::isLoopback);
  }

  private static boolean isLoopback(String host) {
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
    return address == null ? host.equalsIgnoreCase("localhost") : address.isLoopbackAddress();
  }

  /** Whether this is the origin of one of this node's URLs. */
  public boolean isOwn(String origin) {
    return own.stream().anyMatch(url -> serialize(url).equals(origin));
  }

  /**
   * Whether this node was told of a host name, which must be in lower case and have no final dot.
   */
  public boolean knowsHost(String host) {
    return any || hosts.contains(host);
  }

  /** Parses {@code *} or a comma-separated list of origins. Empty if the text is neither. */
  public static Optional<AllowedOrigins> parse(String text) {
    if (text.equals("*")) {
      return Optional.of(new AllowedOrigins(true, Map.of(), List.of()));
    }
    Map<String, AsciiString> named = new LinkedHashMap<>();
    for (String part : text.split(",", -1)) {
      Optional<String> origin = parseOrigin(part.strip());
      if (origin.isEmpty()) {
        return Optional.empty();
      }
      named.put(origin.get(), fields(origin.get()));
    }
    return named.size() > MAX_ORIGINS
        ? Optional.empty()
        : Optional.of(new AllowedOrigins(false, named, List.of()));
  }

  private static Optional<String> parseOrigin(String text) {
    Matcher application = APPLICATION_ORIGIN.matcher(text.toLowerCase(Locale.ROOT));
    return application.matches()
        ? Optional.of(application.group(1))
        : HttpUrl.parse(text).filter(url -> url.path().isEmpty()).map(AllowedOrigins::serialize);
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
    String origin =
        named.isEmpty() ? null : exchange.request().headers().get(HttpHeaderNames.ORIGIN);
    return origin == null
        ? AsciiString.EMPTY_STRING
        : named.getOrDefault(origin, AsciiString.EMPTY_STRING);
  }

  /** Whether the request's origin may send credentials. */
  public boolean allowsCredentials(Exchange exchange) {
    String origin = exchange.request().headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && named.containsKey(origin);
  }

  /** Whether the request's origin is allowed. */
  public boolean allows(Exchange exchange) {
    String origin = exchange.request().headers().get(HttpHeaderNames.ORIGIN);
    return origin != null && allows(origin);
  }

  /** Whether this origin is allowed. */
  public boolean allows(String origin) {
    return any || named.containsKey(origin);
  }
}
