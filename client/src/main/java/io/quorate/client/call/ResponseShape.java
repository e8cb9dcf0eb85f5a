package io.quorate.client.call;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Response;
import java.util.Set;

/**
 * What a node of any release responds to each kind of request. Any other response, such as a
 * proxy's, says nothing about the request, whatever its status.
 */
public enum ResponseShape {
  WRITE,
  PREFIX_DELETE,
  BATCH_READ,
  VALUE,
  KEY_PAGE,
  VALUE_PAGE,
  COUNT,
  WRITE_STATUS,
  WATCH_START,
  STATUS,
  /** A watch or a snapshot. Their readers check a successful response. */
  STREAM;

  private static final Set<String> OUTCOMES = Set.of("not_applied", "unconfirmed", "unknown");

  /** Parses the body once, and checks it. */
  public DecodedResponse decode(Response response) {
    JsonObject json = response.json();
    return new DecodedResponse(
        response, json, response.status() == 200 ? isResult(json) : isProblem(response, json));
  }

  private boolean isResult(JsonObject json) {
    return switch (this) {
      case WRITE -> isAcknowledged(json);
      case PREFIX_DELETE ->
          hasNext(json)
              && (json.getLong("deleted", -1) == 0
                  || (json.getLong("deleted", -1) > 0 && isAcknowledged(json)));
      case BATCH_READ -> json.isArray("writes") && !json.getObjects("results").isEmpty();
      case VALUE -> isEntry(json, true);
      case KEY_PAGE, VALUE_PAGE ->
          hasNext(json)
              && json.isArray("keys")
              && RevisionText.isValid(json.getString("revision", "0.0"))
              && json.getObjects("keys").stream()
                  .allMatch(entry -> isEntry(entry, this == VALUE_PAGE));
      case COUNT ->
          json.getLong("count", -1) >= 0 && RevisionText.isValid(json.getString("revision", ""));
      case WRITE_STATUS -> isAcknowledged(json) && json.has("key") && json.has("confirmed");
      case WATCH_START -> RevisionText.isValid(json.getString("after", ""));
      case STATUS -> json.has("role") && json.has("incarnation") && json.has("last_version");
      case STREAM -> false;
    };
  }

  private boolean isProblem(Response response, JsonObject json) {
    String detail = json.getString("detail");
    if (!response.isProblem() || detail == null || json.getLong("status", 0) != response.status()) {
      return false;
    }
    // Gateways also send problem documents, and a node also has a 404 for an unknown path. Only the
    // code distinguishes these from an absent key or write.
    return switch (this) {
      case WRITE, PREFIX_DELETE -> OUTCOMES.contains(json.getString("outcome", ""));
      case VALUE ->
          response.status() != 404 || ErrorCodes.NO_SUCH_KEY.equals(json.getString("code"));
      case WRITE_STATUS ->
          response.status() != 404 || ErrorCodes.NO_SUCH_WRITE.equals(json.getString("code"));
      case BATCH_READ, KEY_PAGE, VALUE_PAGE, COUNT, WATCH_START, STATUS, STREAM -> true;
    };
  }

  /** Whether the object is a key with its revision, as in reads, listings and events. */
  public static boolean isEntry(JsonObject json, boolean needsValue) {
    String base64 = json.getString("value_base64");
    return json.getString("key") != null
        && hasRevision(json)
        && (base64 == null ? !needsValue || json.getString("value") != null : isBase64(base64));
  }

  private static boolean isBase64(String text) {
    int padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
    for (int i = 0; i < text.length() - padding; i++) {
      char c = text.charAt(i);
      if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '+' || c == '/')) {
        return false;
      }
    }
    return text.length() % 4 == 0;
  }

  private static boolean hasRevision(JsonObject json) {
    return json.getLong("epoch", 0) > 0 && json.getLong("version", 0) > 0;
  }

  private static boolean isAcknowledged(JsonObject json) {
    return hasRevision(json) && json.getLong("acks", -1) >= 0 && json.getLong("required", -1) >= 0;
  }

  private static boolean hasNext(JsonObject json) {
    return json.isNull("next") || json.getString("next") != null;
  }
}
