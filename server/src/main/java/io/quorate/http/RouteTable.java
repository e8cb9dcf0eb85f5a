package io.quorate.http;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Credentials;
import io.quorate.http.admin.ApiDescription;
import io.quorate.http.admin.ConfigActions;
import io.quorate.http.admin.ConvergenceAction;
import io.quorate.http.admin.MembersActions;
import io.quorate.http.admin.MetricsAction;
import io.quorate.http.admin.NodeActions;
import io.quorate.http.admin.PromoteAction;
import io.quorate.http.admin.ReplicationAction;
import io.quorate.http.admin.SnapshotAction;
import io.quorate.http.admin.SwitchoverAction;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Needs;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.exchange.Routes;
import io.quorate.http.forward.AsAsked;
import io.quorate.http.forward.ForwardToLeader;
import io.quorate.http.forward.Forwarding;
import io.quorate.http.keys.BatchWrite;
import io.quorate.http.keys.FollowerRead;
import io.quorate.http.keys.KeyListOfFollower;
import io.quorate.http.keys.KeyListOfLeader;
import io.quorate.http.keys.LeaderRead;
import io.quorate.http.keys.LeaderWrite;
import io.quorate.http.keys.ToLeader;
import io.quorate.http.keys.WriteReports;
import io.quorate.http.page.FiguresAction;
import io.quorate.http.page.Page;
import io.quorate.http.watch.WatchAction;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import org.jspecify.annotations.Nullable;

/** The routes of each role. */
final class RouteTable {

  static final int MAX_PATCH_BYTES = 16 << 10;

  private RouteTable() {}

  /**
   * @param forwarding null if clients are always redirected to the leader
   */
  static Routes byLeader(
      LeaderReplica leader,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      @Nullable Forwarding forwarding) {
    Action currentRole =
        forwarding == null || !forwarding.always() ? null : forwarding.presentRole();
    ConfigActions config = new ConfigActions(leader);
    MembersActions members = new MembersActions(leader);
    LeaderWrite write = new LeaderWrite(leader, budgets.counts(), currentRole);
    BatchWrite batch =
        new BatchWrite(leader, budgets.counts(), options.maxValueBytes(), currentRole);
    ReceivedBytes bodies = budgets.clientBodies();
    return commonRoutes(leader, options, credentials, budgets)
        .get(Paths.KEYS, Needs.READ_KEY, new LeaderRead(leader))
        .get(Paths.KEY_LIST, Needs.READ_KEYS, new KeyListOfLeader(leader))
        .taking(HttpMethod.PUT, Paths.KEYS, Needs.WRITE_KEY, write, options.maxValueBytes(), bodies)
        .on(HttpMethod.DELETE, Paths.KEYS, Needs.WRITE_KEY, write)
        .taking(
            HttpMethod.POST,
            Paths.BATCH,
            Needs.WRITE_FOUND_KEYS,
            batch,
            options.maxValueBytes(),
            bodies)
        .get(Paths.WRITES, Needs.READ_FOUND_KEY, new WriteReports(leader))
        .get(Paths.CONVERGENCE, Needs.READ_ALL, new ConvergenceAction(leader))
        .get(Paths.CONFIG, Needs.METRICS, config::show)
        .taking(
            HttpMethod.PATCH, Paths.CONFIG, Needs.ADMIN, config::change, MAX_PATCH_BYTES, bodies)
        .on(HttpMethod.POST, Paths.SWITCHOVER, Needs.ADMIN, new SwitchoverAction(leader))
        .get(Paths.MEMBERS, Needs.METRICS, members::show)
        .on(HttpMethod.POST, Paths.MEMBERS, Needs.ADMIN, members::change)
        .get(
            Paths.FIGURES,
            Needs.METRICS,
            new FiguresAction(leader, credentials, budgets.watches()));
  }

