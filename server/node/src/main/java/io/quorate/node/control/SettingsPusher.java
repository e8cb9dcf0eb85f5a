package io.quorate.node.control;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.cluster.Failover;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.exchange.Route;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.LeaderSearch;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes the settings whose variables were changed on the configured leader to the current leader.
 * Restarting the configured leader with new values thus changes them even if another node has been
 * elected. Confined to one event loop.
 */
public final class SettingsPusher {

  private static final Logger LOG = LoggerFactory.getLogger(SettingsPusher.class);

  private static final long POLL_INTERVAL_MILLIS = 100;

  /** Statuses after which a retry is pointless. */
  private static final Set<HttpResponseStatus> PERMANENT_FAILURES =
      Set.of(
          HttpResponseStatus.BAD_REQUEST,
          HttpResponseStatus.UNAUTHORIZED,
          HttpResponseStatus.FORBIDDEN,
          HttpResponseStatus.UPGRADE_REQUIRED);

  private final String patch;
  private final Runnable onDone;
  private final String ownUrl;
  private final Failover failover;
  private final LeaderSearch search;
  private final LeaderConnections connections;
  private final EventLoop loop;

  /**
   * @param onDone called once the settings are applied or refused
   * @param ownUrl where other nodes reach this one
   */
  public SettingsPusher(
      SettingsOverride override,
      Runnable onDone,
      String ownUrl,
      Failover failover,
      LeaderSearch search,
      LeaderConnections connections,
      EventLoop loop) {
    Membership settings = override.configured();
    this.onDone = onDone;
    this.patch =
        new String(
            JsonText.object(
                json -> {
                  if (override.quorum()
                      && Membership.isMajority(settings.writeQuorum(), settings.others().size())) {
                    json.writeStringField("write_quorum", "majority");
                  } else if (override.quorum()) {
                    json.writeNumberField("write_quorum", settings.writeQuorum());
                  }
                  ZoneSettings zones = settings.zoning().settings();
                  if (override.writeZones()) {
                    json.writeNumberField("write_zones", zones.writeZones());
                  }
                  if (override.leaderZone()) {
                    json.writeStringField(
                        "leader_zone", zones.leaderZone().isEmpty() ? null : zones.leaderZone());
                  }
                  if (override.delays()) {
                    JsonText.millis(json, "min_delay_ms", settings.minDelayNanos());
                    JsonText.millis(json, "max_delay_ms", settings.maxDelayNanos());
                  }
                }),
            StandardCharsets.UTF_8);
    this.ownUrl = ownUrl;
    this.failover = failover;
    this.search = search;
    this.connections = connections;
    this.loop = loop;
  }

  /** Sends the settings as soon as a leader is known, unless this node is the leader. */
  public void schedulePush() {
    loop.schedule(this::poll, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    Optional<LeaderAddress> found = search.found();
    if (found.isEmpty()) {
      schedulePush();
      return;
    }
    String url = found.get().peerUrl();
    if (url != null && HttpUrl.areSame(url, ownUrl)) {
      onDone.run();
    } else if (url == null || !failover.isAutomatic()) {
      LOG.warn(
          "another node leads, so this node's settings are not applied; send it PATCH /v1/config with {}",
          patch);
      onDone.run();
    } else {
      new InternalRequest(
              HttpMethod.PATCH,
              Route.CONFIG.path(),
              patch,
              (status, body) -> onResponse(url, status, body))
          .send(url, connections, loop);
    }
  }

  private void onResponse(String leaderUrl, HttpResponseStatus status, String body) {
    if (status.equals(HttpResponseStatus.OK)) {
      LOG.info("leader {} adopted this node's settings: {}", leaderUrl, body);
      onDone.run();
    } else if (PERMANENT_FAILURES.contains(status)) {
      LOG.warn("leader {} refused this node's settings: {}", leaderUrl, body);
      onDone.run();
    } else {
      schedulePush(); // the target is no longer the leader, or could not commit them
    }
  }
}
