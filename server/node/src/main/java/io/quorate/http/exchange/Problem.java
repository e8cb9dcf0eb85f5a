package io.quorate.http.exchange;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.http.text.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An RFC 9457 problem. {@code type} is about:blank, so {@code title} is the status's reason phrase.
 * {@code detail} is one sentence for people, and {@code code} names the cause for programs.
 */
public final class Problem {

  /** The outcome of a write that did not succeed. Responses have its name in lower case. */
  public enum Outcome {
    NOT_APPLIED,
    UNCONFIRMED,
    UNKNOWN
  }

  private static final String RETRY_AFTER_SECONDS = "1";

  private final ErrorCode code;
  private final HttpResponseStatus status;
  private String detail;
  private final Map<String, Long> numbers = new LinkedHashMap<>();
  private final List<String> flags = new ArrayList<>();
  private final Map<String, String> texts = new LinkedHashMap<>();
  private final Map<AsciiString, String> headers = new LinkedHashMap<>();
  private @Nullable Outcome outcome;

  private Problem(ErrorCode code, String detail) {
    this.code = code;
    this.status = HttpResponseStatus.valueOf(code.status());
    this.detail = detail;

    if (status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE)
        || status.equals(HttpResponseStatus.TOO_MANY_REQUESTS)) {
      headers.put(HttpHeaderNames.RETRY_AFTER, RETRY_AFTER_SECONDS);
    }
  }

  /** Creates a problem with the status of this code. 503 and 429 include Retry-After. */
  public static Problem of(ErrorCode code, String detail) {
    return new Problem(code, detail);
  }

  public static Problem badRequest(String detail) {
    return of(ErrorCode.BAD_REQUEST, detail);
  }

  /** Creates a 500. The details go to the node's log only. */
  static Problem internal() {
    return of(
        ErrorCode.INTERNAL_ERROR,
        "an internal error occurred; the log of this node has the details");
  }

  /** Appends a clause to the detail. */
  public Problem advise(String advice) {
    detail += "; " + advice;
    return this;
  }

  public Problem outcome(Outcome of) {
    outcome = of;
    return this;
  }

  public Problem number(String name, long value) {
    numbers.put(name, value);
    return this;
  }

  /** Adds a field that is true. */
  public Problem flag(String name) {
    flags.add(name);
    return this;
  }

  public Problem revision(String name, Revision revision) {
    return text(name, revision.toString());
  }

  public Problem text(String name, String value) {
    texts.put(name, value);
    return this;
  }

  /** Adds the key's current revision as the ETag. */
  public Problem etag(Revision revision) {
    return header(HttpHeaderNames.ETAG, '"' + revision.toString() + '"');
  }

  public Problem header(AsciiString name, String value) {
    headers.put(name, value);
    return this;
  }

  public Response toResponse() {
    byte[] body =
        JsonText.object(
            json -> {
              json.writeStringField("type", "about:blank");
              json.writeStringField("title", status.reasonPhrase());
              json.writeNumberField("status", status.code());
              json.writeStringField("code", code.label());
              json.writeStringField("detail", detail);
              if (outcome != null) {
                json.writeStringField("outcome", outcome.name().toLowerCase(Locale.ROOT));
              }
              for (Map.Entry<String, String> text : texts.entrySet()) {
                json.writeStringField(text.getKey(), text.getValue());
              }
              for (String flag : flags) {
                json.writeBooleanField(flag, true);
              }
              for (Map.Entry<String, Long> number : numbers.entrySet()) {
                json.writeNumberField(number.getKey(), number.getValue());
              }
            });
    Response response =
        Response.of(status, Response.PROBLEM_JSON, Unpooled.wrappedBuffer(body))
            .countedAs(RequestOutcome.of(code));
    for (Map.Entry<AsciiString, String> header : headers.entrySet()) {
      response = response.with(Response.field(header.getKey(), header.getValue()));
    }
    return response;
  }
}
