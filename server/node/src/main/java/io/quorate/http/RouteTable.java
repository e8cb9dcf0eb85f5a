package io.quorate.http;

import io.netty.handler.codec.http.HttpMethod;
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
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Routes;
import io.quorate.http.forward.AfterForwarded;
import io.quorate.http.forward.ForwardIfRemoved;
import io.quorate.http.forward.ForwardOrRedirect;
import io.quorate.http.forward.ForwardToLeader;
import io.quorate.http.forward.Forwarding;
import io.quorate.http.forward.LocalOrLeader;
import io.quorate.http.forward.RedirectToLeader;
import io.quorate.http.keys.batch.BatchWrite;
import io.quorate.http.keys.batch.ListWrite;
import io.quorate.http.keys.batch.PrefixDelete;
import io.quorate.http.keys.condition.UnsupportedConditions;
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
import io.quorate.http.usage.UsageAction;
import io.quorate.http.watch.WatchAction;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The routes of each role. */
final class RouteTable {

  static final int MAX_PATCH_BYTES = 16 << 10;

  private RouteTable() {}

  /**
   * @param forwarding null if clients are always redirected to the leader
   */
  static Routes forLeader(
      LeaderReplica leader,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      @Nullable Forwarding forwarding) {
    Action currentRole =
        forwarding == null || !forwarding.always() ? null : forwarding.currentRole();
    ConfigActions config = new ConfigActions(leader);
    MembersActions members = new MembersActions(leader);
    UnaryOperator<Action> inOrder =
        action -> forwarding == null ? action : new AfterForwarded(action, forwarding);
    Action write = inOrder.apply(new LeaderWrite(leader, budgets.counts(), currentRole));
    Action batch =
        inOrder.apply(
            new BatchWrite(
                leader, budgets.counts(), options.bodies().maxValueBytes(), currentRole));
    Action list =
        inOrder.apply(
            new ListWrite(leader, budgets.counts(), options.bodies().maxValueBytes(), currentRole));
    MemoryAccount bodies = budgets.clientBodies();
    return commonRoutes(leader, options, credentials, budgets, null)
        .get(Paths.KEYS, Permission.READ_KEY, new LeaderRead(leader))
        .get(Paths.KEY_LIST, Permission.READ_KEYS, new LeaderKeyList(leader))
        .withBody(
            HttpMethod.PUT,
            Paths.KEYS,
            Permission.WRITE_KEY,
            write,
            options.bodies().maxValueBytes(),
            bodies)
        .on(HttpMethod.DELETE, Paths.KEYS, Permission.WRITE_KEY, write)
        .on(HttpMethod.PATCH, Paths.KEYS, Permission.WRITE_KEY, write)
        .on(
            HttpMethod.DELETE,
            Paths.KEY_LIST,
            Permission.WRITE_KEYS,
            inOrder.apply(
                new PrefixDelete(
                    leader, budgets.counts(), options.bodies().maxValueBytes(), currentRole)))
        .withBody(
            HttpMethod.POST,
            Paths.BATCH,
            Permission.READ_FOUND_KEY,
            batch,
            options.bodies().maxValueBytes(),
            bodies)
        .withBody(
            HttpMethod.POST,
            Paths.WRITE_LIST,
            Permission.WRITE_FOUND_KEYS,
            list,
            options.bodies().maxValueBytes(),
            bodies)
        .get(Paths.WRITES, Permission.READ_FOUND_KEY, new WriteReports(leader))
        .get(Paths.HOLDERS, Permission.READ_FOUND_KEY, new HoldersAction(leader, budgets.holders()))
        .get(Paths.CONVERGENCE, Permission.READ_ALL, new ConvergenceAction(leader))
        .get(Paths.ARRIVALS, Permission.METRICS, new ArrivalsAction(leader))
        .get(Paths.CONFIG, Permission.METRICS, config::get)
        .withBody(
            HttpMethod.PATCH,
            Paths.CONFIG,
            Permission.ADMIN,
            UnsupportedConditions.refusedBefore(config::change),
            MAX_PATCH_BYTES,
            budgets.replicationBodies())
        .on(
            HttpMethod.POST,
            Paths.SWITCHOVER,
            Permission.ADMIN,
            UnsupportedConditions.refusedBefore(new SwitchoverAction(leader)))
        .get(Paths.MEMBERS, Permission.METRICS, members::list)
        .on(
            HttpMethod.POST,
            Paths.MEMBERS,
            Permission.ADMIN,
            UnsupportedConditions.refusedBefore(members::change))
        .get(
            Paths.FIGURES,
            Permission.METRICS,
            new FiguresAction(leader, credentials, budgets.watches()));
  }

