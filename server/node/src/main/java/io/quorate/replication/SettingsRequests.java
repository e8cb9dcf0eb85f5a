package io.quorate.replication;

import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.LeaderReplica.Change;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The settings of one leadership, and an operator's changes of them. */
final class SettingsRequests {

  private final NodeDriver driver;
  private final LeaderHandle leader;
  private final List<FollowerLink> links;
  private volatile Settings settings;

  SettingsRequests(
      NodeDriver driver, LeaderHandle leader, List<FollowerLink> links, Settings settings) {
    this.driver = driver;
    this.leader = leader;
    this.links = links;
    this.settings = settings;
  }

  Settings current() {
    return settings;
  }

  /**
   * Adopts the core's default quorum, which may follow the number of nodes. Runs on the
   * driver.loop().
   */
  void refresh() {
    if (settings.writeQuorum() != leader.minimum().defaultQuorum()) {
      settings = settings.withWriteQuorum(leader.minimum().defaultQuorum());
      driver.links().change(settings);
    }
  }

  /**
   * The settings for this node's next leadership after a membership change. Keeps the write timeout
   * and the per-follower delays, which are not replicated.
   */
  Settings forNextEpoch(Settings next, List<FollowerLink> nextLinks) {
    List<HttpUrl> urls = nextLinks.stream().map(FollowerLink::url).toList();
    Map<Integer, Settings.Delay> delays = new HashMap<>();
    settings
        .delayOverrides()
        .forEach((follower, delay) -> delays.put(urls.indexOf(links.get(follower).url()), delay));
    delays.remove(-1); // the delay of a removed node
    return new Settings(
        next.writeQuorum(),
        next.minDelayNanos(),
        next.maxDelayNanos(),
        settings.writeTimeoutNanos(),
        delays,
        next.zones());
  }

  CompletionStage<Change> change(Settings from, Settings to, boolean inherited, long timeoutNanos) {
    CompletableFuture<Change> result = new CompletableFuture<>();
    driver
        .loop()
        .execute(
            () -> {
              if (!driver.isLeader(leader)) {
                result.complete(Change.NOT_LEADING);
              } else if (!settings.equals(from)) {
                result.complete(Change.CONFLICT);
              } else {
                settings = to;
                driver.links().change(to);
                if (inherited) {
                  commit(to, timeoutNanos, result);
                } else {
                  result.complete(Change.APPLIED);
                }
              }
            });
    return result;
  }

  private void commit(Settings to, long timeoutNanos, CompletableFuture<Change> result) {
    long now = System.nanoTime();
    driver
        .core()
        .operator()
        .changeSettings(
            new ClusterSettings(
                to.writeQuorum(), to.minDelayNanos(), to.maxDelayNanos(), to.zones()),
            now + timeoutNanos,
            committed -> {
              driver.refreshRole();
              result.complete(committed ? Change.APPLIED : Change.UNCOMMITTED);
            },
            now);
  }

  CompletionStage<ClusterChangeOutcome> changeQuorums(QuorumChange change, long timeoutNanos) {
    CompletableFuture<ClusterChangeOutcome> result = new CompletableFuture<>();
    driver
        .loop()
        .execute(
            () -> {
              long now = System.nanoTime();
              driver
                  .core()
                  .operator()
                  .changeQuorums(
                      change,
                      now + timeoutNanos,
                      outcome -> {
                        driver.refreshRole();
                        result.complete(outcome);
                      },
                      now);
              driver.refreshRole();
            });
    return result;
  }
}
