package io.quorate.node.control;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.quorate.cluster.HttpUrl;
import io.quorate.http.exchange.Route;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls a cluster while no leader contacts this node, and requests to replace a member that stays
 * unreachable. Once this node is a member, the controller only requests the removal of a failed
 * learner, which would block all other membership changes. The requests are those an operator would
 * send, so a false positive costs a copy of the data but never a write. Confined to the core's
 * event loop.
 */
public final class SpareController {

  private static final Logger LOG = LoggerFactory.getLogger(SpareController.class);

  private static final long POLL_INTERVAL_MILLIS = 1_000;

  /** A node may be down for this many read leases, so that a restart does not get it replaced. */
  private static final int LOST_READ_LEASES = 5;

  private static final int MAX_LOGGED_CHARACTERS = 400;

  private final List<HttpUrl> cluster;
  private final String ownUrl;
  private final FailureDetector failureDetector;
  private final BooleanSupplier settled;
  private final LeaderConnections connections;
  private final EventLoop loop;

  /** Index of the URL to poll next. */
  private int urlIndex;

  /** The last message logged, to suppress repeats. */
  private String lastLogged = "";

  /** Consecutive polls that found no leader. Capped at one per URL; only those are logged. */
  private int failedPolls;

  /**
   * @param cluster URLs at which to try the cluster; not empty
   * @param ownUrl where other nodes reach this one
   * @param settled whether polling is currently unnecessary
   */
  public SpareController(
      List<HttpUrl> cluster,
      String ownUrl,
      long readLeaseNanos,
      BooleanSupplier settled,
      LeaderConnections connections,
      EventLoop loop) {
    this.cluster = List.copyOf(cluster);
    this.ownUrl = ownUrl;
    this.failureDetector =
        new FailureDetector(
            Math.max(
                1,
                TimeUnit.NANOSECONDS.toMillis(LOST_READ_LEASES * readLeaseNanos)
                    / POLL_INTERVAL_MILLIS));
    this.settled = settled;
    this.connections = connections;
    this.loop = loop;
  }

  /** Polls for as long as the node runs, because this node may itself be replaced later. */
  public void schedulePoll() {
    loop.schedule(this::poll, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    if (settled.getAsBoolean()) {
      failureDetector.reset();
      failedPolls = 0;
      lastLogged = "";
      schedulePoll();
    } else {
      fetchStatus(cluster.get(urlIndex), this::findLeader);
    }
  }

  /** Queries the leader directly, because a follower of 2.0 does not relay client certificates. */
  private void findLeader(String status) {
    StatusView view = StatusView.read(status);
    HttpUrl leader = view.leader();
    if (leader == null) {
      tryNextUrl(cluster.get(urlIndex) + " knows no leader");
    } else {
      verifyLeader(leader, view.clusterId());
    }
  }

  /**
   * From this machine, an advertised URL may lead to another cluster. That cluster must get neither
   * the cluster token nor a request to change its members.
   */
  private void verifyLeader(HttpUrl leader, String clusterId) {
    new InternalRequest(
            HttpMethod.GET,
            leader.path() + Route.STATUS.path(),
            "",
            (status, body) -> {
              String found = StatusView.read(body).clusterId();
              // The 401 of a node without a cluster ID names no cluster.
              if (found.isEmpty()
                  ? status.equals(HttpResponseStatus.UNAUTHORIZED)
                  : found.equals(clusterId)) {
                fetchStatus(leader, own -> onLeaderStatus(leader, StatusView.read(own)));
              } else if (found.isEmpty()) {
                tryNextUrl(leader + ": " + summarize(status, body));
              } else {
                tryNextUrl(leader + " belongs to another cluster; correct ADVERTISE_URL");
              }
            })
        .anonymously()
        .send(leader.toString(), connections, loop);
  }

  private void onLeaderStatus(HttpUrl leader, StatusView view) {
    if (view.followers() == null) {
      tryNextUrl(leader + " no longer leads");
      return;
    }
    failedPolls = 0;
    StatusView.Follower suspect = view.removalCandidate(ownUrl).orElse(null);
    if (suspect == null) {
      failureDetector.reset();
      if (!view.hasFollower(ownUrl)) {
        logOnce("no node needs replacing in the cluster of " + leader);
      }
    }
    if (suspect != null && hasFailed(view.epoch(), suspect)) {
      replace(leader, suspect);
    } else {
      schedulePoll();
    }
  }

  private boolean hasFailed(long epoch, StatusView.Follower suspect) {
    return suspect.starting()
        ? failureDetector.recordStarting(epoch, suspect.url())
        : failureDetector.recordMiss(epoch, suspect.url());
  }

  private void replace(HttpUrl leader, StatusView.Follower suspect) {
    QueryStringEncoder request = new QueryStringEncoder(Route.MEMBERS.path());
    request.addParam("remove", suspect.url());
    if (!suspect.learner()) {
      request.addParam("add", ownUrl);
    }
    // If this node needs longer to catch up, the leader continues the change after the timeout.
    request.addParam("timeout", InternalRequest.TIMEOUT_SECONDS / 2 + "s");
    new InternalRequest(
            HttpMethod.POST,
            leader.path() + request,
            "",
            (status, body) -> {
              if (status.equals(HttpResponseStatus.CONFLICT)) {
                failureDetector.backOff();
              }
              String action =
                  suspect.learner() ? "requested removal of learner " : "requested to replace ";
              logOnce(action + suspect.url() + ": " + summarize(status, body));
              schedulePoll();
            })
        .send(leader.toString(), connections, loop);
  }

  private void fetchStatus(HttpUrl node, Consumer<String> then) {
    new InternalRequest(
            HttpMethod.GET,
            node.path() + Route.STATUS.path(),
            "",
            (status, body) -> {
              if (status.equals(HttpResponseStatus.OK)) {
                then.accept(body);
              } else {
                tryNextUrl(node + ": " + summarize(status, body));
              }
            })
        .send(node.toString(), connections, loop);
  }

  private void tryNextUrl(String reason) {
    if (failedPolls < cluster.size()) {
      failedPolls++;
      logOnce(reason);
    }
    urlIndex = (urlIndex + 1) % cluster.size();
    schedulePoll();
  }

  private static String summarize(HttpResponseStatus status, String body) {
    String line = body.lines().findFirst().orElse("");
    return status.code() + " " + line.substring(0, Math.min(line.length(), MAX_LOGGED_CHARACTERS));
  }

  private void logOnce(String message) {
    if (!message.equals(lastLogged)) {
      lastLogged = message;
      LOG.info("SPARE_FOR: {}", message);
    }
  }
}
