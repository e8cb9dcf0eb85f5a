package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Condition;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code If-Match} and {@code If-None-Match} (RFC 9110, section 13.1). A well-formed entity
 * tag that this store never creates is accepted, and matches nothing.
 *
 * <pre>
 *  field = "*" / [ tag ] *( "," [ tag ] ), with at least one tag
 *  tag   = [ "W/" ] DQUOTE *( 0x21 / 0x23 to 0x7e / above 0x7f ) DQUOTE
 * </pre>
 */
final class Conditions {

  private static final String WEAK = "W/";
  private static final String QUOTE = "\"";

  private Conditions() {}

  static Condition of(Exchange exchange, ValidationErrors errors) {
    HttpHeaders headers = exchange.headers();
    if (headers.isEmpty()) {
      return Condition.NONE;
    }
    EntityTags match = tags(headers, HttpHeaderNames.IF_MATCH, false, errors);
    EntityTags noneMatch = tags(headers, HttpHeaderNames.IF_NONE_MATCH, true, errors);
    return match == null && noneMatch == null ? Condition.NONE : new Condition(match, noneMatch);
  }

  /**
   * Returns the tags of a header, or null if the header is missing.
   *
   * @param weakComparison whether a weak tag matches like the strong one
   */
  private static @Nullable EntityTags tags(
      HttpHeaders headers, CharSequence name, boolean weakComparison, ValidationErrors errors) {
    List<String> fields = headers.getAll(name);
    if (fields.isEmpty()) {
      return null;
    }
    String text = String.join(",", fields).strip();
    EntityTags tags = tags(text, weakComparison);
    if (tags == null) {
      errors.badRequest(
          display(name)
              + ": "
              + PercentEncoding.excerpt(text)
              + ": it takes * or entity tags in quotation marks, such as \"1.42\", separated by"
              + " commas");
    }
    return tags;
  }

  /**
   * Returns the tags in a header value, or null if the value is malformed.
   *
   * @param weakComparison whether a weak tag matches like the strong one
   */
  static @Nullable EntityTags tags(String text, boolean weakComparison) {
    return text.equals("*") ? EntityTags.ANY : list(text, weakComparison);
  }

  private static String display(CharSequence name) {
    return HttpHeaderNames.IF_MATCH.contentEquals(name) ? "If-Match" : "If-None-Match";
  }

  /** Returns null if the text is not a list of tags. */
  private static @Nullable EntityTags list(String text, boolean weakComparison) {
    List<Revision> revisions = new ArrayList<>();
    boolean nonEmpty = false;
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
        nonEmpty = true;
        if (!weak || weakComparison) {
          Parameters.revision(text.substring(open + 1, close)).ifPresent(revisions::add);
        }
        unmatched |= weak && !weakComparison;
        at = skipSpace(text, close + 1);
      }
    } while (text.startsWith(",", at++));
    return nonEmpty && at > text.length() ? new EntityTags(false, revisions, unmatched) : null;
  }

  /** Returns the index of the first character that is not allowed in a tag. */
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
