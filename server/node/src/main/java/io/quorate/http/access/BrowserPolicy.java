package io.quorate.http.access;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Request;
import io.quorate.http.text.PercentEncoding;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps foreign web pages from using a node through their visitor's browser. A page can neither set
 * nor remove Origin, Via and the Sec-Fetch headers (WHATWG Fetch). A read of its own origin over
 * plain HTTP has none of these, so {@link HostPolicy} keeps foreign pages from sharing the node's
 * origin. A fast-path request never counts as a browser's.
 */
public final class BrowserPolicy {
  /** Browsers send this only to HTTPS URLs and to loopback. */
  private static final String FETCH_SITE = "sec-fetch-site";

  private static final String FETCH_MODE = "sec-fetch-mode";

  private static final Pattern ORIGIN_OF_URL = Pattern.compile("[^/]*//[^/]*");

  private final AllowedOrigins origins;

  BrowserPolicy(AllowedOrigins origins) {
    this.origins = origins;
  }

  /** Whether a browser sent the request. Some other clients send one of its headers, too. */
  static boolean isBrowser(HttpHeaders headers) {
    return headers.contains(HttpHeaderNames.ORIGIN)
        || headers.contains(FETCH_SITE)
        || (headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/")
            && (headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE)
                || headers.contains(HttpHeaderNames.REFERER)));
  }

  /** Why a node whose clients need no token refuses this request; null if it does not. */
  @Nullable String refusalWithoutTokens(Exchange exchange) {
    HttpHeaders headers = exchange.request().headers();
    if (headers.isEmpty()
        || exchange.match().permission() == Permission.NOTHING
        || !isBrowser(headers)
        || origins.allows(exchange)) {
      return null;
    }
    if (!headers.contains(HttpHeaderNames.ORIGIN) && !isEmbeddedElsewhere(headers)) {
      return null;
    }
    String origin = pageOrigin(headers);
    return origins.allows(origin) || isOwnPage(origin, headers) ? null : foreignOrigin(origin);
  }

  /**
   * Why a node with tokens refuses this authorized request; null if it does not. A browser attaches
   * its user's Basic credentials to a request regardless of which page sends it.
   */
  @Nullable String refusalWithTokens(Exchange exchange) {
    String origin =
        exchange.request().isWrite()
            ? exchange.request().headers().get(HttpHeaderNames.ORIGIN)
            : null;
    return origin == null
            || (origins.allows(origin)
                && (origins.allowsCredentials(exchange) || !hasBasicAuth(exchange)))
            || isOwnPage(origin, exchange.request().headers())
        ? null
        : foreignOrigin(origin);
  }

  private static String foreignOrigin(String origin) {
    return "the origin of this page, "
        + PercentEncoding.excerpt(origin)
        + ", is not in this node's ALLOWED_ORIGINS; if it is this node's own page behind a proxy, set ADVERTISE_URL";
  }

  /** Whether the headers show that a browser has reached this node's proxy over HTTPS. */
  static boolean usesHttps(HttpHeaders headers) {
    return headers.contains(FETCH_SITE) && !pageOrigin(headers).equals("http://" + host(headers));
  }

  /** Whether another site loads the response as an image or a script, which sends no Origin. */
  private static boolean isEmbeddedElsewhere(HttpHeaders headers) {
    return headers.get(FETCH_SITE, "").endsWith("-site")
        && !headers.get(FETCH_MODE, "").equals("navigate")
        && !headers.contains(Request.FORWARDED);
  }

  private static String pageOrigin(HttpHeaders headers) {
    Matcher referer = ORIGIN_OF_URL.matcher(headers.get(HttpHeaderNames.REFERER, ""));
    return headers.get(HttpHeaderNames.ORIGIN, referer.lookingAt() ? referer.group() : "null");
  }

  /** A proxy may have replaced Host. */
  private boolean isOwnPage(String origin, HttpHeaders headers) {
    String lowerCase = origin.toLowerCase(Locale.ROOT);
    return headers.get(FETCH_SITE, "").equals("same-origin")
        || origins.isOwn(lowerCase)
        || lowerCase.endsWith("://" + host(headers))
        || lowerCase.endsWith("://" + headers.get("x-forwarded-host", "").toLowerCase(Locale.ROOT));
  }

  private static String host(HttpHeaders headers) {
    return headers.get(HttpHeaderNames.HOST, "").toLowerCase(Locale.ROOT);
  }

  private static boolean hasBasicAuth(Exchange exchange) {
    return exchange.request().authorizations().stream()
        .anyMatch(value -> value.regionMatches(true, 0, "Basic", 0, "Basic".length()));
  }
}
