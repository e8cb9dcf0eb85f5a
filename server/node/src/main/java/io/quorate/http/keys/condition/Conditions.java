package io.quorate.http.keys.condition;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Condition;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code If-Match} and {@code If-None-Match} (RFC 9110, section 13.1), and their equivalents
 * in the query, which may also have {@code if_value}. A well-formed entity tag that this store
 * never creates is accepted, and matches nothing.
 *
 * <pre>
 *  field = "*" / [ tag ] *( "," [ tag ] ), with at least one tag
 *  tag   = [ "W/" ] DQUOTE *( 0x21 / 0x23 to 0x7e / above 0x7f ) DQUOTE
 * </pre>
 */
public final class Conditions {

  private static final String WEAK = "W/";
  private static final String QUOTE = "\"";

  /** A query with only these has no condition, which one pass over it shows. */
  private static final List<String> COMMON_PARAMETERS =
      QueryParameter.texts(
          List.of(
              QueryParameter.W,
              QueryParameter.TIMEOUT,
              QueryParameter.TTL,
              QueryParameter.CONSISTENCY,
              QueryParameter.MIN_VERSION));

  private Conditions() {}

  /** Returns the condition of a request for one key. */
  public static Condition of(Exchange exchange, ValidationErrors errors) {
    HttpHeaders headers = exchange.request().headers();
    Query query = exchange.request().query();
    if (headers.isEmpty() && query.namesExcept(COMMON_PARAMETERS).isEmpty()) {
      return Condition.NONE;
    }
    EntityTags match =
        agreed(
            tags(headers, HttpHeaderNames.IF_MATCH, false, errors),
            tags(query, QueryParameter.IF_MATCH, false, errors),
            errors);
    EntityTags noneMatch =
        agreed(
            tags(headers, HttpHeaderNames.IF_NONE_MATCH, true, errors),
            tags(query, QueryParameter.IF_NONE_MATCH, true, errors),
            errors);
    byte[] value = null;
    if (exchange.request().isWrite()) {
      value = Parameters.bytes(query, QueryParameter.IF_VALUE, errors);
      noneMatch = agreed(noneMatch, cas(query, errors), errors);
      UnsupportedConditions.refuseOthers(exchange, errors);
    }
    return Condition.of(match, noneMatch, value);
  }

  /** Merges two spellings of one condition, which must not differ. */
  private static @Nullable EntityTags agreed(
      @Nullable EntityTags one, @Nullable EntityTags other, ValidationErrors errors) {
    if (one != null && other != null && !one.equals(other)) {
      errors.badRequest(
          "a condition occurs twice with different values; send only one of If-Match and if_match,"
              + " and one of If-None-Match, if_none_match and cas");
    }
    return one == null ? other : one;
  }

  /** Consul's {@code cas=0} is {@code If-None-Match: *}. Other numbers lack the epoch. */
  private static @Nullable EntityTags cas(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.CAS, errors);
    if (!text.isEmpty() && !text.equals("0")) {
      UnsupportedConditions.refuse("cas=" + text, UnsupportedConditions.KEY_REMEDY, errors);
    }
    return text.isEmpty() ? null : EntityTags.ANY;
  }

  /** Parses a bare revision or a header value. Returns null if the text is neither. */
  public static @Nullable EntityTags revisionOrTags(String text, boolean weakComparison) {
    Optional<Revision> revision = Parameters.revision(text);
    return revision.isPresent()
        ? new EntityTags(false, List.of(revision.get()))
        : tags(text, weakComparison);
  }

  /** Returns the tags of a parameter, or null if the parameter is missing. */
  private static @Nullable EntityTags tags(
      Query query, QueryParameter name, boolean weakComparison, ValidationErrors errors) {
    String text = query.parameter(name, errors);
    if (text.isEmpty()) {
      return null;
    }
    EntityTags tags = revisionOrTags(text, weakComparison);
    if (tags == null) {
      errors.badRequest(
          name
              + "="
              + PercentEncoding.excerpt(text)
              + ": it takes *, a revision such as 1.42, or entity tags in quotation marks");
    }
    return tags;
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
  private static @Nullable EntityTags tags(String text, boolean weakComparison) {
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
