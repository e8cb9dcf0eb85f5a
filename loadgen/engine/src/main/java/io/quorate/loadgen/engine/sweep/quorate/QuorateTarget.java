package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.Resources;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderChangeDetector;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.LoweredMinimum;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.StalenessLoad;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import io.quorate.loadgen.engine.workload.FreeKeys;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Quorate cluster as the target of a sweep. */
public final class QuorateTarget implements SweepTarget {
  private final HttpClient client;
  private final QuorateCluster cluster;
  private final NodeUrl leader;
  private final @Nullable LocalCluster own;
  private final SweepPlan plan;
  private final SweepOutput output;
  private final StopSignal stop;
  private final WriteLog log;
  private final LeaderObserver observer;
  private final LeaderChangeDetector leadership;
  private final InjectedDelay delay;

  /**
   * @param workload the user's, on keys that are free
   */
  public QuorateTarget(
      HttpClient client,
      QuorateCluster cluster,
      SweepPlan plan,
      Workload workload,
      SweepOutput output) {
    this.client = client;
    this.cluster = cluster;
    this.plan = plan;
    this.output = output;
    leader = cluster.leader().url();
    own = cluster.ownCluster();
    stop = output.context().stop();
    log = new WriteLog(workload);
    observer = new LeaderObserver(client, cluster, plan.topology(), stop);
    leadership = new LeaderChangeDetector(new LeaderSearch(client, stop), cluster.leader());
    delay = new InjectedDelay(client, leader, cluster.delays(), leadership::currentLeader);
  }

  @Override
  public Description describe() {
    NodeStatus status = cluster.leader().status();
    return new Description(
        leader,
        plan.topology().withRoundTrips(cluster.roundTrips().roundTripsMs()),
        status.fsync(),
        describeServer(status),
        !cluster.roundTrips().isComplete());
  }

  private String describeServer(NodeStatus status) {
    String transport = "transport " + status.transport();
    if (own == null) {
      return transport;
    }
    String sharing = own.sharesOneProcess() ? "; all nodes share one process, and use TCP" : "";
    return Resources.version() + ", " + transport + sharing;
  }

  @Override
  public Traffic connect(int workers, Mix mix) {
    return new Traffic(
        client,
        new Traffic.Config(
            leader, cluster.followers(), workers, mix, null, plan.settings().timeout()),
        log);
  }

  @Override
  public StalenessLoad stalenessLoad(int quorum, PassRecording into) {
    return new StalenessLoad(
        client,
        leader,
        cluster.followers(),
        quorum,
        hasZones() ? 1 : null,
        plan.settings().timeout(),
        log,
        plan.settings().quota(),
        into);
  }

  @Override
  public boolean hasZones() {
    NodeStatus status = cluster.leader().status();
    return !status.zonesWith(status.followers()).stream().allMatch(String::isEmpty);
  }

  @Override
  public @Nullable String prepare(Pass pass) {
    return explain(delay.set(pass.delay()));
  }

  @Override
  public @Nullable String prepareWithShortDelay(Pass pass) {
    return explain(delay.set(new LinkDelays(DelayRange.DEFAULT, Map.of())));
  }

  /** If a node has exited, that is the reason for a failure. */
  private @Nullable String explain(@Nullable String failure) {
    String ended = failure == null || own == null ? null : own.awaitExitMessage();
    return ended == null ? failure : ended;
  }

  @Override
  public void begin(Sweep.Load load) {
    observer.begin(load);
  }

  @Override
  public boolean isBelowMinimum(int quorum) {
    return observer.isBelowMinimum(quorum);
  }

  @Override
  public void endBlock(Pass pass) {
    observer.endBlock(pass);
  }

  @Override
  public @Nullable String failure() {
    return own == null ? null : own.exitMessage();
  }

  @Override
  public @Nullable String leaderChange() {
    return leadership.change();
  }

  @Override
  public List<? extends MismatchCounter.Replica> replicas() {
    return cluster.replicas(client, log.workload().prefix());
  }

  @Override
  public List<String> writtenKeys() {
    return log.usedKeys().stream().map(log.workload()::keyName).toList();
  }

  @Override
  public boolean restore() {
    boolean restored = restoreDelay();
    if (own == null) {
      LoweredMinimum.raise(client, cluster.leader(), output.context());
      Optional.ofNullable(FreeKeys.remaining(log)).ifPresent(output::printWrapped);
    }
    return restored;
  }

  /** Warns and returns false if that fails, unless our own cluster has ended. */
  private boolean restoreDelay() {
    String failure = delay.restore();
    if (failure == null || (own != null && (stop.isRequested() || failure() != null))) {
      return true;
    }
    output.print("THE INJECTED DELAY WAS NOT RESTORED: " + failure);
    output.print("  this command restores it: " + delay.restoreCommand());
    return false;
  }

  @Override
  public Sweep.@Nullable Proof prove() {
    return new ReplicaVerifier(client, log, ReplicaVerifier.CONVERGENCE_TIMEOUT)
        .check(leader, cluster.followers(), cluster.urls().unreachable(), stop);
  }

  @Override
  public long unconfirmedWrites() {
    return log.unconfirmedWrites();
  }

  @Override
  public Findings findings(boolean complete) {
    return new Findings(
        observer.completions().completions(),
        observer.completions().links(),
        observer.reordering(),
        null);
  }
}
