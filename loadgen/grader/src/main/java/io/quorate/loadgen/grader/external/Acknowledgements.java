package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells a success from a failure. Many stores report a missed quorum in the body of a 200 response.
 */
final class Acknowledgements {
  private static final Pattern FLAG =
      Pattern.compile(
          "(?i)ok|status|success(ful)?|succeeded|committed|quorum_?(met|reached|achieved)");
  private static final Pattern STATUS = Pattern.compile("(?i)status|result|state");
  private static final Pattern BAD_STATUS =
      Pattern.compile(
          "(?i)error|fail|partial|time.?out|timed.out|reject|insufficient|not.(met|reached|enough)|no.quorum");
  private static final Pattern BAD_TEXT =
      Pattern.compile("(?i)^(error|fail)|quorum.(not|fail)|not.enough");

  private Acknowledgements() {}

  static boolean hasSuccessStatus(Response response) {
    return response.status() / 100 == 2;
  }

  /** With a setting, the body must contain its text, apart from white space. */
  static boolean isSuccess(Response response, @Nullable Setting expected) {
    if (!hasSuccessStatus(response)) {
      return false;
    }
    if (expected == null) {
      return !reportsError(ValuePath.document(response));
    }
    return new String(response.body(), StandardCharsets.UTF_8)
        .replaceAll("\\s", "")
        .contains(expected.value().replace(" ", ""));
  }

  /** Whether a response words its outcome as a known confirmation does, apart from numbers. */
  static boolean resembles(Response confirmation, Response other) {
    return confirmation.status() == other.status() && wording(confirmation).equals(wording(other));
  }

  /** The fields that name the outcome; without any, the flags and the message. */
  private static List<String> wording(Response response) {
    JsonNode body = ValuePath.document(response);
    List<String> outcome = new ArrayList<>();
    List<String> hints = new ArrayList<>(List.of(body.asText()));
    for (Map.Entry<String, JsonNode> field : body.properties()) {
      String name = field.getKey();
      if (FLAG.matcher(name).matches() || STATUS.matcher(name).matches()) {
        outcome.add(field.getValue().asText());
      } else if (field.getValue().isBoolean() || name.equalsIgnoreCase("message")) {
        hints.add(field.getValue().asText());
      }
    }
    return (outcome.isEmpty() ? hints : outcome)
        .stream().map(text -> text.replaceAll("[\\d.]+", "")).sorted().toList();
  }

  private static boolean reportsError(JsonNode body) {
    if (body.isArray()) {
      // FastAPI turns Flask's "return body, 500" into a list with status 200.
      return body.path(1).asInt() / 100 == 5 || reportsError(body.path(0));
    }
    return BAD_TEXT.matcher(body.asText()).find()
        || body.properties().stream()
            .anyMatch(field -> reportsError(field.getKey(), field.getValue()));
  }

  private static boolean reportsError(String name, JsonNode value) {
    if (name.equalsIgnoreCase("error")) {
      return value.isTextual() ? !value.asText().isEmpty() : value.asBoolean() || !value.isEmpty();
    }
    if (value.isBoolean()) {
      return !value.asBoolean() && FLAG.matcher(name).matches();
    }
    return (STATUS.matcher(name).matches() ? BAD_STATUS : BAD_TEXT).matcher(value.asText()).find();
  }
}
