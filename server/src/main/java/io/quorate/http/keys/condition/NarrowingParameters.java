package io.quorate.http.keys.condition;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Paths;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.util.regex.Pattern;

/**
 * Refuses a write with an unknown parameter that was meant to make it a trial, or to spare some
 * keys. Ignoring that parameter would destroy more than the client intends.
 */
final class NarrowingParameters {

  /** On any write. */
  private static final Pattern TRIAL =
      names(
          "dry(?:run)?|trial(?:run)?|test(?:only|run|mode)|simulat(?:e|ion)|pretend|noop"
              + "|whatif|(?:validate|check|verify)(?:only|mode)?|(?:count|list|read)only");

  /** On any delete. Other writes may have these words for another purpose. */
  private static final Pattern TRIAL_OF_DELETE = names("preview|plan|explain|test");

  /** On any delete. */
  private static final Pattern FILTER =
      names(
          "filter.*|where|value|fields?|before|until|since|(?:older|newer)(?:than)?"
              + "|(?:min|max)(?:age|version|rev|revision|(?:mod|create)revision)|expired|only.*");

  /** On a delete by prefix. */
  private static final Pattern RANGE =
      names(
          "limit|(?:min|max).*|count|n|top|first|last|(?:page|batch)?size|perpage|page|offset|skip"
              + "|(?:range)?(?:start|end).*|from(?:key)?|to(?:key)?|stop|range|[gl]te?|cursor|marker"
              + "|reverse|desc(?:ending)?|delimiter|separator|depth|shallow|keys?|suffix|contains"
              + "|pattern|glob|regexp?|like|q|query|(?:exclude|except|include|keep).*|tags?|ttl"
              + "|(?:label|field)?selector");

  private static final Pattern RECURSION = names("recurs(?:e|ive)");

  private static final Pattern FALSE = names("false|0|no|off");

  private NarrowingParameters() {}

  /** Checks a parameter that the route does not know. */
  static void check(Exchange exchange, String name, ValidationErrors errors) {
    String word = name.replace("_", "").replace("-", "");
    boolean isDelete = exchange.method().equals(HttpMethod.DELETE);
    boolean isTrial =
        TRIAL.matcher(word).matches() || (isDelete && TRIAL_OF_DELETE.matcher(word).matches());
    if (isTrial && !isFalse(exchange, name)) {
      refuse(name, "this request has no trial mode; leave the parameter out to apply it", errors);
    } else if (isDelete && exchange.target().path().equals(Paths.KEY_LIST)) {
      if (RANGE.matcher(word).matches()
          || FILTER.matcher(word).matches()
          || (RECURSION.matcher(word).matches() && isFalse(exchange, name))) {
        refuse(
            name,
            "only prefix and after narrow a delete by prefix; list the keys, and delete them in a batch",
            errors);
      }
    } else if (isDelete && FILTER.matcher(word).matches()) {
      refuse(name, "only a condition narrows a delete; use if_match or if_value", errors);
    }
  }

  private static boolean isFalse(Exchange exchange, String name) {
    return FALSE.matcher(exchange.query().undeclared(name, new ValidationErrors())).matches();
  }

  private static void refuse(String name, String reason, ValidationErrors errors) {
    errors.badRequest(PercentEncoding.excerpt(name) + ": " + reason);
  }

  private static Pattern names(String alternatives) {
    return Pattern.compile(alternatives, Pattern.CASE_INSENSITIVE);
  }
}
