package io.quorate.node.config;

import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.state.NodeState;
import io.quorate.log.offline.Restore;
import io.quorate.replication.api.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the membership stored in the data directory with the configured one. */
public final class StoredMembers {

  private static final Logger LOG = LoggerFactory.getLogger(StoredMembers.class);

  private StoredMembers() {}

  /**
   * Whether the configured list, and with it the write quorum, is ignored because its length
   * differs from the stored one.
   */
  public static boolean ignoresList(NodeConfig config, NodeState state) {
    Membership stored = state.isUninitialised() ? null : state.membership();
    return stored != null
        && stored.config().epoch() == 0
        && stored.others().size() != config.followerUrls().size();
  }

  private static void compareWithBackup(NodeConfig config, String nodeUrl) {
    List<String> configured =
        Stream.concat(Stream.of(nodeUrl), config.followerUrls().stream().map(HttpUrl::toString))
            .toList();
    config
        .dataDirectory()
        .flatMap(
            directory -> BackupMembers.difference(Restore.membersOfBackup(directory), configured))
        .ifPresent(
            difference ->
                LOG.warn(
                    "{}; unless that is intended, correct CLUSTER_URLS or FOLLOWER_URLS, empty each DATA_DIR, and restore again",
                    difference));
  }

  /**
   * Returns why the node must not start with these variables, and logs a warning if they are
   * ignored.
   *
   * @param nodeUrl where other nodes reach this one
   */
  public static Optional<String> check(NodeConfig config, String nodeUrl, NodeState state) {
    Membership stored = state.membership();
    if (config.role() == Role.LEADER
        && (stored == null || state.clusterIdentity().get().isFreshlyRestored())) {
      compareWithBackup(config, nodeUrl);
    }
    if (stored == null && config.role() == Role.FOLLOWER && !config.expectsPeers()) {
      LOG.info("this node waits for a leader; to run it alone, restart it with ROLE=leader");
    }
    if (stored == null || stored.isRemoved() || state.isUninitialised()) {
      return Optional.empty();
    }
    boolean restored = state.clusterIdentity().get().isFreshlyRestored();
    boolean replacesList = restored && config.role() == Role.LEADER;
    List<String> others = stored.withoutRemoved().others();
    if (others.isEmpty() && config.expectsPeers() && !replacesList) {
      // The node would elect itself, and so would every other node that began alone.
      return Optional.of(
          "DATA_DIR belongs to a single-node cluster, which cannot gain followers or join another cluster; "
              + (state.isEmpty()
                  ? "nothing was written to it, so empty DATA_DIR"
                  : "to keep its data, run \"quorate backup --data-dir\" and restore that file on all nodes; otherwise empty DATA_DIR"));
    }
    if (restored) {
      return Optional.empty();
    }
    String storedUrl = stored.urls().get(stored.self());
    if (config.bindAddress().isConfined() && !others.isEmpty() && !isLoopback(storedUrl)) {
      return Optional.of(
          "BIND_ADDRESS: is not set, and the other members reach this node at "
              + storedUrl
              + ", but "
              + BindAddress.CONFINED);
    }
    // A URL derived from the host name may be the same on all machines.
    String misplaced = config.nodeUrl().isPresent() ? stored.addressConflict(nodeUrl) : null;
    if (misplaced != null) {
      return Optional.of("DATA_DIR: this node " + misplaced);
    }
    if (config.role() == Role.LEADER && config.followerUrls().isEmpty() && !others.isEmpty()) {
      // The default write quorum would be 0, and the cluster would adopt it.
      return Optional.of(
          "FOLLOWER_URLS: is not set, but DATA_DIR belongs to a cluster with "
              + String.join(",", others)
              + "; set it again, or start this node without ROLE");
    }
    List<String> followers = config.followerUrls().stream().map(HttpUrl::toString).toList();
    warnOfStoredTls(config, stored);
    boolean listDiffers =
        config.role() == Role.LEADER
            && stored.config().epoch() == 0
            && !stored.hasOthers(followers);
    if (listDiffers
        || (config.nodeUrl().isPresent() && stored.find(nodeUrl) == JointConfig.NO_NODE)) {
      LOG.warn(
          "DATA_DIR has the nodes {}, and NODE_URL, CLUSTER_URLS or FOLLOWER_URLS names others; {}",
          String.join(",", stored.urls()),
          stored.config().epoch() == 0
              ? "the first node's list takes effect once all nodes respond at those URLs with their data; use the members command to add or remove nodes"
              : "the stored list applies, because the membership has been changed; to move all nodes, take a backup and restore it at the new addresses");
    }
    return Optional.empty();
  }

  private static boolean isLoopback(String url) {
    return HttpUrl.parse(url).filter(HttpUrl::isLoopback).isPresent();
  }

  /** After a membership change, the stored URLs apply with their schemes. */
  private static void warnOfStoredTls(NodeConfig config, Membership stored) {
    if (stored.config().epoch() == 0
        || config.credentials().tls() != Credentials.Tls.OFF
        || config.nodeUrl().filter(HttpUrl::isEncrypted).isPresent()) {
      return;
    }
    List<String> encrypted =
        stored.withoutRemoved().others().stream()
            .flatMap(url -> HttpUrl.parse(url).stream())
            .filter(url -> url.requiresTls(config.clusterUrls()))
            .map(HttpUrl::toString)
            .toList();
    if (!encrypted.isEmpty()) {
      LOG.warn(
          "DATA_DIR has the members {}, which this node reaches only with TLS; if they have none any more, list all members with http:// in CLUSTER_URLS",
          String.join(",", encrypted));
    }
  }
}
