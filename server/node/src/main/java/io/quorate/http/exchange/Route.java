package io.quorate.http.exchange;

import static io.quorate.http.exchange.AtFollower.ALWAYS_FORWARDED;
import static io.quorate.http.exchange.AtFollower.FORWARDED;
import static io.quorate.http.exchange.AtFollower.FORWARDED_UNLESS_LEADERLESS;
import static io.quorate.http.exchange.AtFollower.FORWARDED_UNLESS_LOCAL;
import static io.quorate.http.exchange.AtFollower.SERVED;
import static io.quorate.http.exchange.AtFollower.SERVED_UNLESS_LEADER;
import static io.quorate.http.exchange.RouteRow.anyMethod;
import static io.quorate.http.exchange.RouteRow.delete;
import static io.quorate.http.exchange.RouteRow.get;
import static io.quorate.http.exchange.RouteRow.patch;
import static io.quorate.http.exchange.RouteRow.post;
import static io.quorate.http.exchange.RouteRow.put;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table of all routes. A new route is a row here, its action in {@code RouteTable}, and its
 * entry in {@code openapi.yaml}; tests compare the three. {@link RouteRow} explains the columns.
 */
@SuppressWarnings("ImmutableEnumChecker") // a row is not modified after its constant is created
public enum Route {
  READ_KEY(
      get("/v1/kv/", Permission.READ_KEY, FORWARDED_UNLESS_LOCAL)
          .forKeys(RequestKind.READ, "get")
          .lanes(Lanes.READS)
          .takes(CONSISTENCY, MIN_VERSION, TIMEOUT, IF_MATCH, IF_NONE_MATCH)),
  PUT_KEY(
      put("/v1/kv/", Permission.WRITE_KEY, FORWARDED)
          .forKeys(RequestKind.WRITE, "put")
          .lanes(Lanes.WRITES)
          .body(Body.VALUE)
          .takes(W, ZONES, TIMEOUT, WAIT, POLL, TICKET)
          .takes(IF_MATCH, IF_NONE_MATCH, IF_VALUE, CAS, TTL, GRACE, LEASE)),
  DELETE_KEY(
      delete("/v1/kv/", Permission.WRITE_KEY, FORWARDED)
          .forKeys(RequestKind.WRITE, "delete")
          .lanes(Lanes.WRITES)
          .takes(W, ZONES, TIMEOUT, WAIT, POLL, TICKET, IF_MATCH, IF_NONE_MATCH, IF_VALUE, CAS)),
  RENEW_KEY(
      patch("/v1/kv/", Permission.WRITE_KEY, FORWARDED)
          .forKeys(RequestKind.WRITE, "renew")
          .lanes(Lanes.WRITES)
          .body(Body.REFUSED)
          .takes(W, ZONES, TIMEOUT, WAIT, POLL, TICKET)
          .takes(IF_MATCH, IF_NONE_MATCH, IF_VALUE, CAS, TTL, GRACE)),
  LIST_KEYS(
      get("/v1/kv", Permission.READ_KEYS, FORWARDED_UNLESS_LOCAL)
          .forKeys(RequestKind.OTHER, "list")
          .lanes(Lanes.READS)
          .takes(PREFIX, AFTER, END, REVERSE, DELIMITER, COUNT, LIMIT, VALUES, METADATA)
          .takes(CONSISTENCY, MIN_VERSION, TIMEOUT)),
  DELETE_PREFIX(
      delete("/v1/kv", Permission.WRITE_KEYS, FORWARDED)
          .forKeys(RequestKind.WRITE, "delete_prefix")
          .lanes(Lanes.WRITES)
          .workload(Workload.PAGE)
          .takes(W, ZONES, TIMEOUT, PREFIX, AFTER)),
  BATCH(
      post("/v1/batch", Permission.READ_FOUND_KEY, FORWARDED)
          .forKeys(RequestKind.WRITE, "batch")
          .lanes(Lanes.WRITES)
          .body(Body.ITEMS)
          .takes(W, ZONES, TIMEOUT, WAIT, POLL, TICKET)),
  WRITE_LIST(
      post("/v1/writes", Permission.WRITE_FOUND_KEYS, FORWARDED)
          .forKeys(RequestKind.WRITE, "writes")
          .lanes(Lanes.WRITES)
          .body(Body.ITEMS)
          .takes(W, ZONES, TIMEOUT)),
  FIND_WRITE(get("/v1/writes/", Permission.READ_FOUND_KEY, FORWARDED).lanes(Lanes.READS)),
  HOLDERS(
      get("/v1/holders", Permission.READ_FOUND_KEY, ALWAYS_FORWARDED)
          .lanes(Lanes.READS)
          .takes(KEY)),
  WATCH(
      get("/v1/watch", Permission.READ_FOUND_KEY, SERVED)
          .labelled("watch")
          .streams(Streaming.EVENTS)
          .takes(PREFIX, KEY, FROM, AFTER, HEARTBEAT)),
  WATCH_LIST(
      post("/v1/watch", Permission.READ_FOUND_KEY, SERVED)
          .labelled("watch")
          .body(Body.WATCHED_KEYS)
          .streams(Streaming.EVENTS)
          .takes(FROM, AFTER, HEARTBEAT, DRY_RUN)),

