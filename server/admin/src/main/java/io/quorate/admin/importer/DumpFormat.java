package io.quorate.admin.importer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The formats that can be imported. */
public enum DumpFormat {
  /** {@code {"key":TEXT,"value":TEXT}} for each key, on lines or in an array. */
  QUORATE,
  /** {@code {"header":{...},"kvs":[{"key":BASE64,"value":BASE64,"lease":ID}]}}. */
  ETCD,
  /** {@code [{"key":TEXT,"flags":NUMBER,"value":BASE64}]}. */
  CONSUL,
  /** {@code {KEY:VALUE}}. */
  OBJECT;

  private static final Set<String> ETCD_PATHS =
      Set.of("/header/cluster_id", "/header/revision", "/kvs/0/key");
  private static final int ETCD_PATH_DEPTH = 3;

  /** The fields that only an entry of {@link #QUORATE} has. */
  static final Set<String> OWN_FIELDS =
      Set.of("value_base64", "expires_at_ms", "lease", "revision");

  /** An object with one of these fields is an error response, unless most are unusual there. */
  private static final Set<String> ERROR_FIELDS =
      Set.of("error", "errors", "errorcode", "error_code", "errormessage", "error_message");

  /** So is an object with no other fields than these, if one of them is a message. */
  private static final Set<String> STATUS_FIELDS =
      Set.of(
          "message",
          "detail",
          "details",
          "code",
          "status",
          "statuscode",
          "type",
          "title",
          "reason",
          "success",
          "ok",
          "cause",
          "index",
          "path",
          "timestamp",
          "errortype",
          "error_description",
          "request_id",
          "requestid",
          "documentation_url");

  /** The fields of responses that wrap their data: ours, and those of Kubernetes and Vault. */
  private static final List<Set<String>> ENVELOPES =
      List.of(
          Set.of("title", "status", "detail"),
          Set.of("keys", "next"),
          Set.of("apiversion", "kind"),
          Set.of("request_id", "data"));

  /** A plain object may have millions of fields. Only so many of their names are kept. */
  private static final int MAX_OTHER_FIELDS = 100;

  /** The names that have a say in the format. */
  private static final Set<String> SIGNIFICANT_FIELDS =
      Stream.concat(
              Stream.of(
                  Set.of(
                      "key", "value", "flags", "action", "node", "incomplete", DumpMarkers.FIELD),
                  OWN_FIELDS,
                  ERROR_FIELDS,
                  STATUS_FIELDS),
              ENVELOPES.stream())
          .flatMap(Set::stream)
          .collect(Collectors.toUnmodifiableSet());

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Recognizes the format by all fields of the first object, however long it is. The parser of each
   * format refuses a later object of another.
   */
  static DumpFormat detect(InputStream input) throws IOException, CommandException {
    Set<String> fields = new HashSet<>();
    boolean array = false;
    boolean complete = false;
    boolean wrapsEntries = false;
    try (JsonParser json = JsonInput.JSON.createParser(input)) {
      array = json.nextToken() == JsonToken.START_ARRAY;
      int depth = array ? 2 : 1;
      while (!complete && json.nextToken() != null) {
        var context = json.getParsingContext();
        complete = context.getNestingDepth() < depth;
        if (json.hasToken(JsonToken.FIELD_NAME)) {
          if (context.getNestingDepth() == depth) {
            String name = json.currentName().toLowerCase(Locale.ROOT);
            if (fields.size() < MAX_OTHER_FIELDS || SIGNIFICANT_FIELDS.contains(name)) {
              fields.add(name);
            }
          } else if (context.getNestingDepth() <= ETCD_PATH_DEPTH
              && ETCD_PATHS.contains(context.pathAsPointer().toString())) {
            return ETCD;
          } else if (json.currentName().equalsIgnoreCase("key")) {
            wrapsEntries |= isWithinArray(context);
          }
        }
      }
    } catch (JsonProcessingException cutOffOrInvalid) {
      // The fields so far decide. The parser reports a real error, with its line.
    }
    boolean own = !Collections.disjoint(fields, OWN_FIELDS);
    boolean hasValue = fields.contains("value") || fields.contains("value_base64");
    if (fields.contains("flags") && !own && (array || (fields.contains("key") && hasValue))) {
      return CONSUL;
    }
    boolean entry = fields.contains("key") && (hasValue || own);
    boolean marker = fields.contains(DumpMarkers.FIELD) || fields.equals(Set.of("incomplete"));
    if (array || entry || marker) {
      return QUORATE;
    }
    refuseResponses(fields, wrapsEntries);
    return OBJECT;
  }

  private static boolean isWithinArray(@Nullable JsonStreamContext context) {
    return context != null && (context.inArray() || isWithinArray(context.getParent()));
  }

  /** Refuses an object whose fields are those of a server's response, and not the user's keys. */
  private static void refuseResponses(Set<String> fields, boolean wrapsEntries)
      throws CommandException {
    if (fields.containsAll(Set.of("action", "node"))) {
      throw CommandException.badUsage(
          "this is a response of etcd's v2 API; convert it with jq -c '.node | .. | objects | select(has(\"value\"))"
              + " | {key, value, expires_at_ms: (if .ttl then (now + .ttl) * 1000 | floor else null end)}'");
    }
    boolean hasMessage = fields.contains("message") || fields.contains("detail");
    long unusual =
        fields.stream()
            .filter(field -> !ERROR_FIELDS.contains(field) && !STATUS_FIELDS.contains(field))
            .count();
    if ((!Collections.disjoint(fields, ERROR_FIELDS) && 2 * unusual <= fields.size())
        || (hasMessage && unusual == 0)) {
      throw CommandException.badUsage(
          "this looks like an error response, not like keys and values; check the command that wrote it");
    }
    if (wrapsEntries || ENVELOPES.stream().anyMatch(fields::containsAll)) {
      throw CommandException.badUsage(
          "this looks like a server's response, whose fields are not keys; extract the keys and values as in docs/operate/import-export.md");
    }
  }
}