  /**
   * @param forwarding null if clients are always redirected to the leader
   */
  static Routes byFollower(
      FollowerReplica follower,
      HttpOptions options,
      Credentials credentials,
      Budgets budgets,
      @Nullable Forwarding forwarding) {
    ToLeader redirect = new ToLeader(follower);
    Action toLeader = redirect;
    Action figures = redirect;
    // During a membership change this node remains the effective leader, so requests wait for its
    // next epoch instead of being redirected.
    boolean reconfiguring = follower.leadsOn();
    if (forwarding != null) {
      ForwardToLeader forward =
          new ForwardToLeader(follower, forwarding.connections(), forwarding.bodies());
      toLeader = forwarding.always() || reconfiguring ? forward : new AsAsked(redirect, forward);
      figures = forward; // EventSource cannot set the opt-in header or follow the redirect
    }
    int maxBodyBytes = options.maxValueBytes();
    ReceivedBytes bodies = forwarding == null ? null : budgets.clientBodies();
    return commonRoutes(follower, options, credentials, budgets)
        .get(Paths.KEYS, Needs.READ_KEY, reconfiguring ? toLeader : new FollowerRead(follower, toLeader))
        .get(
            Paths.KEY_LIST,
            Needs.READ_KEYS,
            reconfiguring ? toLeader : new KeyListOfFollower(follower, toLeader))
        .taking(HttpMethod.PUT, Paths.KEYS, Needs.WRITE_KEY, toLeader, maxBodyBytes, bodies)
        .on(HttpMethod.DELETE, Paths.KEYS, Needs.WRITE_KEY, toLeader)
        .taking(HttpMethod.POST, Paths.BATCH, Needs.WRITE_FOUND_KEYS, toLeader, maxBodyBytes, bodies)
        .get(Paths.WRITES, Needs.READ_FOUND_KEY, toLeader)
        .get(Paths.CONVERGENCE, Needs.READ_ALL, toLeader)
        .get(Paths.CONFIG, Needs.METRICS, toLeader)
        .taking(HttpMethod.PATCH, Paths.CONFIG, Needs.ADMIN, toLeader, maxBodyBytes, bodies)
        .on(HttpMethod.POST, Paths.SWITCHOVER, Needs.ADMIN, toLeader)
        .get(Paths.MEMBERS, Needs.METRICS, toLeader)
        .on(HttpMethod.POST, Paths.MEMBERS, Needs.ADMIN, toLeader)
        .get(Paths.FIGURES, Needs.METRICS, figures);
  }

  private static Routes commonRoutes(
      Replica replica, HttpOptions options, Credentials credentials, Budgets budgets) {
    NodeActions node = new NodeActions(replica, credentials);
    Routes routes =
        new Routes(options.maxValueBytes(), budgets.counts())
            .taking(
                HttpMethod.POST,
                Paths.REPLICATION,
                Needs.NODE,
                new ReplicationAction(replica),
                options.maxReplicationBytes(),
                budgets.replicationBodies())
            .get(Paths.STATUS, Needs.METRICS, node::status)
            .get("/v1/digest", Needs.READ_ALL, node::digest)
            .get(Paths.LIVE, Needs.NOTHING, NodeActions::live)
            .get(Paths.READY, Needs.NOTHING, node::ready)
            .get(
                "/metrics",
                Needs.METRICS,
                new MetricsAction(replica, credentials, budgets.counts()))
            .get("/openapi.yaml", Needs.NOTHING, ApiDescription::show)
            .at("/", Needs.METRICS, Page::show)
            .get(Page.FILES, Needs.NOTHING, Page::showFile)
            .on(HttpMethod.POST, Paths.PROMOTE, Needs.ADMIN, new PromoteAction(replica))
            .get(Paths.SNAPSHOT, Needs.ADMIN, new SnapshotAction(replica, budgets.snapshots()))
            .get(
                Paths.WATCH,
                Needs.READ_KEYS,
                new WatchAction(
                    replica, options.watching(), credentials, budgets.watches(), budgets.events()));
    return options.testDoor()
        ? routes
            .on(HttpMethod.POST, "/v1/test/alter", Needs.ADMIN, node::alter)
            .on(HttpMethod.POST, "/v1/test/link", Needs.ADMIN, node::cut)
        : routes;
  }
}
