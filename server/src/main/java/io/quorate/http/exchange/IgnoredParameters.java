package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import java.util.List;

/**
 * Reports the query parameters that a write ignored, such as misspelled ones. Uses a header, so
 * that the body has no fields that a client might not expect.
 */
public final class IgnoredParameters {

  static final AsciiString NAME = AsciiString.cached("ignored-parameters");

  private static final List<String> KEY_PARAMETERS = List.of("w", "timeout", "ttl");
  private static final List<String> BATCH_PARAMETERS = List.of("w", "timeout");

  /** The list of names is truncated at this length. */
  private static final int MAX_CHARACTERS = 200;

  private IgnoredParameters() {}

  /** Returns the header line with its CRLF, or an empty string if no parameter was ignored. */
  public static AsciiString field(Exchange exchange) {
    Query query = exchange.query();
    if (exchange.kind() != RequestKind.WRITE || query.isEmpty()) {
      return AsciiString.EMPTY_STRING;
    }
    boolean isBatch = exchange.method().equals(HttpMethod.POST);
    List<String> ignored = query.namesExcept(isBatch ? BATCH_PARAMETERS : KEY_PARAMETERS);
    return ignored.isEmpty() ? AsciiString.EMPTY_STRING : Response.field(NAME, join(ignored));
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
