package io.quorate.http.keys.condition;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.UnusedOptions;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.util.Iterator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses a write with a header for a condition that its route does not evaluate: a misspelled one,
 * one of another store, or any on a route without conditions. Such a write would be applied
 * unconditionally. {@link UnusedOptions} checks the query.
 */
public final class UnsupportedConditions {

  /** Names of conditions. */
  private static final String NAMES =
      "(?:only[-_]?)?if(?:[^a-z].*|(?:none?|not?|un)?[-_]?"
          + "(?:match|exist|absent|present|missing|modified|changed|version|rev|etag|value|d?eq|d?ne"
          + "|generation|metageneration|seq|primary).*)?"
          + "|(?:prev|previous|expect|expected|old|match)[-_]?"
          + "(?:exists?|index|value|version|rev|revision|etag)"
          + "|unless.*|cas|compare[-_]?and[-_]?(?:set|swap)";

  /** A header may have a vendor's prefix, such as {@code x-goog-}. */
  private static final Pattern HEADER =
      Pattern.compile("(?:x-(?:[a-z]+-)?)?(?:" + NAMES + ")", Pattern.CASE_INSENSITIVE);

  /** How to write a condition on one key. */
  static final String KEY_REMEDY =
      "use If-Match: \"1.42\" or if_match=1.42 with the key's ETag, and If-None-Match: * or"
          + " if_none_match=* for a key that must not exist";

  private UnsupportedConditions() {}

  /**
   * Wraps the action of an administrative write, which takes no condition and only its own
   * parameters.
   */
  public static Action refusedBefore(Action action) {
    return exchange -> {
      ValidationErrors errors = new ValidationErrors();
      refuseAll(exchange, "If-Match and If-None-Match apply only to keys", errors);
      UnusedOptions.refuse(exchange, "", errors);
      if (errors.any()) {
        exchange.refuse(errors);
      } else {
        action.handle(exchange);
      }
    };
  }

  /** Refuses every condition in the headers. */
  public static void refuseAll(Exchange exchange, String remedy, ValidationErrors errors) {
    checkHeaders(exchange, false, remedy, errors);
  }

  /** Refuses the conditions that {@link Conditions} does not parse. */
  static void refuseOthers(Exchange exchange, ValidationErrors errors) {
    checkHeaders(exchange, true, KEY_REMEDY, errors);
  }

  private static void checkHeaders(
      Exchange exchange, boolean takesEntityTags, String remedy, ValidationErrors errors) {
    if (exchange.request().headers().isEmpty()) {
      return;
    }
    Matcher condition = HEADER.matcher("");
    Iterator<Map.Entry<CharSequence, CharSequence>> fields =
        exchange.request().headers().iteratorCharSequence();
    while (fields.hasNext()) {
      CharSequence name = fields.next().getKey();
      boolean accepted =
          takesEntityTags
              && (HttpHeaderNames.IF_MATCH.contentEqualsIgnoreCase(name)
                  || HttpHeaderNames.IF_NONE_MATCH.contentEqualsIgnoreCase(name));
      if (!accepted && condition.reset(name).matches()) {
        refuse(name.toString(), remedy, errors);
      }
    }
  }

  /** Records the error for the condition with this name. */
  static void refuse(String name, String remedy, ValidationErrors errors) {
    errors.badRequest(
        PercentEncoding.excerpt(name) + ": this condition is not supported here; " + remedy);
  }
}
