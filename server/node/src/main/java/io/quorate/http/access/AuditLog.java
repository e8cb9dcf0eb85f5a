package io.quorate.http.access;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.QueryParameter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line for each administrative request and delete by prefix, and for rejected tokens: the
 * caller, its address and the operation. Never logs bodies, tokens or values.
 */
public final class AuditLog {

  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

  private AuditLog() {}

  /** Logs a completed request with its response status. */
  public static void completed(Exchange exchange, HttpResponseStatus status) {
    String name = exchange.request().login().name();
    LOG.info(
        "{} at {}: {}: {}",
        name.isEmpty() ? "anonymous client" : name,
        address(exchange),
        operation(exchange),
        status.code());
  }

  static void refused(Exchange exchange, String suffix) {
    LOG.warn("unknown token from {}: {}{}", address(exchange), operation(exchange), suffix);
  }

  private static String operation(Exchange exchange) {
    String prefix =
        exchange.match().permission() == Permission.WRITE_KEYS
            ? exchange.request().query().encodedParameter(QueryParameter.PREFIX.text())
            : "";
    return exchange.request().method()
        + " "
        + PercentEncoding.excerpt(exchange.request().path())
        + (prefix.isEmpty() ? "" : "?prefix=" + PercentEncoding.excerpt(prefix));
  }

  private static String address(Exchange exchange) {
    String address = exchange.client().address();
    return address.isEmpty() ? "an unknown address" : address;
  }
}