  /**
   * @param forwarding null if clients are always redirected to the leader
   */
  static Routes forFollower(
      FollowerReplica follower,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      @Nullable Forwarding forwarding) {
    RedirectToLeader redirect = new RedirectToLeader(follower);
    Action toLeader = redirect;
    Action changeConfig = redirect;
    Action alwaysForward = redirect;
    // During a membership change this node remains the effective leader, so requests wait for its
    // next epoch instead of being redirected.
    boolean reconfiguring = follower.isReconfiguring();
    if (forwarding != null) {
      ForwardToLeader forward =
          new ForwardToLeader(follower, forwarding.queues(), forwarding.bodies());
      ForwardToLeader forwardConfig =
          new ForwardToLeader(follower, forwarding.queues(), budgets.replicationBodies());
      boolean always = forwarding.always() || reconfiguring;
      toLeader = always ? forward : new ForwardOrRedirect(redirect, forward);
      changeConfig = always ? forwardConfig : new ForwardOrRedirect(redirect, forwardConfig);
      alwaysForward = forward;
    }
    int maxBodyBytes = options.bodies().maxValueBytes();
    MemoryAccount bodies = forwarding == null ? null : budgets.clientBodies();
    Action read = new FollowerRead(follower, toLeader);
    Action list = new FollowerKeyList(follower, toLeader);
    if (reconfiguring) {
      read = toLeader;
      list = toLeader;
    } else if (forwarding != null && forwarding.always()) {
      read = new ForwardIfRemoved(follower, read, toLeader);
      list = new ForwardIfRemoved(follower, list, toLeader);
    }
    return commonRoutes(follower, options, credentials, budgets, alwaysForward)
        .get(Paths.KEYS, Permission.READ_KEY, read)
        .get(Paths.KEY_LIST, Permission.READ_KEYS, list)
        .withBody(HttpMethod.PUT, Paths.KEYS, Permission.WRITE_KEY, toLeader, maxBodyBytes, bodies)
        .on(HttpMethod.DELETE, Paths.KEYS, Permission.WRITE_KEY, toLeader)
        .on(HttpMethod.PATCH, Paths.KEYS, Permission.WRITE_KEY, toLeader)
        .on(HttpMethod.DELETE, Paths.KEY_LIST, Permission.WRITE_KEYS, toLeader)
        .withBody(
            HttpMethod.POST, Paths.BATCH, Permission.READ_FOUND_KEY, toLeader, maxBodyBytes, bodies)
        .withBody(
            HttpMethod.POST,
            Paths.WRITE_LIST,
            Permission.WRITE_FOUND_KEYS,
            toLeader,
            maxBodyBytes,
            bodies)
        .get(Paths.WRITES, Permission.READ_FOUND_KEY, toLeader)
        .get(Paths.HOLDERS, Permission.READ_FOUND_KEY, alwaysForward)
        .get(Paths.CONVERGENCE, Permission.READ_ALL, toLeader)
        .get(Paths.ARRIVALS, Permission.METRICS, toLeader)
        .get(Paths.CONFIG, Permission.METRICS, toLeader)
        .withBody(
            HttpMethod.PATCH,
            Paths.CONFIG,
            Permission.ADMIN,
            changeConfig,
            maxBodyBytes,
            forwarding == null ? null : budgets.replicationBodies())
        .on(HttpMethod.POST, Paths.SWITCHOVER, Permission.ADMIN, toLeader)
        .get(Paths.MEMBERS, Permission.METRICS, toLeader)
        .on(HttpMethod.POST, Paths.MEMBERS, Permission.ADMIN, toLeader)
        // EventSource cannot set the opt-in header or follow the redirect.
        .get(Paths.FIGURES, Permission.METRICS, alwaysForward);
  }

  /**
   * @param toLeader null on the leader
   */
  private static Routes commonRoutes(
      Replica replica,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      @Nullable Action toLeader) {
    UnaryOperator<Action> orLeader =
        local -> new LocalOrLeader(local, toLeader == null ? local : toLeader);
    NodeActions node = new NodeActions(replica, credentials);
    WatchAction watch =
        new WatchAction(
            replica,
            options.watching(),
            credentials,
            budgets.watches(),
            budgets.events(),
            budgets.counts().activity);
    Routes routes =
        new Routes(options.bodies().maxValueBytes(), budgets.counts())
            .servedBy(replica)
            .withBody(
                HttpMethod.POST,
                Paths.REPLICATION,
                Permission.NODE,
                new ReplicationAction(replica),
                options.bodies().maxReplicationBytes(),
                budgets.replicationBodies())
            .get(
                Paths.STATUS,
                Permission.METRICS,
                orLeader.apply(new BackupReport(budgets.counts(), node::status)))
            .get(
                Paths.NODES,
                Permission.METRICS,
                new NodesAction(replica, credentials, budgets.gatherer()))
            .get("/v1/digest", Permission.READ_ALL, node::digest)
            .get(
                Paths.EVENTS,
                Permission.METRICS,
                new EventsAction(replica, budgets.gatherer(), budgets.audit()))
            .get(Paths.USAGE, Permission.READ_KEYS, new UsageAction(replica, budgets.scans()))
            .get(Paths.LIVE, Permission.NOTHING, NodeActions::live)
            .get(Paths.READY, Permission.NOTHING, node::ready)
            .get(
                "/metrics",
                Permission.METRICS,
                new MetricsAction(
                    replica, credentials, budgets.counts(), options.watching().maxWatches()))
            .get("/openapi.yaml", Permission.NOTHING, Page::serveApiDescription)
            .at("/", Permission.METRICS, Page::serve)
            .get(Page.FILES, Permission.NOTHING, Page::serveFile)
            .on(
                HttpMethod.POST,
                Paths.PROMOTE,
                Permission.ADMIN,
                UnsupportedConditions.refusedBefore(new PromoteAction(replica)))
            .get(
                Paths.SNAPSHOT,
                Permission.ADMIN,
                orLeader.apply(new SnapshotAction(replica, budgets.snapshots())))
            .get(
                Paths.ACTIVITY,
                Permission.READ_FOUND_KEY,
                new ActivityAction(replica, budgets.counts().activity, budgets.gatherer()))
            .get(Paths.WATCH, Permission.READ_FOUND_KEY, watch)
            .withBody(
                HttpMethod.POST,
                Paths.WATCH,
                Permission.READ_FOUND_KEY,
                watch,
                WatchAction.MAX_BODY_BYTES,
                budgets.clientBodies());
    return options.faultInjection()
        ? routes
            .on(HttpMethod.POST, "/v1/test/alter", Permission.ADMIN, node::alter)
            .on(HttpMethod.POST, "/v1/test/link", Permission.ADMIN, node::cut)
        : routes;
  }
}
