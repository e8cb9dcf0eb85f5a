package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.charts.Reordering;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Waits between two blocks until the followers have caught up, and attributes what the leader
 * reports to the block that has ended.
 */
final class LeaderObserver {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MIN_POLL = Duration.ofMillis(2);
  private static final int POLLS_PER_DELAY = 10;

  /** How much longer than the longest delay a follower is waited for. */
  private static final Duration CATCH_UP_SLACK = Duration.ofSeconds(1);

  private final HttpClient client;
  private final NodeUrl leader;
  private final StopSignal stop;
  private final Duration longestDelay;
  private final RoundTripTracker roundTrips;

  private final CompletionTracker completions = new CompletionTracker();
  private final ArrivalTracker arrivals = new ArrivalTracker();

  /** The reports from before the current block; null where the leader gave none. */
  private @Nullable NodeStatus status;

  private ArrivalTracker.@Nullable Report report;

  LeaderObserver(HttpClient client, QuorateCluster target, Topology topology, StopSignal stop) {

    this.client = client;
    this.leader = target.leader().url();
    this.roundTrips = target.roundTrips();
    this.stop = stop;
    this.longestDelay = Duration.ofNanos(Math.round(topology.untilAcknowledged().maxMs() * 1e6));
  }

  /** Call this before the first block of a load, and after writes that are not measured. */
  void begin(Sweep.Load load) {
    status = awaitCaughtUp();
    if (status != null) {
      roundTrips.add(status.followers());
    }
    report = null;
    if (status != null && load != Sweep.Load.LIGHT) {
      Response response = client.execute(leader, Request.get("/v1/arrivals"), RESPONSE_TIMEOUT);
      report = response.as(ArrivalTracker.Report.class);
    }
  }

  /**
   * Whether writes with this quorum would wait for more followers, because the minimum write quorum
   * is higher.
   */
  boolean isBelowMinimum(int quorum) {
    NodeStatus before = status;
    if (quorum == 0 || before == null || quorum >= before.followers().size() / 2) {
      return false;
    }
    NodeStatus now = new StatusReader(client).status(leader);
    return now != null && now.minWriteQuorum() > quorum;
  }

  /** Call this after each block. */
  void endBlock(Pass pass) {
    NodeStatus statusBefore = status;
    ArrivalTracker.Report reportBefore = report;
    begin(pass.load());
    // Without injected delay, writes arrive in order, and chance decides who completes a quorum.
    // With zones, the w-th acknowledgement need not be the one that completes it.
    if (pass.delay() == Sweep.Delay.NONE || pass.zones() > 1) {
      return;
    }
    if (statusBefore != null && status != null) {
      completions.add(pass, statusBefore, status);
    }
    if (reportBefore != null && report != null) {
      arrivals.add(pass.quorum(), reportBefore, report);
    }
  }

  private @Nullable NodeStatus awaitCaughtUp() {
    StatusReader reader = new StatusReader(client);
    NodeStatus now = reader.status(leader);
    long version = now == null ? 0 : now.lastVersion();
    long deadlineNanos = System.nanoTime() + longestDelay.plus(CATCH_UP_SLACK).toNanos();
    Duration poll = MIN_POLL.plus(longestDelay.dividedBy(POLLS_PER_DELAY));
    while (now != null
        && !now.isReplicatedThrough(version)
        && System.nanoTime() - deadlineNanos < 0
        && !stop.await(poll)) {
      now = reader.status(leader);
    }
    return now;
  }

  CompletionTracker completions() {
    return completions;
  }

  @Nullable Reordering reordering() {
    return arrivals.reordering();
  }
}
