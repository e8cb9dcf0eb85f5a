package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports the query parameters that a read, listing or watch ignored, such as misspelled ones. Uses
 * a header, so that the body has no fields that a client might not expect. A write refuses such
 * parameters instead, see {@link UnusedOptions}.
 */
public final class IgnoredParameters {

  static final AsciiString NAME = AsciiString.cached("ignored-parameters");

  /** The list of names is truncated at this length. */
  private static final int MAX_CHARACTERS = 200;

  private IgnoredParameters() {}

  /** Returns the header line with its CRLF, or an empty string if no parameter was ignored. */
  public static AsciiString field(Exchange exchange) {
    List<String> ignored = names(exchange);
    return ignored.isEmpty() ? AsciiString.EMPTY_STRING : Response.field(NAME, join(ignored));
  }

  /** Returns a short query for which {@link #field} is the same. */
  static String reportedNames(Exchange exchange) {
    String all = String.join("&", names(exchange));
    return all.substring(0, Math.min(all.length(), 2 * MAX_CHARACTERS));
  }

  private static List<String> names(Exchange exchange) {
    Query query = exchange.query();
    RouteParameters known = query.isEmpty() ? null : knownParameters(exchange);
    return known == null ? List.of() : query.namesExcept(known.names());
  }

  /** Null for a route that reports nothing. */
  private static @Nullable RouteParameters knownParameters(Exchange exchange) {
    if (exchange.kind() == RequestKind.READ) {
      return RouteParameters.READ_KEY;
    }
    if (exchange.kind() == RequestKind.WRITE) {
      return null;
    }
    if (exchange.method().equals(HttpMethod.POST) && exchange.target().path().equals(Paths.WATCH)) {
      return RouteParameters.WATCH_LIST;
    }
    return switch (exchange.isWrite() ? "" : exchange.target().path()) {
      case Paths.KEY_LIST -> RouteParameters.LIST_KEYS;
      case Paths.WATCH -> RouteParameters.WATCH;
      default -> null;
    };
  }

  private static String join(List<String> names) {
    StringBuilder text = new StringBuilder();
    for (String name : names) {
      String printable = PercentEncoding.printable(name).replace(",", "%2C");
      if (text.length() + printable.length() > MAX_CHARACTERS) {
        return text.append(text.isEmpty() ? "..." : ", ...").toString();
      }
      text.append(text.isEmpty() ? "" : ", ").append(printable);
    }
    return text.toString();
  }
}
