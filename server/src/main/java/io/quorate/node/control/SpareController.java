package io.quorate.node.control;
import io.quorate.http.forward.OwnRequest;
import io.quorate.http.forward.LeaderConnections;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.quorate.http.exchange.Paths;
import io.quorate.replication.api.HttpUrl;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a cluster while no leader makes contact with this node, and asks for the place of a node
 * that stays lost. Inside the cluster, it only has a lost learner removed, which would hold up all
 * other changes. It sends what an operator would, so a wrong guess costs a copy of the data and
 * never a write. Owned by the loop of the node's core.
 */
public final class SpareController {

  private static final Logger LOG = LoggerFactory.getLogger(SpareController.class);

  private static final long PAUSE_MILLIS = 1_000;

  /** A node that only restarts keeps its place: it may be away for this many leases. */
  private static final int LOST_LEASES = 5;

  private static final int MOST_LOGGED_CHARACTERS = 400;

  private final List<HttpUrl> cluster;
  private final String ownUrl;
  private final FailureDetector patience;
  private final BooleanSupplier settled;
  private final LeaderConnections connections;
  private final EventLoop loop;

  /** Index of the URL that is asked next. */
  private int turn;

  /** What was logged last. */
  private String said = "";

  /** How many looks in a row have found no leader, up to one for each URL: those are logged. */
  private int inVain;

  /**
   * @param cluster where nodes of the cluster may be; not empty
   * @param ownUrl where they reach this one
   * @param settled whether there is nothing to watch
   */
  public SpareController(
      List<HttpUrl> cluster,
      String ownUrl,
      long leaseNanos,
      BooleanSupplier settled,
      LeaderConnections connections,
      EventLoop loop) {
    this.cluster = List.copyOf(cluster);
    this.ownUrl = ownUrl;
    this.patience =
        new FailureDetector(
            Math.max(1, TimeUnit.NANOSECONDS.toMillis(LOST_LEASES * leaseNanos) / PAUSE_MILLIS));
    this.settled = settled;
    this.connections = connections;
    this.loop = loop;
  }

  /** Looks again and again, for as long as the node runs: it may be replaced itself one day. */
  public void watch() {
    loop.schedule(this::look, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void look() {
    if (settled.getAsBoolean()) {
      patience.reset();
      inVain = 0;
      said = "";
      watch();
    } else {
      ask(cluster.get(turn), this::findLeader);
    }
  }

  /** The leader is asked itself, because a node that forwards passes on no certificate. */
  private void findLeader(String status) {
    HttpUrl leader = StatusView.read(status).leader();
    if (leader == null) {
      askNext(cluster.get(turn) + " knows no leader");
    } else {
      ask(leader, its -> judge(leader, StatusView.read(its)));
    }
  }

  private void judge(HttpUrl leader, StatusView sight) {
    if (sight.followers() == null) {
      askNext(leader + " no longer leads");
      return;
    }
    inVain = 0;
    StatusView.Follower missed = sight.lostFor(ownUrl).orElse(null);
    if (missed == null) {
      patience.reset();
      if (!sight.has(ownUrl)) {
        say("no place is free in the cluster of " + leader);
      }
    }
    if (missed != null && patience.endsWith(sight.epoch(), missed.url())) {
      replace(leader, missed);
    } else {
      watch();
    }
  }

  private void replace(HttpUrl leader, StatusView.Follower missed) {
    QueryStringEncoder order = new QueryStringEncoder(Paths.MEMBERS);
    order.addParam("remove", missed.url());
    if (!missed.learns()) {
      order.addParam("add", ownUrl);
    }
    // If this node needs longer to catch up, the leader goes on by itself.
    order.addParam("timeout", OwnRequest.LIMIT_SECONDS / 2 + "s");
    new OwnRequest(
            HttpMethod.POST,
            leader.path() + order,
            "",
            (status, body) -> {
              if (status.equals(HttpResponseStatus.CONFLICT)) {
                patience.refused();
              }
              String asked = missed.learns() ? "asked to give up " : "asked for the place of ";
              say(asked + missed.url() + ": " + shown(status, body));
              watch();
            })
        .send(leader.toString(), connections, loop);
  }

  private void ask(HttpUrl node, Consumer<String> then) {
    new OwnRequest(
            HttpMethod.GET,
            node.path() + Paths.STATUS,
            "",
            (status, body) -> {
              if (status.equals(HttpResponseStatus.OK)) {
                then.accept(body);
              } else {
                askNext(node + ": " + shown(status, body));
              }
            })
        .send(node.toString(), connections, loop);
  }

  private void askNext(String why) {
    if (inVain < cluster.size()) {
      inVain++;
      say(why);
    }
    turn = (turn + 1) % cluster.size();
    watch();
  }

  private static String shown(HttpResponseStatus status, String body) {
    String line = body.lines().findFirst().orElse("");
    return status.code() + " " + line.substring(0, Math.min(line.length(), MOST_LOGGED_CHARACTERS));
  }

  private void say(String news) {
    if (!news.equals(said)) {
      said = news;
      LOG.info("SPARE_FOR: {}", news);
    }
  }
}
