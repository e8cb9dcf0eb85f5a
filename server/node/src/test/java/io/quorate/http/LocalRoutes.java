package io.quorate.http;

import io.quorate.http.exchange.Route;
import java.util.Set;

/** The routes that a follower serves itself, listed apart from the table that the tests check. */
public final class LocalRoutes {

  /** Of these, only watches return stored values. */
  public static final Set<Route> ALL =
      Set.of(
          Route.WATCH,
          Route.WATCH_LIST,
          Route.STATUS,
          Route.NODES,
          Route.ACTIVITY,
          Route.EVENTS,
          Route.USAGE,
          Route.DIGEST,
          Route.METRICS,
          Route.LIVE,
          Route.READY,
          Route.PROMOTE,
          Route.ALTER_DATA,
          Route.CUT_LINK,
          Route.PAGE,
          Route.PAGE_FILE,
          Route.API_DESCRIPTION,
          Route.REPLICATION,
          Route.UNKNOWN);

  private LocalRoutes() {}
}
