package io.quorate.http.request;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.HostName;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.RequestTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests whose head violates HTTP/1.1 (RFC 9112) or a limit. The end of such a request is
 * uncertain, so the connection is closed after the response.
 */
public final class HeadValidator {

  private HeadValidator() {}

  /** Returns null if the head is valid. */
  public static @Nullable Problem validate(HttpRequest head) {
    if (head.decoderResult().isFailure()) {
      return decodeFailure(head.decoderResult().cause());
    }
    HttpVersion version = head.protocolVersion();
    if (version.majorVersion() != 1 || !version.protocolName().equals("HTTP")) {
      return Problem.badRequest(
          "the request uses " + version.text() + "; this node supports HTTP/1.1 and HTTP/1.0");
    }
    Problem invalidTarget = validateTarget(head);
    return invalidTarget == null ? validateHeaders(version, head.headers()) : invalidTarget;
  }

  private static @Nullable Problem validateTarget(HttpRequest head) {
    if (head.uri().indexOf('#') >= 0) {
      return Problem.badRequest(
          "the target "
              + PercentEncoding.excerpt(head.uri())
              + " contains a #; write it percent-encoded, as %23");
    }
    if (!RequestTarget.isValid(head.method(), head.uri())) {
      return Problem.badRequest(
          "the target "
              + PercentEncoding.excerpt(head.uri())
              + " is not valid; it must be a path, or http:// or https:// with a host and a path");
    }
    return null;
  }

  private static @Nullable Problem validateHeaders(HttpVersion version, HttpHeaders headers) {
    int hosts = count(headers, HttpHeaderNames.HOST);
    if (hosts > 1 || (hosts == 0 && version.isKeepAliveDefault())) {
      return Problem.badRequest("the request has " + hosts + " Host fields; it must have one");
    }
    String host = headers.get(HttpHeaderNames.HOST);
    if (host != null && !HostName.isValid(host)) {
      return Problem.badRequest(
          "Host: "
              + PercentEncoding.excerpt(host)
              + ": it takes a host, optionally with a colon and a port");
    }
    String coding = headers.get(HttpHeaderNames.TRANSFER_ENCODING);
    if (coding != null
        && (count(headers, HttpHeaderNames.TRANSFER_ENCODING) > 1
            || !HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(coding.trim()))) {
      return Problem.of(
          ErrorCode.UNSUPPORTED,
          "Transfer-Encoding " + PercentEncoding.excerpt(coding) + ": only chunked is supported");
    }
    return null;
  }

  private static int count(HttpHeaders headers, CharSequence name) {
    List<String> values = headers.getAll(name);
    return values.size();
  }

  private static Problem decodeFailure(@Nullable Throwable cause) {
    if (cause instanceof TooLongHttpLineException) {
      return Problem.of(
          ErrorCode.URI_TOO_LONG, "the request line is longer than this node accepts");
    }
    if (cause instanceof TooLongHttpHeaderException) {
      return Problem.of(
          ErrorCode.HEADERS_TOO_LARGE, "the header fields are longer than this node accepts");
    }
    return InvalidRequestException.problem(cause, "the request is not valid HTTP/1.1 (RFC 9112)");
  }
}
