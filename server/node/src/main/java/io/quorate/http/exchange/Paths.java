package io.quorate.http.exchange;

/** The paths of the API. One that ends in a slash is a prefix. */
public final class Paths {

  /** Prefix of all key paths. */
  public static final String KEY_LIST = "/v1/kv";

  public static final String KEYS = KEY_LIST + "/";
  public static final String BATCH = "/v1/batch";
  public static final String WRITE_LIST = "/v1/writes";
  public static final String WRITES = WRITE_LIST + "/";
  public static final String STATUS = "/v1/status";
  public static final String NODES = "/v1/nodes";
  public static final String CONFIG = "/v1/config";
  public static final String CONVERGENCE = "/v1/convergence";
  public static final String ARRIVALS = "/v1/arrivals";
  public static final String EVENTS = "/v1/events";
  public static final String USAGE = "/v1/usage";
  public static final String PROMOTE = "/v1/promote";
  public static final String SWITCHOVER = "/v1/switchover";
  public static final String MEMBERS = "/v1/members";
  public static final String SNAPSHOT = "/v1/snapshot";
  public static final String WATCH = "/v1/watch";
  public static final String HOLDERS = "/v1/holders";
  public static final String ACTIVITY = "/v1/activity";
  public static final String FIGURES = "/v1/figures";

  /** Returns 200 if the process is alive. */
  public static final String LIVE = "/livez";

  /** Returns 200 if the node can serve. */
  public static final String READY = "/readyz";

  /** Prefix of the peer-to-peer paths. */
  public static final String REPLICATION = "/v1/replication/";

  public static final String APPEND = REPLICATION + "append";

  private Paths() {}
}
