package io.quorate.http;

import static io.quorate.http.keys.condition.UnsupportedConditions.refusedBefore;

import io.quorate.access.Credentials;
import io.quorate.http.activity.ActivityAction;
import io.quorate.http.activity.HoldersAction;
import io.quorate.http.admin.ConfigActions;
import io.quorate.http.admin.MembersActions;
import io.quorate.http.admin.PromoteAction;
import io.quorate.http.admin.SnapshotAction;
import io.quorate.http.admin.SwitchoverAction;
import io.quorate.http.events.EventsAction;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.BodyRefusal;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Router;
import io.quorate.http.exchange.Routes;
import io.quorate.http.forward.AfterForwarded;
import io.quorate.http.forward.FollowerActions;
import io.quorate.http.forward.Forwarding;
import io.quorate.http.keys.batch.BatchWrite;
import io.quorate.http.keys.batch.ListWrite;
import io.quorate.http.keys.batch.PrefixDelete;
import io.quorate.http.keys.list.FollowerKeyList;
import io.quorate.http.keys.list.LeaderKeyList;
import io.quorate.http.keys.read.FollowerRead;
import io.quorate.http.keys.read.LeaderRead;
import io.quorate.http.keys.write.LeaderWrite;
import io.quorate.http.keys.write.WriteReports;
import io.quorate.http.metrics.MetricsAction;
import io.quorate.http.page.FiguresAction;
import io.quorate.http.page.Page;
import io.quorate.http.peer.ReplicationAction;
import io.quorate.http.status.ArrivalsAction;
import io.quorate.http.status.BackupReport;
import io.quorate.http.status.ConvergenceAction;
import io.quorate.http.status.NodeActions;
import io.quorate.http.status.NodesAction;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.http.usage.UsageAction;
import io.quorate.http.watch.WatchAction;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import org.jspecify.annotations.Nullable;

/** Gives each {@link Route} its action, for one role of a node. */
final class RouteTable {

  static final int MAX_PATCH_BYTES = 16 << 10;

  private final Replica replica;
  private final HttpOptions options;
  private final Credentials credentials;
  private final Budgets budgets;
  private final Forwarding forwarding;
  private final HttpCounts counts;
  private final int maxValueBytes;
  private final NodeActions node;

  /** Dispatches a write again after this node has lost the leadership; null to redirect it. */
  private final @Nullable Action redispatch;

  RouteTable(
      Replica replica,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      Forwarding forwarding) {
    this.replica = replica;
    this.options = options;
    this.credentials = credentials;
    this.budgets = budgets;
    this.forwarding = forwarding;
    this.counts = budgets.counts();
    this.maxValueBytes = options.bodies().maxValueBytes();
    this.node = new NodeActions(replica, credentials);
    this.redispatch = forwarding.always() ? forwarding.currentRole() : null;
  }

  Routes routes() {
    return new Routes(replica, counts, this::match);
  }

  private Routes.Match match(Route route) {
    Action action = actionOfRole(route);
    return Routes.Match.of(
        route,
        route.body() == Route.Body.REFUSED ? new BodyRefusal(action) : action,
        maxBodyBytes(route),
        budget(route));
  }

  private Action actionOfRole(Route route) {
    if (replica instanceof FollowerReplica follower) {
      MemoryAccount bodies =
          route.body() == Route.Body.SETTINGS ? budgets.replicationBodies() : forwarding.bodies();
      return new FollowerActions(follower, forwarding).of(route, bodies, () -> action(route));
    }
    return route.lanes() == Route.Lanes.WRITES
        ? new AfterForwarded(action(route), forwarding)
        : action(route);
  }

