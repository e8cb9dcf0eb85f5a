package io.quorate.node;

import io.quorate.http.Wire;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.QueryParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;

/**
 * A valid or invalid request for one route.
 *
 * @param chunked whether the body is sent in a chunk, instead of with its length
 */
record RandomRequest(
    Route route, String method, String target, List<String> fields, String body, boolean chunked) {

  /** Every stored value begins with this. */
  static final String VALUE = "wombat";

  private static final List<String> KEYS = List.of("a", "b", "d/1", "d/2", "%C3%A9");
  private static final List<String> INVALID_KEYS = List.of("", "%zz", "%ff", "k".repeat(513));
  private static final List<String> INVALID_VALUES = List.of("", "%20", "-1x", "1.1&unknown=1");

  private static final List<String> FIELDS =
      List.of(
          "Accept: application/json",
          "Accept: text/html",
          "If-None-Match: *",
          "If-Match: *",
          "If-Match: \"1.1\"",
          "If-Match: 1",
          "If-Version: 3",
          "Connection: if-match\r\nIf-Match: \"9.9\"",
          "Idempotency-Key: once",
          "Idempotency-Key: a b",
          "Content-Range: bytes 0-1/2",
          "X-TTL: 5",
          "Via: 1.1 proxy",
          "Expect: nothing",
          "Origin: http://elsewhere.example");

  static RandomRequest of(Route route, Random random) {
    List<String> fields = new ArrayList<>();
    while (random.nextInt(4) == 0) {
      fields.add(pick(random, FIELDS));
    }
    String method =
        route.methods().isEmpty()
            ? pick(random, List.of("GET", "POST"))
            : pick(random, route.methods()).name();
    String target = route.path() + subpath(route, random) + query(route, random);
    return new RandomRequest(
        route, method, target, fields, body(route, random), random.nextInt(5) == 0);
  }

  private static String subpath(Route route, Random random) {
    return switch (route) {
      case UNKNOWN -> pick(random, List.of("/v1/nothing", "/v1/kvs"));
      case FIND_WRITE -> "1." + random.nextInt(30);
      default ->
          route.isPrefix() ? pick(random, random.nextInt(10) == 0 ? INVALID_KEYS : KEYS) : "";
    };
  }

  private static String query(Route route, Random random) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (String name : route.parameters()) {
      if (isUsual(route, name)
          ? random.nextInt(10) > 0
          : random.nextInt(route.parameters().size() + 1) == 0) {
        query.add(
            name + "=" + pick(random, random.nextInt(8) == 0 ? INVALID_VALUES : values(name)));
      }
    }
    // A valid promotion would end the twins' likeness.
    if (route == Route.PROMOTE || random.nextInt(20) == 0) {
      query.add("unknown=1");
    }
    return query.toString();
  }

  private static boolean isUsual(Route route, String parameter) {
    return switch (route) {
      case RENEW_KEY -> parameter.equals("ttl");
      case DELETE_PREFIX -> parameter.equals("prefix");
      case HOLDERS -> parameter.equals("key");
      default -> false;
    };
  }

  /** No value lets time decide the result, or changes who leads. */
  private static List<String> values(String parameter) {
    return switch (QueryParameter.valueOf(parameter.toUpperCase(Locale.ROOT))) {
      case W -> List.of("1", "all", "majority", "7");
      case ZONES, LIMIT -> List.of("1", "2");
      case TIMEOUT, HEARTBEAT, SINCE -> List.of("20s");
      case WAIT, POLL -> List.of("20ms");
      case TICKET, CAS, MAX_LAG -> List.of("0", "1000000");
      case TTL, GRACE -> List.of("1h", "2h", "keep");
      case LEASE, KEY, END, AFTER -> KEYS;
      case IF_MATCH, IF_NONE_MATCH -> List.of("*", "1.1");
      case IF_VALUE -> List.of(VALUE + "0", VALUE + "1");
      case CONSISTENCY -> List.of("confirmed", "local");
      case MIN_VERSION, FROM -> List.of("1.1");
      case PREFIX -> List.of("d/", "a");
      case DELIMITER -> List.of("/");
      case TO, ADD, REMOVE -> List.of("nobody");
      case REVERSE, COUNT, VALUES, METADATA, DRY_RUN, LEADER, FORCE, LOCAL, TIMELINE ->
          List.of("true", "false");
    };
  }

  private static String body(Route route, Random random) {
    if (random.nextInt(5) == 0) {
      return pick(random, List.of("", "[", "unexpected", "x".repeat(20_000)));
    }
    return switch (route.body()) {
      case IGNORED, REFUSED, PEER_MESSAGE -> "";
      case VALUE -> VALUE + random.nextInt(2);
      case ITEMS -> "[" + item(random) + (random.nextBoolean() ? "," + item(random) : "") + "]";
      case WATCHED_KEYS -> "{\"keys\":[\"a\"]}";
      case SETTINGS -> pick(random, List.of("{\"min_delay_ms\":0}", "{\"write_quorum\":7}"));
    };
  }

  private static String item(Random random) {
    String operation =
        pick(
            random,
            List.of(
                "'put','value':'" + VALUE + "0'",
                "'put','value':'" + VALUE + "1','if_none_match':'*'",
                "'delete'",
                "'get'",
                "'add','amount':1"));
    return ("{'key':'" + pick(random, KEYS) + "','op':" + operation + "}").replace('\'', '"');
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  boolean requestsLocalData() {
    return target.contains("consistency=local")
        || (target.contains("min_version=") && !target.contains("consistency=confirmed"));
  }

  RandomRequest withoutBody() {
    return new RandomRequest(route, method, target, fields, "", /* chunked= */ false);
  }

  String bytes() {
    String[] head = fields.toArray(String[]::new);
    if (!chunked) {
      return Wire.request(method, target, body, head);
    }
    String chunk =
        body.isEmpty() ? "" : Integer.toHexString(body.length()) + "\r\n" + body + "\r\n";
    return Wire.request(method, target, "", head).replaceFirst("\r\n$", "")
        + "Transfer-Encoding: chunked\r\n\r\n"
        + chunk
        + "0\r\n\r\n";
  }
}
