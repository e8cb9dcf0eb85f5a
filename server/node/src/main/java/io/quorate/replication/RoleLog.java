package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.FaultTolerance;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs votes and step-downs, and that the node leads and how many nodes may fail, or why it does
 * not serve although it is leader or candidate.
 */
final class RoleLog {

  private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

  private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The state that was logged last. */
  private ServingState last = ServingState.Basic.FOLLOWER;

  /** Whether the node was removed from its cluster at the last call. */
  private boolean removed;

  private String loggedClusterId = "";

  /** The latest fault tolerance; null unless the node serves. */
  private @Nullable FaultTolerance tolerance;

  private long toleranceSinceNanos;
  private @Nullable FaultTolerance loggedTolerance;

  /** When a reason for not serving was last logged. */
  private long loggedNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

  /**
   * Logs how many nodes may fail, once a change has lasted for a second. Followers connect one by
   * one.
   */
  private void logTolerance(Node core, long nowNanos) {
    FaultTolerance current =
        core.role() instanceof RoleState.LeaderRole leading && leading.isServing()
            ? leading.handle().faultTolerance(nowNanos)
            : null;
    if (!Objects.equals(current, tolerance)) {
      tolerance = current;
      toleranceSinceNanos = nowNanos;
    } else if (current != null
        && !current.equals(loggedTolerance)
        && nowNanos - toleranceSinceNanos >= WARNING_INTERVAL_NANOS) {
      loggedTolerance = current;
      LOG.info(
          "{} more {} may fail: {}",
          current.failures(),
          current.failures() == 1 ? "node" : "nodes",
          current.reason());
    }
  }

  static void logVote(VoteRequest request, boolean forSelf) {
    LOG.info(
        "voted for {} in epoch {} (candidate {}){}",
        forSelf ? "itself" : "another node",
        request.proposed().epoch(),
        request.proposed(),
        request.force() ? ", in a forced promotion" : "");
  }

  static void logStepDown(Leadership ending, String reason) {
    LOG.info("this node steps down as leader of epoch {}: {}", ending.epoch(), reason);
  }

  /**
   * Logs what has changed; a reason for not serving at most once a second. Call this after each
   * change.
   */
  void logChanges(Node core, @Nullable String clusterId, long nowNanos) {
    if (clusterId != null && !clusterId.equals(loggedClusterId)) {
      loggedClusterId = clusterId;
      LOG.info("this node belongs to cluster {}", clusterId);
    }
    if (core.view().removed() != removed) {
      removed = core.view().removed();
      LOG.warn(
          removed
              ? "this node was removed from its cluster: it serves nothing, and may be stopped"
              : "this node is in a cluster again");
    }
    logTolerance(core, nowNanos);
    boolean follower =
        core.role() instanceof RoleState.FollowerRole
            || (core.role() instanceof RoleState.CandidateRole candidate
                && candidate.handle().isProbingTakeover());
    ServingState state = follower ? ServingState.Basic.FOLLOWER : core.servingState();
    if (state.equals(last)) {
      return;
    }
    if (state.isServing()) {
      EpochState epochState = core.state().epochState();
      LOG.info(
          "leading with epoch {} from version {} on{}",
          epochState.leadership().epoch(),
          epochState.startVersion(),
          epochState.unclean() ? "; confirmed writes may have been lost before it" : "");
      if (epochState.ancestors().stream()
          .limit(1)
          .anyMatch(parent -> parent.leadership().isAbandoned())) {
        LOG.warn(
            "this epoch has data from a node that was installing a snapshot, so recent batches may be incomplete");
      }
    } else if (!follower) {
      if (nowNanos - loggedNanos < WARNING_INTERVAL_NANOS) {
        return;
      }
      loggedNanos = nowNanos;
      boolean founding =
          core.role() instanceof RoleState.CandidateRole candidate
              && candidate.handle().isFounding();
      LOG.atLevel(founding ? Level.INFO : Level.WARN).log("not leading: {}", state.describe());
    }
    last = state;
  }

  static void logHandover(HandoverReason reason, String preferredZone) {
    String text =
        switch (reason) {
          case DIVERGED -> "a follower, because this node's data differs from the majority's";
          case DISK_FULL -> "a follower, because this node's disk is full";
          case DISK_SLOW -> "a follower, because this node's disk is slow";
          case ZONE -> "a node in the preferred zone " + preferredZone;
        };
    LOG.atLevel(reason == HandoverReason.ZONE ? Level.INFO : Level.WARN)
        .log("switching over to {}", text);
  }
}
