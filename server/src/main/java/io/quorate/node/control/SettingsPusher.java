package io.quorate.node.control;
import io.quorate.http.forward.OwnRequest;
import io.quorate.http.forward.LeaderConnections;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.data.Membership;
import io.quorate.http.exchange.Paths;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.Failover;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.Settings;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The write quorum and the delays that the configured leader was started with. If the nodes have
 * elected another leader meanwhile, that one takes them over, so that a restart with other values
 * changes them whoever leads. Owned by one loop.
 */
public final class SettingsPusher {

  private static final Logger LOG = LoggerFactory.getLogger(SettingsPusher.class);

  private static final long PAUSE_MILLIS = 100;

  /** After these, asking again does not help. */
  private static final Set<HttpResponseStatus> REFUSALS =
      Set.of(
          HttpResponseStatus.BAD_REQUEST,
          HttpResponseStatus.UNAUTHORIZED,
          HttpResponseStatus.FORBIDDEN,
          HttpResponseStatus.UPGRADE_REQUIRED);

  private final String patch;
  private final String ownUrl;
  private final Failover failover;
  private final LeaderSearch search;
  private final LeaderConnections connections;
  private final EventLoop loop;

  /**
   * @param followers how many the settings were made for: a majority of them stays a majority
   * @param ownUrl where other nodes reach this one
   */
  public SettingsPusher(
      Settings settings,
      int followers,
      String ownUrl,
      Failover failover,
      LeaderSearch search,
      LeaderConnections connections,
      EventLoop loop) {
    this.patch =
        new String(
            JsonText.object(
                json -> {
                  if (Membership.isMajority(settings.writeQuorum(), followers)) {
                    json.writeStringField("write_quorum", "majority");
                  } else {
                    json.writeNumberField("write_quorum", settings.writeQuorum());
                  }
                  JsonText.millis(json, "min_delay_ms", settings.minDelayNanos());
                  JsonText.millis(json, "max_delay_ms", settings.maxDelayNanos());
                }),
            StandardCharsets.UTF_8);
    this.ownUrl = ownUrl;
    this.failover = failover;
    this.search = search;
    this.connections = connections;
    this.loop = loop;
  }

  /** Tells the leader as soon as there is one, unless it is this node. */
  public void tell() {
    loop.schedule(this::look, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void look() {
    Optional<LeaderAddress> found = search.found();
    if (found.isEmpty()) {
      tell();
      return;
    }
    String url = found.get().forNodes();
    if (url != null && !HttpUrl.areSame(url, ownUrl) && failover.isAutomatic()) {
      new OwnRequest(
              HttpMethod.PATCH, Paths.CONFIG, patch, (status, body) -> told(url, status, body))
          .send(url, connections, loop);
    }
  }

  private void told(String asked, HttpResponseStatus status, String body) {
    if (status.equals(HttpResponseStatus.OK)) {
      LOG.info("{} leads, and takes over this node's settings: {}", asked, body);
    } else if (REFUSALS.contains(status)) {
      LOG.warn("{} leads, and does not take over this node's settings: {}", asked, body);
    } else {
      tell(); // it no longer leads
    }
  }
}
