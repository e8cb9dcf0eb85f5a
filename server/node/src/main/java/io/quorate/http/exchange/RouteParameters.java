package io.quorate.http.exchange;

import static io.quorate.http.text.QueryParameter.ADD;
import static io.quorate.http.text.QueryParameter.AFTER;
import static io.quorate.http.text.QueryParameter.CAS;
import static io.quorate.http.text.QueryParameter.CONSISTENCY;
import static io.quorate.http.text.QueryParameter.COUNT;
import static io.quorate.http.text.QueryParameter.DELIMITER;
import static io.quorate.http.text.QueryParameter.DRY_RUN;
import static io.quorate.http.text.QueryParameter.END;
import static io.quorate.http.text.QueryParameter.FORCE;
import static io.quorate.http.text.QueryParameter.FROM;
import static io.quorate.http.text.QueryParameter.GRACE;
import static io.quorate.http.text.QueryParameter.HEARTBEAT;
import static io.quorate.http.text.QueryParameter.IF_MATCH;
import static io.quorate.http.text.QueryParameter.IF_NONE_MATCH;
import static io.quorate.http.text.QueryParameter.IF_VALUE;
import static io.quorate.http.text.QueryParameter.KEY;
import static io.quorate.http.text.QueryParameter.LEADER;
import static io.quorate.http.text.QueryParameter.LEASE;
import static io.quorate.http.text.QueryParameter.LIMIT;
import static io.quorate.http.text.QueryParameter.LOCAL;
import static io.quorate.http.text.QueryParameter.MAX_LAG;
import static io.quorate.http.text.QueryParameter.METADATA;
import static io.quorate.http.text.QueryParameter.MIN_VERSION;
import static io.quorate.http.text.QueryParameter.POLL;
import static io.quorate.http.text.QueryParameter.PREFIX;
import static io.quorate.http.text.QueryParameter.REMOVE;
import static io.quorate.http.text.QueryParameter.REVERSE;
import static io.quorate.http.text.QueryParameter.SINCE;
import static io.quorate.http.text.QueryParameter.TICKET;
import static io.quorate.http.text.QueryParameter.TIMELINE;
import static io.quorate.http.text.QueryParameter.TIMEOUT;
import static io.quorate.http.text.QueryParameter.TO;
import static io.quorate.http.text.QueryParameter.TTL;
import static io.quorate.http.text.QueryParameter.VALUES;
import static io.quorate.http.text.QueryParameter.W;
import static io.quorate.http.text.QueryParameter.WAIT;
import static io.quorate.http.text.QueryParameter.ZONES;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.text.QueryParameter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The query parameters of each route that has any. Tests compare this table with {@code
 * openapi.yaml}, and with what the routes parse. HEAD takes the same parameters as GET.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists and the method are immutable
public enum RouteParameters {
  READ_KEY(HttpMethod.GET, Paths.KEYS, CONSISTENCY, MIN_VERSION, TIMEOUT, IF_MATCH, IF_NONE_MATCH),
  PUT_KEY(
      HttpMethod.PUT,
      Paths.KEYS,
      W,
      ZONES,
      TIMEOUT,
      WAIT,
      POLL,
      TICKET,
      IF_MATCH,
      IF_NONE_MATCH,
      IF_VALUE,
      CAS,
      TTL,
      GRACE,
      LEASE),
  RENEW_KEY(
      HttpMethod.PATCH,
      Paths.KEYS,
      W,
      ZONES,
      TIMEOUT,
      WAIT,
      POLL,
      TICKET,
      IF_MATCH,
      IF_NONE_MATCH,
      IF_VALUE,
      CAS,
      TTL,
      GRACE),
  DELETE_KEY(
      HttpMethod.DELETE,
      Paths.KEYS,
      W,
      ZONES,
      TIMEOUT,
      WAIT,
      POLL,
      TICKET,
      IF_MATCH,
      IF_NONE_MATCH,
      IF_VALUE,
      CAS),
  LIST_KEYS(
      HttpMethod.GET,
      Paths.KEY_LIST,
      PREFIX,
      AFTER,
      END,
      REVERSE,
      DELIMITER,
      COUNT,
      LIMIT,
      VALUES,
      METADATA,
      CONSISTENCY,
      MIN_VERSION,
      TIMEOUT),
  DELETE_PREFIX(HttpMethod.DELETE, Paths.KEY_LIST, W, ZONES, TIMEOUT, PREFIX, AFTER),
  BATCH(HttpMethod.POST, Paths.BATCH, W, ZONES, TIMEOUT, WAIT, POLL, TICKET),
  WRITE_LIST(HttpMethod.POST, Paths.WRITE_LIST, W, ZONES, TIMEOUT),
  WATCH(HttpMethod.GET, Paths.WATCH, PREFIX, KEY, FROM, AFTER, HEARTBEAT),
  WATCH_LIST(HttpMethod.POST, Paths.WATCH, FROM, AFTER, HEARTBEAT, DRY_RUN),
  HOLDERS(HttpMethod.GET, Paths.HOLDERS, KEY),
  ACTIVITY(HttpMethod.GET, Paths.ACTIVITY, PREFIX, LIMIT, LOCAL),
  STATUS(HttpMethod.GET, Paths.STATUS, LEADER, TIMEOUT),
  NODES(HttpMethod.GET, Paths.NODES, LOCAL),
  SNAPSHOT(HttpMethod.GET, Paths.SNAPSHOT, LEADER, TIMEOUT),
  CONVERGENCE(HttpMethod.GET, Paths.CONVERGENCE, TIMEOUT),
  READY(HttpMethod.GET, Paths.READY, MAX_LAG),
  EVENTS(HttpMethod.GET, Paths.EVENTS, SINCE, LIMIT, TIMELINE, KEY, PREFIX, LOCAL),
  USAGE(HttpMethod.GET, Paths.USAGE, PREFIX, DELIMITER, AFTER, LIMIT),
  CHANGE_CONFIG(HttpMethod.PATCH, Paths.CONFIG, TIMEOUT),
  PROMOTE(HttpMethod.POST, Paths.PROMOTE, FORCE, TIMEOUT),
  SWITCHOVER(HttpMethod.POST, Paths.SWITCHOVER, TO, TIMEOUT),
  CHANGE_MEMBERS(HttpMethod.POST, Paths.MEMBERS, ADD, REMOVE, TIMEOUT);

  private final HttpMethod method;
  private final String path;
  private final List<String> names;

  RouteParameters(HttpMethod method, String path, QueryParameter... parameters) {
    this.method = method;
    this.path = path;
    this.names = QueryParameter.texts(List.of(parameters));
  }

  /** Returns the route with this method and exactly this path, which must be in the table. */
  public static RouteParameters of(HttpMethod method, String path) {
    return Stream.of(values())
        .filter(route -> route.method.equals(method) && route.path.equals(path))
        .findFirst()
        .orElseThrow();
  }

  public HttpMethod method() {
    return method;
  }

  /** As in {@link Routes}: a path that ends in a slash is a prefix. */
  public String path() {
    return path;
  }

  /** The parameters as a query spells them. */
  public List<String> names() {
    return names;
  }
}
