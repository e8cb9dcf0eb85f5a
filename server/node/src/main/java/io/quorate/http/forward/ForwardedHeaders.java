package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import io.quorate.access.Login;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.SequenceHeader;
import io.quorate.replication.api.BodyParts;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rewrites the headers of a forwarded request and its response (RFC 9110, section 7.6). */
final class ForwardedHeaders {

  /** Hop-by-hop request headers, and those that this node consumes or sets itself. */
  private static final Set<String> NOT_SENT =
      Set.of(
          "authorization",
          "connection",
          "content-length",
          "expect",
          "host",
          "keep-alive",
          "origin",
          "proxy-connection",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade");

  /** Hop-by-hop response headers, and those that this node adds to every response. */
  private static final Set<String> NOT_RETURNED =
      Set.of(
          "cache-control",
          "connection",
          "content-length",
          "content-type",
          "date",
          "ignored-parameters",
          "keep-alive",
          Response.NODE_MARK,
          "trailer",
          "transfer-encoding");

  private static final String CORS_PREFIX = "access-control-";

  private ForwardedHeaders() {}

  /**
   * Builds the request to the leader.
   *
   * @param target path and query
   * @param host the leader's host and port
   */
  static FullHttpRequest request(Exchange exchange, String target, String host, byte[] body) {
    HttpHeaders headers = DefaultHttpHeadersFactory.headersFactory().newHeaders();
    // A field that Connection names is sent too: without its condition, a write would always apply.
    for (Map.Entry<String, String> field : exchange.request().headers()) {
      if (!NOT_SENT.contains(field.getKey().toLowerCase(Locale.ROOT))) {
        headers.add(field.getKey(), field.getValue());
      }
    }
    headers
        .set(HttpHeaderNames.HOST, host)
        .set(Request.FORWARDED, exchange.caller().forwardedFor());
    if (!isCertifiedNode(exchange)) {
      headers.add(HttpHeaderNames.VIA, Request.VIA_FOLLOWER);
    }
    headers.add(HttpHeaderNames.AUTHORIZATION, exchange.request().authorizations());
    SequenceHeader sequence = exchange.request().sequence();
    if (sequence != null) {
      headers.add(SequenceHeader.NAME, sequence.toString());
    }
    if (body.length > 0 || exchange.request().announcesBody()) {
      headers.set(HttpHeaderNames.CONTENT_LENGTH, body.length);
    }
    return new DefaultFullHttpRequest(
        HttpVersion.HTTP_1_1,
        exchange.request().method(),
        target,
        Unpooled.wrappedBuffer(body),
        headers,
        DefaultHttpHeadersFactory.trailersFactory().newHeaders());
  }

  /**
   * A certificate cannot be passed on. This node's own has the same rights, and counts only in a
   * request without Via.
   */
  private static boolean isCertifiedNode(Exchange exchange) {
    return exchange.caller().hasNodeCertificate() && exchange.request().login().equals(Login.NODE);
  }

  /** Builds the client's response from the leader's, with a complete or a streamed body. */
  static Response response(HttpResponse head, ByteBuf body, @Nullable BodyParts parts) {
    AsciiString fields = AsciiString.EMPTY_STRING;
    for (Map.Entry<String, String> field : head.headers()) {
      String name = field.getKey().toLowerCase(Locale.ROOT);
      boolean isCors =
          name.startsWith(CORS_PREFIX)
              || (name.equals("vary") && field.getValue().equalsIgnoreCase("origin"));
      if (!NOT_RETURNED.contains(name) && !isCors) {
        fields = fields.concat(Response.field(new AsciiString(name), field.getValue()));
      }
    }
    String type = head.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    return new Response(
        head.status(),
        new AsciiString(type),
        null,
        fields,
        body,
        parts,
        false,
        RelayedOutcome.of(head.status(), body));
  }
}
