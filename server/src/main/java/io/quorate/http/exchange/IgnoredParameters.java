package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports the query parameters that a write, read, listing or watch ignored, such as misspelled
 * ones. Uses a header, so that the body has no fields that a client might not expect.
 */
public final class IgnoredParameters {

  static final AsciiString NAME = AsciiString.cached("ignored-parameters");

  /** The parameters of a write of one key. */
  public static final List<String> WRITE =
      List.of(
          "w",
          "zones",
          "timeout",
          "ttl",
          "grace",
          "lease",
          "if_match",
          "if_none_match",
          "if_value",
          "cas",
          "wait",
          "poll",
          "ticket");

  /** The parameters of a batch. */
  public static final List<String> BATCH =
      List.of("w", "zones", "timeout", "wait", "poll", "ticket");

  private static final List<String> PREFIX_DELETE =
      List.of("w", "zones", "timeout", "prefix", "after");
  private static final List<String> READ =
      List.of("consistency", "min_version", "timeout", "if_match", "if_none_match");
  private static final List<String> LIST =
      List.of(
          "prefix",
          "after",
          "end",
          "reverse",
          "delimiter",
          "count",
          "min_version",
          "limit",
          "values",
          "metadata",
          "consistency",
          "timeout");
  private static final List<String> WATCH = List.of("prefix", "key", "from", "after", "heartbeat");
  private static final List<String> LIST_WATCH = List.of("from", "after", "heartbeat", "dry_run");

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
    List<String> known = query.isEmpty() ? null : knownParameters(exchange);
    return known == null ? List.of() : query.namesExcept(known);
  }

  /** Null for a route that reports nothing. */
  private static @Nullable List<String> knownParameters(Exchange exchange) {
    if (exchange.kind() == RequestKind.READ) {
      return READ;
    }
    if (exchange.kind() == RequestKind.WRITE) {
      if (exchange.method().equals(HttpMethod.DELETE)
          && exchange.target().path().equals(Paths.KEY_LIST)) {
        return PREFIX_DELETE;
      }
      return exchange.method().equals(HttpMethod.POST) ? BATCH : WRITE;
    }
    if (exchange.method().equals(HttpMethod.POST) && exchange.target().path().equals(Paths.WATCH)) {
      return LIST_WATCH;
    }
    return switch (exchange.isWrite() ? "" : exchange.target().path()) {
      case Paths.KEY_LIST -> LIST;
      case Paths.WATCH -> WATCH;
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