  // Reports. A node serves its own, because diagnosis must work during an outage.
  STATUS(get("/v1/status", Permission.METRICS, SERVED_UNLESS_LEADER).takes(LEADER, TIMEOUT)),
  NODES(get("/v1/nodes", Permission.METRICS, SERVED).takes(LOCAL)),
  ACTIVITY(get("/v1/activity", Permission.READ_FOUND_KEY, SERVED).takes(PREFIX, LIMIT, LOCAL)),
  EVENTS(
      get("/v1/events", Permission.METRICS, SERVED)
          .takes(SINCE, LIMIT, TIMELINE, KEY, PREFIX, LOCAL)),
  USAGE(get("/v1/usage", Permission.READ_KEYS, SERVED).takes(PREFIX, DELIMITER, AFTER, LIMIT)),
  DIGEST(get("/v1/digest", Permission.READ_ALL, SERVED)),
  METRICS(get("/metrics", Permission.METRICS, SERVED)),
  LIVE(get("/livez", Permission.NOTHING, SERVED)),
  READY(get("/readyz", Permission.NOTHING, SERVED).takes(MAX_LAG)),
  CONVERGENCE(
      get("/v1/convergence", Permission.READ_ALL, FORWARDED)
          .lanes(Lanes.CONVERGENCE)
          .takes(TIMEOUT)),
  ARRIVALS(get("/v1/arrivals", Permission.METRICS, FORWARDED)),

  // Administration.
  CONFIG(get("/v1/config", Permission.METRICS, FORWARDED)),
  CHANGE_CONFIG(
      patch("/v1/config", Permission.ADMIN, FORWARDED).body(Body.SETTINGS).takes(TIMEOUT)),
  MEMBERS(get("/v1/members", Permission.METRICS, FORWARDED)),
  CHANGE_MEMBERS(post("/v1/members", Permission.ADMIN, FORWARDED).takes(ADD, REMOVE, TIMEOUT)),
  SWITCHOVER(post("/v1/switchover", Permission.ADMIN, FORWARDED).takes(TO, TIMEOUT)),
  PROMOTE(post("/v1/promote", Permission.ADMIN, SERVED).takes(FORCE, TIMEOUT)),
  SNAPSHOT(
      get("/v1/snapshot", Permission.ADMIN, FORWARDED_UNLESS_LEADERLESS)
          .streams(Streaming.DOWNLOAD)
          .takes(LEADER, TIMEOUT)),
  ALTER_DATA(post("/v1/test/alter", Permission.ADMIN, SERVED).injectsFaults()),
  CUT_LINK(post("/v1/test/link", Permission.ADMIN, SERVED).injectsFaults()),

  // The dashboard. Its EventSource can neither request forwarding nor follow a redirect.
  PAGE(anyMethod("/", Permission.METRICS, SERVED)),
  PAGE_FILE(get("/page/", Permission.NOTHING, SERVED)),
  FIGURES(
      get("/v1/figures", Permission.METRICS, ALWAYS_FORWARDED)
          .lanes(Lanes.STREAMS)
          .streams(Streaming.EVENTS)),
  API_DESCRIPTION(get("/openapi.yaml", Permission.NOTHING, SERVED)),

  /** The messages between nodes. The subpath names the message. */
  REPLICATION(post("/v1/replication/", Permission.NODE, SERVED).body(Body.PEER_MESSAGE)),

  /** Every other request. Its subpath is its whole path. */
  UNKNOWN(anyMethod("", Permission.NOTHING, SERVED));

  /** What a request's body is, which decides its size limit and its memory budget. */
  public enum Body {
    /** A body is read and discarded. */
    IGNORED,
    /** A request with a body gets 400, because its sender would believe that the body is stored. */
    REFUSED,
    VALUE,
    ITEMS,
    WATCHED_KEYS,
    SETTINGS,
    PEER_MESSAGE
  }

  /** The connections to the leader from which a forwarded request takes one. */
  public enum Lanes {
    READS,
    /** One lane for each quorum. */
    WRITES,
    CONVERGENCE,
    STREAMS,
    CONTROL
  }

  /** Whether a response is sent while it is being produced. */
  public enum Streaming {
    NONE,
    /** A body that may be too large to buffer. */
    DOWNLOAD,
    /** Events without an end. */
    EVENTS
  }

  private final RouteRow row;

  Route(RouteRow row) {
    this.row = row;
  }

  /** Empty for a route that takes any method. */
  public List<HttpMethod> methods() {
    return row.methods;
  }

  /** The path, or the part before the {@linkplain Request#subpath subpath}. */
  public String path() {
    return row.path;
  }

  /** Whether the route takes every path that begins with {@link #path}. */
  public boolean isPrefix() {
    return row.isPrefix;
  }

  public Permission permission() {
    return row.permission;
  }

  public AtFollower atFollower() {
    return row.atFollower;
  }

  /** The parameters as a query spells them. */
  public List<String> parameters() {
    return row.parameters;
  }

  public Body body() {
    return row.body;
  }

  Workload workload() {
    return row.workload;
  }

  RequestKind kind() {
    return row.kind;
  }

  /** The name in the activity report; null if that report leaves the route out. */
  @Nullable String label() {
    return row.label;
  }

  /** Whether the route reads or writes keys, as opposed to watches, reports and administration. */
  public boolean isForKeys() {
    return row.isForKeys;
  }

  public Lanes lanes() {
    return row.lanes;
  }

  public Streaming streaming() {
    return row.streaming;
  }

  public boolean injectsFaults() {
    return row.injectsFaults;
  }
}
