package io.quorate.http.wire;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.util.regex.Pattern;

/**
 * Handles CORS preflight requests (WHATWG Fetch, section 4.8). The response does not depend on the
 * path: an invalid method or header is rejected in the actual request.
 */
final class Preflight implements Action {

  private static final AsciiString FIELDS =
      Response.field(
              HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "GET, HEAD, PUT, POST, PATCH, DELETE")
          .concat(Response.field(HttpHeaderNames.ACCESS_CONTROL_MAX_AGE, "600"));

  private static final Pattern NAMES = Pattern.compile("[-!#$%&'*+.^_`|~0-9A-Za-z, \t]+");

  private final AllowedOrigins origins;

  Preflight(AllowedOrigins origins) {
    this.origins = origins;
  }

  /** Whether the request is a preflight from an allowed origin. */
  boolean matches(Exchange exchange) {
    return exchange.request().method().equals(HttpMethod.OPTIONS)
        && exchange.request().headers().contains(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD)
        && origins.allows(exchange);
  }

  @Override
  public void handle(Exchange exchange) {
    String names = exchange.request().headers().get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS);
    AsciiString fields =
        names != null && NAMES.matcher(names).matches()
            ? FIELDS.concat(Response.field(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, names))
            : FIELDS;
    exchange.respond(
        new Response(
            HttpResponseStatus.NO_CONTENT,
            AsciiString.EMPTY_STRING,
            null,
            fields,
            Unpooled.EMPTY_BUFFER));
  }
}
