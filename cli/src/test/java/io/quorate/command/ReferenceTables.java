package io.quorate.command;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.quorate.error.ErrorCode;
import io.quorate.events.EventKind;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.metrics.Metric;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** The Markdown of the manual's tables of error codes, metrics, event kinds and status fields. */
final class ReferenceTables {

  /** The heading of each group of codes, by its first code. */
  private static final Map<ErrorCode, String> ERROR_GROUPS =
      Map.of(
          ErrorCode.BAD_REQUEST, "The request",
          ErrorCode.UNAUTHENTICATED, "Access",
          ErrorCode.NO_SUCH_KEY, "Keys and conditions",
          ErrorCode.SEQUENCE_SUPERSEDED, "Idempotency keys",
          ErrorCode.REDIRECTED, "The cluster",
          ErrorCode.TOO_MANY_WAITING, "Capacity",
          ErrorCode.GONE, "Watches");

  /** The heading of each group of fields, by its first field. */
  private static final Map<String, String> STATUS_GROUPS =
      Map.of("id", "Role", "write_quorum", "Quorums", "last_version", "Data", "health", "Process");

  private static final String FIELDS = head("Field", "Meaning");

  private ReferenceTables() {}

  static String errorCodes() {
    StringBuilder text = new StringBuilder();
    for (ErrorCode error : ErrorCode.values()) {
      String group = ERROR_GROUPS.get(error);
      if (group != null) {
        text.append(heading(group));
        text.append(head("Code", "Status", "Cause", "Applied", "Retry", "Remedy", "Reason"));
      }
      RequestOutcome outcome = RequestOutcome.of(error);
      text.append(
          row(
              code(error.label()),
              Integer.toString(error.status()),
              error.cause,
              words(error.applied),
              words(error.retry),
              error.remedy,
              outcome.isRefusal() ? code(outcome.label()) : "–"));
    }
    return text.toString();
  }

  static String metrics() {
    StringBuilder text = new StringBuilder(head("Metric", "Type", "Labels", "On", "Meaning"));
    for (Metric metric : Metric.values()) {
      String labels = metric.labels.stream().map(ReferenceTables::code).collect(joining(", "));
      text.append(
          row(
              code(metric.exportedName()),
              words(metric.type),
              labels,
              metric.nodes,
              metric.meaning));
    }
    return text.toString();
  }

  static String eventKinds() {
    StringBuilder text = new StringBuilder(head("`kind`", "The node", "Further fields"));
    for (EventKind kind : EventKind.values()) {
      text.append(row(code(kind.label()), kind.meaning, kind.fields));
    }
    return text.toString();
  }

  static String statusFields() throws IOException {
    return fields("Status", STATUS_GROUPS);
  }

  static String followerFields() throws IOException {
    return FIELDS + fields("FollowerStatus", Map.of());
  }

  /**
   * Reads the fields from {@code openapi.yaml}, which {@code OpenApiIT} compares with responses.
   */
  private static String fields(String schema, Map<String, String> groups) throws IOException {
    Map<?, ?> properties;
    try (InputStream file = ErrorCode.class.getResourceAsStream("/io/quorate/http/openapi.yaml")) {
      properties = child(new Yaml().load(file), "components", "schemas", schema, "properties");
    }
    StringBuilder text = new StringBuilder();
    for (Object key : properties.keySet()) {
      String name = key.toString();
      String group = groups.get(name);
      if (group != null) {
        text.append(heading(group)).append(FIELDS);
      }
      Map<?, ?> field = child(properties, name);
      if (!field.containsKey("deprecated")) {
        Object meaning = requireNonNull(field.get("description"), name + " lacks a description");
        Object page = field.get("x-manual");
        text.append(row(code(name), meaning + (page == null ? "" : link(page.toString()))));
      }
    }
    return text.toString();
  }

  private static Map<?, ?> child(Map<?, ?> root, String... path) {
    Map<?, ?> found = root;
    for (String name : path) {
      found = (Map<?, ?>) requireNonNull(found.get(name), name);
    }
    return found;
  }

  /** Links from the reference to a page that is named by its path from the root. */
  private static String link(String page) {
    return " ([more](" + page.replace("docs/reference/", "").replace("docs/", "../") + "))";
  }

  private static String heading(String title) {
    return "\n## " + title + "\n\n";
  }

  private static String head(String... columns) {
    return row(columns) + "|---".repeat(columns.length) + "|\n";
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
