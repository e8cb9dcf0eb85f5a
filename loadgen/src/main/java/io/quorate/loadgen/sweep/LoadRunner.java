package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderChangeDetector;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.cluster.LinkDelays;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.load.ArrivalSchedule;
import io.quorate.loadgen.load.Mix;
import io.quorate.loadgen.load.Pass;
import io.quorate.loadgen.load.PassRecording;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.load.ResumableSchedule;
import io.quorate.loadgen.load.RunMonitor;
import io.quorate.loadgen.load.RunResult;
import io.quorate.loadgen.load.StalenessLoad;
import io.quorate.loadgen.load.Traffic;
import io.quorate.loadgen.load.WriteLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts the runs of a sweep, waits for them, and remembers their failures. */
final class LoadRunner {

  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(2);

  /** After this many timeouts without a successful request, the cluster is considered down. */
  private static final int SILENT_TIMEOUTS = 2;

  private final HttpClient client;
  private final NodeUrl leader;
  private final List<NodeUrl> followers;
  private final SweepSettings settings;
  private final boolean hasZones;
  private final WriteLog log;
  private final @Nullable LocalCluster ownCluster;
  private final SweepOutput output;
  private final RunMonitor monitor;
  private final InjectedDelay delay;
  private final SplittableRandom arrivalSeeds;
  private final List<String> failures = new ArrayList<>();

  LoadRunner(
      HttpClient client,
      SweepTarget target,
      SweepSettings settings,
      WriteLog log,
      SweepOutput output) {
    CommandContext context = output.context();
    this.client = client;
    this.leader = target.leader().url();
    this.followers = target.followers();
    this.settings = settings;
    NodeStatus status = target.leader().status();
    this.hasZones = !status.zonesWith(status.followers()).stream().allMatch(String::isEmpty);
    this.log = log;
    LocalCluster own = target.ownCluster();
    this.ownCluster = own;
    LeaderChangeDetector leadership =
        new LeaderChangeDetector(new LeaderSearch(client, context.stop()), target.leader());
    this.output = output;
    monitor =
        new RunMonitor(
            context.stop(),
            output.details(),
            () -> own == null ? null : own.exitMessage(),
            leadership::change,
            settings.timeout().multipliedBy(SILENT_TIMEOUTS).plus(RESPONSE_SLACK));
    delay = new InjectedDelay(client, leader, target.delays(), leadership::currentLeader);
    arrivalSeeds = new SplittableRandom(settings.workload().seed());
  }

  /** Opens connections for any number of runs. */
  Traffic connect(int workers, Mix mix) {
    return new Traffic(
        client, new Traffic.Config(leader, followers, workers, mix, null, settings.timeout()), log);
  }

  StalenessLoad stalenessLoad(int quorum, PassRecording into) {
    return new StalenessLoad(
        client,
        leader,
        followers,
        quorum,
        hasZones ? 1 : null,
        settings.timeout(),
        log,
        settings.quota(),
        into);
  }

  /**
   * A new schedule for an open pass; null for a closed one.
   *
   * @param allowance see {@link ResumableSchedule}
   */
  @Nullable ResumableSchedule schedule(Pass pass, Duration allowance) {
    Sweep.Arrivals arrivals = settings.arrivals();
    Double rate = settings.rate();
    return !pass.isOpen() || arrivals == null || rate == null
        ? null
        : new ResumableSchedule(
            new ArrivalSchedule(arrivals, rate, arrivalSeeds.nextLong()), allowance);
  }

  /** Even one zone is requested explicitly, because the cluster's default may be higher. */
  void setQuorum(Traffic traffic, int quorum, int zones) {
    traffic.setQuorum(quorum, hasZones ? zones : null);
  }

  /** Starts a run with the pass's quorum: an open loop on the schedule, or else a closed loop. */
  CompletableFuture<RunResult> start(
      Traffic traffic,
      Pass pass,
      @Nullable ResumableSchedule schedule,
      Quota quota,
      PassRecording into) {
    setQuorum(traffic, pass.quorum(), pass.zones());
    return schedule == null
        ? traffic.closedLoop(quota, into)
        : traffic.openLoop(schedule, quota, into);
  }

  /**
   * Waits for a run, and shows this line meanwhile. Returns why the run did not finish, or null if
   * it did.
   */
  @Nullable String await(
      CompletableFuture<RunResult> run,
      PassRecording recording,
      String label,
      Function<Double, String> line) {
    String cutShort = monitor.await(run, recording, label, line);
    return cutShort == null ? monitor.cutShort() : cutShort;
  }

  /** Returns why the leader does not inject this delay, or null. */
  @Nullable String setDelay(Sweep.Delay wanted) {
    return explain(delay.set(wanted));
  }

  /** As {@link #setDelay(Sweep.Delay)}, for any delays. */
  @Nullable String setDelay(LinkDelays wanted) {
    return explain(delay.set(wanted));
  }

  /** If a node has exited, that is the reason for a failure. */
  private @Nullable String explain(@Nullable String failure) {
    String ended = failure == null || ownCluster == null ? null : ownCluster.awaitExitMessage();
    return ended == null ? failure : ended;
  }

  /**
   * Restores the leader's own delay. Warns and returns false if that fails, unless our own cluster
   * has ended.
   */
  boolean restoreDelay() {
    String failure = delay.restore();
    if (failure == null || (ownCluster != null && monitor.cutShort() != null)) {
      return true;
    }
    output.print("THE INJECTED DELAY WAS NOT RESTORED: " + failure);
    output.print("  this command restores it: " + delay.restoreCommand());
    return false;
  }

  SweepOutput output() {
    return output;
  }

  void recordFailures(String label, PassRecording recording) {
    recording.failures().forEach(each -> failures.add(label + ": " + each));
  }

  /** One line for each part of the sweep that had failures, listing them. */
  List<String> failures() {
    return List.copyOf(failures);
  }
}
