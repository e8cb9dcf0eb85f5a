package io.quorate.http.wire;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Revision;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.IgnoredParameters;
import io.quorate.http.text.AsciiText;
import io.quorate.replication.api.BodyParts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Writes the heads of answers (RFC 9112), as the request and the connection require. */
public final class Framing {

  private static final AsciiString VERSION = AsciiString.cached("HTTP/1.1 ");
  static final AsciiString LINE_END = AsciiString.cached("\r\n");
  private static final AsciiString OK_LINE = AsciiString.cached("HTTP/1.1 200 OK\r\n");
  private static final AsciiString CONTENT_TYPE = beginning(HttpHeaderNames.CONTENT_TYPE);
  private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
  private static final AsciiString ETAG = beginning(HttpHeaderNames.ETAG);
  private static final AsciiString CONTENT_LENGTH = beginning(HttpHeaderNames.CONTENT_LENGTH);
  private static final AsciiString CHUNKED =
      Response.field(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
  private static final AsciiString CLOSE =
      Response.field(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);

  /** An answer may be outdated at any moment (RFC 9111, section 5.2.2.5). */
  private static final AsciiString NO_STORE =
      Response.field(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);

  private static final AsciiString CLOSE_END = CLOSE.concat(LINE_END);

  /** A complete 100 Continue. */
  static final AsciiString GO_ON = AsciiString.cached("HTTP/1.1 100 Continue\r\n\r\n");

  /** After the last byte of a body in chunks. */
  static final AsciiString LAST_CHUNK = AsciiString.cached("0\r\n\r\n");

  private static final long MILLIS_PER_SECOND = 1000;

  /** RFC 9110, section 5.6.7. */
  private static final DateTimeFormatter DATE_FORMAT =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private record Date(long second, AsciiString field) {}

  /** Formatted once a second; whoever finds it old replaces it. */
  private static volatile Date newestDate = new Date(0, AsciiString.EMPTY_STRING);

  /** The end of a head if the connection stays open. */
  private final AsciiString stays;

  /** The end of a head if the connection is closed. */
  private final AsciiString closes;

  private final AllowedOrigins origins;

  public Framing(HttpOptions options) {
    AsciiString always = NO_STORE.concat(options.origins().ofAll());
    this.stays = always.concat(keepAlive(options.timeouts().idleNanos())).concat(LINE_END);
    this.closes = always.concat(CLOSE_END);
    this.origins = options.origins();
  }

  /**
   * Tells how long the connection may be used again: a tenth less than it may idle, so that a
   * client that obeys has closed it before. The field takes only whole seconds.
   */
  private static AsciiString keepAlive(long idleNanos) {
    AsciiString stays = Response.field(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(idleNanos - idleNanos / 10);
    return idleNanos < TimeUnit.SECONDS.toNanos(1)
        ? stays
        : stays.concat(Response.field(KEEP_ALIVE, "timeout=" + Math.max(1, seconds)));
  }

  private static AsciiString beginning(AsciiString name) {
    return new AsciiString(name + ": ");
  }

  /**
   * The head of the answer to this request, with the empty line. Nodes get no fields about
   * keep-alive and caches: they have their own rules for connections, and there is no cache between
   * them.
   */
  void head(AsciiText text, Exchange exchange, Response answer, boolean last) {
    upToLength(text, answer, exchange.takesChunks());
    text.add(IgnoredParameters.field(exchange)).add(date());
    if (exchange.isOfNode()) {
      text.add(last ? CLOSE_END : LINE_END);
    } else {
      text.add(origins.of(exchange)).add(last ? closes : stays);
    }
  }

  /** The head of an answer that belongs to no request, after which the connection is closed. */
  void closingHead(AsciiText text, Response answer) {
    upToLength(text, answer, true);
    text.add(closes);
  }

  private static void upToLength(AsciiText text, Response answer, boolean takesChunks) {
    HttpResponseStatus status = answer.status();
    if (status.equals(HttpResponseStatus.OK)) {
      text.add(OK_LINE);
    } else {
      text.add(VERSION).add(new AsciiString(status.toString())).add(LINE_END);
    }
    boolean tellsOfBody = !answer.contentType().isEmpty();
    if (tellsOfBody) {
      text.add(CONTENT_TYPE).add(answer.contentType()).add(LINE_END);
    }
    Revision etag = answer.etag();
    if (etag != null) {
      text.add(ETAG).add('"').add(etag.epoch()).add('.').add(etag.version()).add('"');
      text.add(LINE_END);
    }
    text.add(answer.fields());
    if (!tellsOfBody) {
      return;
    }
    BodyParts parts = answer.parts();
    long length = parts == null ? answer.body().readableBytes() : parts.length();
    if (length != BodyParts.UNKNOWN_LENGTH) {
      text.add(CONTENT_LENGTH).add(length).add(LINE_END);
    } else if (takesChunks) {
      text.add(CHUNKED);
    }
  }

  private static AsciiString date() {
    long second = System.currentTimeMillis() / MILLIS_PER_SECOND;
    Date date = newestDate;
    if (date.second() != second) {
      String text = DATE_FORMAT.format(Instant.ofEpochSecond(second));
      date = new Date(second, Response.field(HttpHeaderNames.DATE, text));
      newestDate = date;
    }
    return date.field();
  }
}
