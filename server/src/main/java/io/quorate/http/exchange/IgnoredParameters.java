package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.quorate.http.text.PercentCode;
import io.quorate.http.text.Query;
import java.util.List;

/**
 * Tells the client of a write which query parameters were ignored, such as misspelled ones. They
 * are in a header field, so that the body has no fields that a client might not expect.
 */
public final class IgnoredParameters {

  static final AsciiString NAME = AsciiString.cached("ignored-parameters");

  private static final List<String> OF_KEY = List.of("w", "timeout", "ttl");
  private static final List<String> OF_BATCH = List.of("w", "timeout");

  /** Names beyond this are left out. */
  private static final int MOST_CHARACTERS = 200;

  private IgnoredParameters() {}

  /** The field, with its line end; empty if no parameter was ignored. */
  public static AsciiString field(Exchange exchange) {
    Query query = exchange.query();
    if (exchange.asked() != RequestKind.WRITE || query.isEmpty()) {
      return AsciiString.EMPTY_STRING;
    }
    boolean ofBatch = exchange.method().equals(HttpMethod.POST);
    List<String> ignored = query.namesBut(ofBatch ? OF_BATCH : OF_KEY);
    return ignored.isEmpty() ? AsciiString.EMPTY_STRING : Response.field(NAME, shown(ignored));
  }

  private static String shown(List<String> names) {
    StringBuilder text = new StringBuilder();
    for (String name : names) {
      String printable = PercentCode.printable(name).replace(",", "%2C");
      if (text.length() + printable.length() > MOST_CHARACTERS) {
        return text.append(text.isEmpty() ? "..." : ", ...").toString();
      }
      text.append(text.isEmpty() ? "" : ", ").append(printable);
    }
    return text.toString();
  }
}
