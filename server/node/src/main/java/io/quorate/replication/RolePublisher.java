package io.quorate.replication;

import io.quorate.cluster.Failover;
import io.quorate.cluster.Settings;
import io.quorate.core.Node;
import io.quorate.core.data.Membership;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.ServingState;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.Replica;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes the core's role to the HTTP layer and the log. Runs on the core's loop. */
final class RolePublisher {

  private final NodeDriver driver;
  private final Node core;
  private final Failover failover;
  private final Consumer<Replica> subscriber;
  private final LeaderTracker leaderTracker;
  private final RoleLog log = new RoleLog();

  private PublishedRole published;

  /**
   * The leader that stepped down for a membership change, whose settings the next one keeps; else
   * null.
   */
  private @Nullable LeaderFacade predecessor;

  private volatile long epoch;
  private volatile boolean leaderlessWithData;

  /**
   * @param subscriber receives the role at the start and at every change
   */
  RolePublisher(NodeDriver driver, Failover failover, Consumer<Replica> subscriber) {
    this.driver = driver;
    this.core = driver.core();
    this.failover = failover;
    this.subscriber = subscriber;
    this.leaderTracker = new LeaderTracker(driver.loop(), driver.identity());
    this.published = new FollowerFacade(driver);
  }

  PublishedRole published() {
    return published;
  }

  /** Publishes the first role, unless the core has become the leader during its start. */
  void start() {
    if (published instanceof FollowerFacade) {
      subscriber.accept(published);
      refresh();
    }
  }

  /** Called after the core has changed its role. */
  void onTransition() {
    assert driver.loop().inEventLoop();
    if (core.role() instanceof LeaderRole leading) {
      publishLeader(leading.handle());
    } else if (published instanceof LeaderFacade former) {
      former.stopServing(ServingState.Basic.STEPPED_DOWN);
      predecessor = core.view().reconfiguring() ? former : null;
      publish(new FollowerFacade(driver));
    }
    refresh();
  }

  private void publishLeader(LeaderHandle leader) {
    Settings settings = storedSettings(leader);
    if (predecessor != null) {
      settings =
          predecessor.settingsForNextEpoch(
              settings, driver.links().current().subList(0, leader.followers().sizeWithLearner()));
      predecessor = null;
    }
    driver.links().change(settings);
    if (driver.isDurable() && core.state().epochState().ancestors().isEmpty()) {
      failover.adoptIfUnset(true); // the first leadership of a new cluster
    }
    publish(new LeaderFacade(driver, leader, settings));
  }

  private void publish(PublishedRole role) {
    published = role;
    subscriber.accept(role);
  }

  private Settings storedSettings(LeaderHandle leader) {
    Membership members = core.state().membership();
    return members == null
        ? new Settings(0, 0, 0, driver.writeTimeoutNanos())
        : new Settings(
                leader.minimum().defaultQuorum(),
                members.minDelayNanos(),
                members.maxDelayNanos(),
                driver.writeTimeoutNanos())
            .with(members.zoning().settings());
  }

  /**
   * Updates what other threads read of the core. Call this before reporting a new leader to anyone.
   */
  void refresh() {
    long now = System.nanoTime();
    if (published instanceof FollowerFacade follower
        && follower.isReconfiguring()
        && !core.view().reconfiguring()) {
      predecessor = null; // another node was elected
      publish(new FollowerFacade(driver));
    }
    // The tracker resumes requests that read the leader's state, and a follower reads the
    // tracker's.
    if (published instanceof LeaderFacade leader) {
      leader.refresh(now);
    }
    leaderTracker.refresh(core, now);
    if (published instanceof FollowerFacade follower) {
      follower.refresh();
    }
    epoch = core.state().epochState().leadership().epoch();
    leaderlessWithData = core.isLeaderlessWithData(now);
    log.logChanges(core, driver.clusterId(), now);
  }

  /** Any thread may call this and the following methods. */
  LeaderSearch leaderSearch() {
    return leaderTracker;
  }

  long epoch() {
    return epoch;
  }

  boolean isLeaderlessWithData() {
    return leaderlessWithData;
  }
}
