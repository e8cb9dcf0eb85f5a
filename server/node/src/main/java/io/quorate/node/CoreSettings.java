package io.quorate.node;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.WallClock;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.node.config.NodeConfig;
import io.quorate.replication.api.Role;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Derives the settings of the core from the node's configuration. */
final class CoreSettings {

  private CoreSettings() {}

  /**
   * @param earlierReadLeaseNanos the read lease that an earlier process of this node promised; 0
   *     for none
   * @param failover whether automatic failover is currently enabled
   * @param nodeUrl where other nodes reach this one
   */
  static NodeSettings of(
      NodeConfig config,
      long incarnation,
      long earlierReadLeaseNanos,
      BooleanSupplier failover,
      String nodeUrl,
      WallClock wall,
      SecureRandom random) {
    boolean durable = config.dataDirectory().isPresent();
    long readLeaseNanos = durable ? config.readLeaseNanos() : 0;
    return new NodeSettings(
        new ProcessIdentity(incarnation, random.nextLong()),
        config.role() == Role.LEADER ? cluster(config, nodeUrl) : null,
        config.settings().writeQuorum(),
        durable,
        failover,
        config.minWriteQuorum(),
        readLeaseNanos,
        Math.max(readLeaseNanos, earlierReadLeaseNanos),
        config.availability(),
        config.limits(),
        wall,
        random::nextLong,
        config.zone(),
        clientAccess(config));
  }

  private static ClientAccess clientAccess(NodeConfig config) {
    if (config.credentials().accounts() != null) {
      return ClientAccess.SECURED;
    }
    return config.unsecuredStart() == UnsecuredStart.REFUSE
        ? ClientAccess.UNAUTHENTICATED
        : ClientAccess.UNSPECIFIED;
  }

  /** The initial membership, with the leader first. */
  static Membership cluster(NodeConfig config, String nodeUrl) {
    List<String> urls = new ArrayList<>();
    urls.add(nodeUrl);
    config.followerUrls().forEach(url -> urls.add(url.toString()));
    Settings settings = config.settings();
    return new Membership(
            urls, 0, settings.writeQuorum(), settings.minDelayNanos(), settings.maxDelayNanos())
        .with(settings.zones());
  }
}
