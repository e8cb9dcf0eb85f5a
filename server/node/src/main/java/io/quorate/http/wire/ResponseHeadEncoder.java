package io.quorate.http.wire;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Revision;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.IgnoredParameters;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.AsciiBuilder;
import io.quorate.replication.api.BodyParts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Encodes response heads (RFC 9112) according to the request and the connection state. */
public final class ResponseHeadEncoder {

  private static final AsciiString VERSION = AsciiString.cached("HTTP/1.1 ");
  static final AsciiString LINE_END = AsciiString.cached("\r\n");
  private static final AsciiString OK_LINE = AsciiString.cached("HTTP/1.1 200 OK\r\n");
  private static final AsciiString CONTENT_TYPE = headerPrefix(HttpHeaderNames.CONTENT_TYPE);
  private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
  private static final AsciiString ETAG = headerPrefix(HttpHeaderNames.ETAG);
  private static final AsciiString CONTENT_LENGTH = headerPrefix(HttpHeaderNames.CONTENT_LENGTH);
  private static final AsciiString CHUNKED =
      Response.field(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
  private static final AsciiString CLOSE =
      Response.field(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);

  /** Any response can become stale at any moment (RFC 9111, section 5.2.2.5). */
  private static final AsciiString NO_STORE =
      Response.field(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);

  private static final AsciiString NODE_MARK =
      Response.field(AsciiString.cached(Response.NODE_MARK), "true");

  private static final AsciiString CLOSE_END = CLOSE.concat(LINE_END);

  /** A complete 100 Continue. */
  static final AsciiString CONTINUE = AsciiString.cached("HTTP/1.1 100 Continue\r\n\r\n");

  /** Terminates a chunked body. */
  static final AsciiString LAST_CHUNK = AsciiString.cached("0\r\n\r\n");

  private static final long MILLIS_PER_SECOND = 1000;

  /** RFC 9110, section 5.6.7. */
  private static final DateTimeFormatter DATE_FORMAT =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private record Date(long second, AsciiString field) {}

  /** Cached for one second. Any thread that finds it stale replaces it. */
  private static volatile Date cachedDate = new Date(0, AsciiString.EMPTY_STRING);

  /** The end of a head if the connection stays open. */
  private final AsciiString keepAliveSuffix;

  /** The end of a head if the connection is closed. */
  private final AsciiString closeSuffix;

  private final AllowedOrigins origins;

  public ResponseHeadEncoder(HttpOptions options) {
    AsciiString always = NO_STORE.concat(options.origins().commonHeaders());
    this.keepAliveSuffix =
        always.concat(keepAlive(options.timeouts().idleNanos())).concat(LINE_END);
    this.closeSuffix = always.concat(CLOSE_END);
    this.origins = options.origins();
  }

  /**
   * Advertises a keep-alive timeout 10% below the idle timeout, so that a compliant client closes
   * first. The header allows only whole seconds.
   */
  private static AsciiString keepAlive(long idleNanos) {
    AsciiString keepAliveSuffix =
        Response.field(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(idleNanos - idleNanos / 10);
    return idleNanos < TimeUnit.SECONDS.toNanos(1)
        ? keepAliveSuffix
        : keepAliveSuffix.concat(Response.field(KEEP_ALIVE, "timeout=" + Math.max(1, seconds)));
  }

  private static AsciiString headerPrefix(AsciiString name) {
    return new AsciiString(name + ": ");
  }

  /**
   * Encodes the response head for this request, including the final empty line. Peers get no
   * keep-alive or cache headers: they manage their own connections, and no cache is between them.
   */
  void head(AsciiBuilder text, Exchange exchange, Response response, boolean last) {
    statusAndHeaders(text, response, exchange.request().isHttp11());
    text.add(IgnoredParameters.field(exchange.request())).add(date());
    if (exchange.request().isForwarded()) {
      text.add(NODE_MARK);
    }
    if (exchange.request().isPeerRequest()) {
      text.add(last ? CLOSE_END : LINE_END);
    } else {
      text.add(origins.headersFor(exchange)).add(last ? closeSuffix : keepAliveSuffix);
    }
  }

  /** Encodes the head of an unsolicited response, after which the connection is closed. */
  void closingHead(AsciiBuilder text, Response response) {
    statusAndHeaders(text, response, true);
    text.add(closeSuffix);
  }

  private static void statusAndHeaders(
      AsciiBuilder text, Response response, boolean supportsChunked) {
    HttpResponseStatus status = response.status();
    if (status.equals(HttpResponseStatus.OK)) {
      text.add(OK_LINE);
    } else {
      text.add(VERSION).add(new AsciiString(status.toString())).add(LINE_END);
    }
    boolean hasContentHeaders = !response.contentType().isEmpty();
    if (hasContentHeaders) {
      text.add(CONTENT_TYPE).add(response.contentType()).add(LINE_END);
    }
    Revision etag = response.etag();
    if (etag != null) {
      text.add(ETAG).add('"').add(etag.epoch()).add('.').add(etag.version()).add('"');
      text.add(LINE_END);
    }
    text.add(response.fields());
    if (!hasContentHeaders) {
      return;
    }
    BodyParts parts = response.parts();
    long length = parts == null ? response.body().readableBytes() : parts.length();
    if (length != BodyParts.UNKNOWN_LENGTH) {
      text.add(CONTENT_LENGTH).add(length).add(LINE_END);
    } else if (supportsChunked) {
      text.add(CHUNKED);
    }
  }

  private static AsciiString date() {
    long second = System.currentTimeMillis() / MILLIS_PER_SECOND;
    Date date = cachedDate;
    if (date.second() != second) {
      String text = DATE_FORMAT.format(Instant.ofEpochSecond(second));
      date = new Date(second, Response.field(HttpHeaderNames.DATE, text));
      cachedDate = date;
    }
    return date.field();
  }
}
