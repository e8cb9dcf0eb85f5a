package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Condition;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code If-Match} and {@code If-None-Match} (RFC 9110, section 13.1). A well-formed entity
 * tag that this store never creates is accepted, and matches nothing.
 *
 * <pre>
 *  field = "*" / [ tag ] *( "," [ tag ] ), with a tag at least
 *  tag   = [ "W/" ] DQUOTE *( 0x21 / 0x23 to 0x7e / above 0x7f ) DQUOTE
 * </pre>
 */
final class Conditions {

  private static final String WEAK = "W/";
  private static final String QUOTE = "\"";

  private Conditions() {}

  static Condition of(Exchange exchange, Faults faults) {
    HttpHeaders headers = exchange.headers();
    if (headers.isEmpty()) {
      return Condition.NONE;
    }
    EntityTags match = tags(headers, HttpHeaderNames.IF_MATCH, false, faults);
    EntityTags noneMatch = tags(headers, HttpHeaderNames.IF_NONE_MATCH, true, faults);
    return match == null && noneMatch == null ? Condition.NONE : new Condition(match, noneMatch);
  }

  /**
   * The tags of a header field; null if the field is missing.
   *
   * @param weakly whether a weak tag matches what the strong one does
   */
  private static @Nullable EntityTags tags(
      HttpHeaders headers, CharSequence name, boolean weakly, Faults faults) {
    List<String> fields = headers.getAll(name);
    if (fields.isEmpty()) {
      return null;
    }
    String text = String.join(",", fields).strip();
    EntityTags tags = tags(text, weakly);
    if (tags == null) {
      faults.badRequest(
          display(name)
              + ": "
              + PercentCode.shown(text)
              + ": it takes * or entity tags in quotation marks, such as \"1.42\", separated by"
              + " commas");
    }
    return tags;
  }

  /**
   * The tags in the value of a field; null if it is malformed.
   *
   * @param weakly whether a weak tag matches what the strong one does
   */
  static @Nullable EntityTags tags(String text, boolean weakly) {
    return text.equals("*") ? EntityTags.ANY : list(text, weakly);
  }

  private static String display(CharSequence name) {
    return HttpHeaderNames.IF_MATCH.contentEquals(name) ? "If-Match" : "If-None-Match";
  }

  /** Null when it is no list of tags. */
  private static @Nullable EntityTags list(String text, boolean weakly) {
    List<Revision> tokens = new ArrayList<>();
    boolean named = false;
    boolean unmatched = false;
    int at = 0;
    do {
      at = skipSpace(text, at);
      if (at < text.length() && text.charAt(at) != ',') {
        boolean weak = text.startsWith(WEAK, at);
        int open = weak ? at + WEAK.length() : at;
        int close = text.startsWith(QUOTE, open) ? endOfTag(text, open + 1) : -1;
        if (!text.startsWith(QUOTE, close)) {
          return null;
        }
        named = true;
        if (!weak || weakly) {
          Parameters.token(text.substring(open + 1, close)).ifPresent(tokens::add);
        }
        unmatched |= weak && !weakly;
        at = skipSpace(text, close + 1);
      }
    } while (text.startsWith(",", at++));
    return named && at > text.length() ? new EntityTags(false, tokens, unmatched) : null;
  }

  /** Index of the first character that cannot stand in a tag. */
  private static int endOfTag(String text, int from) {
    int at = from;
    while (at < text.length() && inTag(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean inTag(char c) {
    return c > ' ' && c != '"' && c != 0x7f;
  }

  private static int skipSpace(String text, int from) {
    int at = from;
    while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at++;
    }
    return at;
  }
}
