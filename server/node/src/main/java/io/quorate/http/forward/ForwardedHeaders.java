package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.util.AsciiString;
import io.quorate.access.Login;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.AsciiBuilder;
import io.quorate.http.text.SequenceHeader;
import io.quorate.replication.api.BodyParts;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites the headers of a forwarded request and its response (RFC 9110, section 7.6). */
final class ForwardedHeaders {

  private static final AsciiString FORWARDED = AsciiString.cached(Request.FORWARDED);
  private static final AsciiString VIA = AsciiString.cached(Request.VIA_FOLLOWER);
  static final AsciiString CLUSTER = AsciiString.cached(ClusterHeader.NAME);
  static final AsciiString NODE_MARK = AsciiString.cached(Response.NODE_MARK);

  /**
   * Hop-by-hop request headers, and those that this node consumes or sets itself. A field that
   * Connection names is sent nevertheless: without its condition, a write would always apply.
   */
  private static final Set<AsciiString> NOT_SENT =
      names(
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
          "upgrade",
          Request.FORWARDED,
          ClusterHeader.NAME);

  /** Hop-by-hop response headers, and those that this node adds to every response. */
  private static final Set<AsciiString> NOT_RETURNED =
      names(
          "cache-control",
          "connection",
          "content-length",
          "content-type",
          "date",
          "ignored-parameters",
          "keep-alive",
          "trailer",
          "transfer-encoding",
          Response.NODE_MARK);

  private static final String CORS_PREFIX = "access-control-";

  private ForwardedHeaders() {}

  private static Set<AsciiString> names(String... lowerCase) {
    return Stream.of(lowerCase).map(AsciiString::cached).collect(Collectors.toUnmodifiableSet());
  }

  /** Adds the client's headers to a request for another node. */
  static OutgoingRequest.Builder addTo(OutgoingRequest.Builder out, Exchange exchange) {
    Request request = exchange.request();
    for (var fields = request.headers().iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      if (!NOT_SENT.contains(AsciiString.of(field.getKey()).toLowerCase())) {
        out.field(field.getKey(), field.getValue());
      }
    }
    out.field(FORWARDED, exchange.caller().forwardedFor());
    if (!isCertifiedNode(exchange)) {
      out.field(HttpHeaderNames.VIA, VIA);
    }
    for (String authorization : request.authorizations()) {
      out.field(HttpHeaderNames.AUTHORIZATION, authorization);
    }
    SequenceHeader sequence = request.sequence();
    return sequence == null ? out : out.field(SequenceHeader.NAME, sequence.toString());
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
    AsciiBuilder returned = AsciiBuilder.begin();
    for (var fields = head.headers().iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      AsciiString name = AsciiString.of(field.getKey()).toLowerCase();
      if (!NOT_RETURNED.contains(name) && !isCors(name, field.getValue())) {
        returned.add(name).add(':').add(' ').addLatin1(field.getValue()).add('\r').add('\n');
      }
    }
    var fields = new AsciiString(returned.toBytes(), false);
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

  private static boolean isCors(AsciiString name, CharSequence value) {
    return name.startsWith(CORS_PREFIX)
        || (name.equals(HttpHeaderNames.VARY)
            && HttpHeaderNames.ORIGIN.contentEqualsIgnoreCase(value));
  }
}
