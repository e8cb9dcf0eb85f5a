package io.quorate.loadgen.engine.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.client.Revision;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one request: a complete response, or a transport failure. Not to be compared with
 * {@code equals}.
 *
 * @param status the HTTP status, or {@link #NONE}
 * @param version the version in the {@code ETag}, or null if it has none
 * @param body empty if the sender chose to discard it
 * @param sentNanos when the request was handed to the socket, by {@link System#nanoTime}
 * @param arrivedNanos when the last byte of the response arrived, or when the request failed
 * @param failure why there is no response; null exactly when there is one
 */
@SuppressWarnings("ArrayRecordComponent")
public record Response(
    int status,
    @Nullable Revision version,
    byte[] body,
    long sentNanos,
    long arrivedNanos,
    @Nullable String failure) {

  /** The status when there is no response. */
  static final int NONE = 0;

  /** HTTP 200. */
  public static final int OK = 200;

  public static final int NOT_FOUND = 404;

  /** The body of a response that has none, or whose body was not kept. */
  static final byte[] NO_BODY = {};

  private static final int MAX_EXCERPT = 200;

  public static Response none(String failure) {
    long nowNanos = System.nanoTime();
    return new Response(NONE, null, NO_BODY, nowNanos, nowNanos, failure);
  }

  /** A success in a protocol other than HTTP, which has arrived just now. */
  public static Response ok(long sentNanos) {
    return new Response(OK, null, NO_BODY, sentNanos, System.nanoTime(), null);
  }

  /** Whether there is a response. */
  public boolean arrived() {
    return failure == null;
  }

  /** The body of a 200 response; null for any other response, or a body of another type. */
  public <T> @Nullable T as(Class<T> type) {
    return status == OK ? Json.parse(body, type) : null;
  }

  /** The body, whatever the status; the missing node if it is not JSON. */
  public JsonNode json() {
    return Json.parse(body);
  }

  /** How the request failed, in a word or two, for counting failures by kind. */
  public String kind() {
    return arrived() ? Integer.toString(status) : "no response";
  }

  /**
   * The outcome in one line for people: the status and the start of the body, or why there is no
   * response.
   */
  public String describe() {
    if (failure != null) {
      return failure;
    }
    String text = new String(body, StandardCharsets.UTF_8).replaceAll("\\s+", " ").strip();
    String excerpt = text.length() > MAX_EXCERPT ? text.substring(0, MAX_EXCERPT) + "..." : text;
    return "status " + status + (excerpt.isEmpty() ? "" : ": " + excerpt);
  }
}