  /** The action that responds from this node's own state. */
  private Action action(Route route) {
    return switch (route) {
      case READ_KEY ->
          replica instanceof FollowerReplica follower
              ? new FollowerRead(follower)
              : new LeaderRead(leader());
      case LIST_KEYS ->
          replica instanceof FollowerReplica follower
              ? new FollowerKeyList(follower)
              : new LeaderKeyList(leader());
      case PUT_KEY, DELETE_KEY, RENEW_KEY -> new LeaderWrite(leader(), counts, redispatch);
      case DELETE_PREFIX -> new PrefixDelete(leader(), counts, maxValueBytes, redispatch);
      case BATCH -> new BatchWrite(leader(), counts, maxValueBytes, redispatch);
      case WRITE_LIST -> new ListWrite(leader(), counts, maxValueBytes, redispatch);
      case FIND_WRITE -> new WriteReports(leader());
      case HOLDERS -> new HoldersAction(leader(), budgets.holders());
      case WATCH, WATCH_LIST ->
          new WatchAction(
              replica,
              options.watching(),
              credentials,
              budgets.watches(),
              budgets.events(),
              counts.activity);
      case STATUS -> checkingLeaderFlag(new BackupReport(counts, node::status));
      case NODES -> new NodesAction(replica, credentials, budgets.gatherer());
      case ACTIVITY -> new ActivityAction(replica, counts.activity, budgets.gatherer());
      case EVENTS -> new EventsAction(replica, budgets.gatherer(), budgets.audit());
      case USAGE -> new UsageAction(replica, budgets.scans());
      case DIGEST -> node::digest;
      case METRICS ->
          new MetricsAction(replica, credentials, counts, options.watching().maxWatches());
      case LIVE -> NodeActions::live;
      case READY -> node::ready;
      case CONVERGENCE -> new ConvergenceAction(leader());
      case ARRIVALS -> new ArrivalsAction(leader());
      case CONFIG -> new ConfigActions(leader())::get;
      case CHANGE_CONFIG -> refusedBefore(new ConfigActions(leader())::change);
      case MEMBERS -> new MembersActions(leader())::list;
      case CHANGE_MEMBERS -> refusedBefore(new MembersActions(leader())::change);
      case SWITCHOVER -> refusedBefore(new SwitchoverAction(leader()));
      case PROMOTE -> refusedBefore(new PromoteAction(replica));
      case SNAPSHOT -> checkingLeaderFlag(new SnapshotAction(replica, budgets.snapshots()));
      case ALTER_DATA -> node::alter;
      case CUT_LINK -> node::cut;
      case PAGE -> Page::serve;
      case PAGE_FILE -> Page::serveFile;
      case FIGURES -> new FiguresAction(leader(), credentials, budgets.watches());
      case API_DESCRIPTION -> Page::serveApiDescription;
      case REPLICATION -> new ReplicationAction(replica);
      case UNKNOWN ->
          (Action.Refusing)
              exchange -> exchange.refusal(Router.of(options).rejection(exchange.request()));
    };
  }

  private LeaderReplica leader() {
    if (replica instanceof LeaderReplica leader) {
      return leader;
    }
    throw new IllegalStateException("a route whose action needs the leader must be forwarded");
  }

  private static Action checkingLeaderFlag(Action action) {
    return exchange -> {
      ValidationErrors errors = new ValidationErrors();
      Parameters.flag(exchange.request().query(), QueryParameter.LEADER, errors);
      if (errors.any()) {
        exchange.refuse(errors);
      } else {
        action.handle(exchange);
      }
    };
  }

  private int maxBodyBytes(Route route) {
    return switch (route.body()) {
      case IGNORED, REFUSED, VALUE, ITEMS -> maxValueBytes;
      case WATCHED_KEYS -> WatchAction.MAX_BODY_BYTES;
      case SETTINGS -> MAX_PATCH_BYTES;
      case PEER_MESSAGE -> options.bodies().maxReplicationBytes();
    };
  }

  /** Null if the body is discarded. */
  private @Nullable MemoryAccount budget(Route route) {
    return switch (route.body()) {
      case IGNORED, REFUSED -> null;
      case VALUE, ITEMS, WATCHED_KEYS -> budgets.clientBodies();
      case SETTINGS, PEER_MESSAGE -> budgets.replicationBodies();
    };
  }
}
