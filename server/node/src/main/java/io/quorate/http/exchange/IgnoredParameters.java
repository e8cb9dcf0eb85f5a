package io.quorate.http.exchange;

import io.netty.util.AsciiString;
import io.quorate.http.text.PercentEncoding;
import java.util.List;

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
  public static AsciiString field(Request request) {
    List<String> ignored = names(request);
    return ignored.isEmpty() ? AsciiString.EMPTY_STRING : Response.field(NAME, join(ignored));
  }

  /** Returns a short query for which {@link #field} is the same. */
  static String reportedNames(Request request) {
    String all = String.join("&", names(request));
    return all.substring(0, Math.min(all.length(), 2 * MAX_CHARACTERS));
  }

  private static List<String> names(Request request) {
    Route route = request.route();
    boolean reports = route.label() != null && route.kind() != RequestKind.WRITE;
    return reports ? request.query().namesExcept(route.parameters()) : List.of();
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
