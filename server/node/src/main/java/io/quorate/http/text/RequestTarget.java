package io.quorate.http.text;

import io.netty.handler.codec.http.HttpMethod;
import java.util.List;

/** A request target, still percent-encoded. */
public record RequestTarget(String path, Query query) {

  private static final List<String> SCHEMES = List.of("http://", "https://");

  /** Parses the origin form {@code /path?query}, or the absolute form with http or https. */
  public static RequestTarget of(String uri) {
    String raw = uri.startsWith("/") ? uri : originForm(uri);
    int question = raw.indexOf('?');
    return question < 0
        ? new RequestTarget(raw, Query.NONE)
        : new RequestTarget(raw.substring(0, question), new Query(raw.substring(question + 1)));
  }

  /**
   * Whether a target is valid (RFC 9112, section 3.2): a form that {@link #of} parses, or an
   * asterisk with OPTIONS.
   */
  public static boolean isValid(HttpMethod method, String uri) {
    if (uri.startsWith("/")) {
      return true;
    }
    int start = authorityStart(uri);
    if (start < 0) {
      return uri.equals("*") && method.equals(HttpMethod.OPTIONS);
    }
    String authority = uri.substring(start, authorityEnd(uri, start));
    return !authority.isEmpty() && authority.charAt(0) != ':' && HostName.isValid(authority);
  }

  private static String originForm(String uri) {
    int start = authorityStart(uri);
    if (start < 0) {
      return uri;
    }
    String raw = uri.substring(authorityEnd(uri, start));
    return raw.startsWith("/") ? raw : "/" + raw;
  }

  /** Where the authority starts; -1 if there is none. */
  private static int authorityStart(String uri) {
    for (String scheme : SCHEMES) {
      if (uri.regionMatches(true, 0, scheme, 0, scheme.length())) {
        return scheme.length();
      }
    }
    return -1;
  }

  private static int authorityEnd(String uri, int start) {
    int at = start;
    while (at < uri.length() && uri.charAt(at) != '/' && uri.charAt(at) != '?') {
      at++;
    }
    return at;
  }
}
