package io.quorate.http.exchange;

import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Refuses a write with a parameter that its route does not use, or with a lifetime in a header.
 * Ignoring either could store a value for ever, or apply a write that was meant to be conditional.
 */
public final class UnusedOptions {

  /** Proxies and libraries add headers of their own, so only these names are refused. */
  private static final Pattern LIFETIME_HEADER =
      Pattern.compile(
          "(?:x-)?(?:quorate-)?"
              + "(?:ttl|time-to-live|grace|lease|expiry|expiration|expires?-(?:in|after|at))"
              + "|(?:x|quorate|x-quorate)-expires?",
          Pattern.CASE_INSENSITIVE);

  private UnusedOptions() {}

  /**
   * Records an error for the first option that the route does not use.
   *
   * @param advice ends the message about a parameter; empty for none
   */
  public static void refuse(Exchange exchange, String advice, ValidationErrors errors) {
    Route route = exchange.request().route();
    Query query = exchange.request().query();
    List<String> unused = query.namesExcept(route.parameters());
    for (int i = 0; i < unused.size() && !errors.any(); i++) {
      String name = PercentEncoding.text(unused.get(i));
      if (!isFromTerraform(route, name, query)) {
        errors.badRequest(
            PercentEncoding.excerpt(name)
                + " is not a parameter of this request, which takes "
                + String.join(", ", route.parameters())
                + (advice.isEmpty() ? "" : "; " + advice));
      }
    }
    if (!exchange.request().headers().isEmpty()) {
      refuseLifetimeHeaders(exchange, errors);
    }
  }

  /**
   * Terraform reads, writes and deletes its state at one URL, which may request a confirmed read.
   * It adds the ID of its lock to a write.
   */
  private static boolean isFromTerraform(Route route, String name, Query query) {
    if (name.equals("ID")) {
      return route == Route.PUT_KEY;
    }
    return (route == Route.PUT_KEY || route == Route.DELETE_KEY)
        && name.equalsIgnoreCase(QueryParameter.CONSISTENCY.text())
        && query.encodedParameter(name).equals("confirmed");
  }

  private static void refuseLifetimeHeaders(Exchange exchange, ValidationErrors errors) {
    var lifetime = LIFETIME_HEADER.matcher("");
    for (var fields = exchange.request().headers().iteratorCharSequence(); fields.hasNext(); ) {
      CharSequence name = fields.next().getKey();
      if (lifetime.reset(name).matches()) {
        errors.badRequest(
            name + ": a header sets no lifetime; use ttl, grace or lease in the query or the item");
      }
    }
  }
}
