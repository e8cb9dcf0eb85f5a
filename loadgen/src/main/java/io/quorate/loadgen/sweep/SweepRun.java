package io.quorate.loadgen.sweep;

import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderChangeDetector;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.load.ArrivalSchedule;
import io.quorate.loadgen.load.Mix;
import io.quorate.loadgen.load.Pass;
import io.quorate.loadgen.load.PassRecording;
import io.quorate.loadgen.load.ProgressLine;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.load.RunMonitor;
import io.quorate.loadgen.load.RunResult;
import io.quorate.loadgen.load.StalenessLoad;
import io.quorate.loadgen.load.Traffic;
import io.quorate.loadgen.load.WriteLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** The passes of a sweep, each after a warm-up of its own. */
public final class SweepRun {
  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(2);

  /** After this many timeouts without a successful request, the cluster is considered down. */
  private static final int SILENT_TIMEOUTS = 2;

  /** Receives the passes as they end. */
  public interface Results {
    /** A pass has ended, or was cut short. */
    void add(PassOutcome outcome) throws CommandException;
  }

  private final HttpClient client;
  private final NodeUrl leader;
  private final @Nullable LocalCluster ownCluster;
  private final List<NodeUrl> followers;
  private final SweepSettings settings;
  private final WriteLog log;
  private final RunMonitor watch;
  private final ProgressLine progress;
  private final InjectedDelay delay;
  private final CompletionTracker completers;
  private final List<String> failures = new ArrayList<>();
  private final SplittableRandom arrivalSeeds;
  private final List<String> passesCutShort = new ArrayList<>();
  private final List<Staleness> staleness = new ArrayList<>();
  private boolean delayRestored = true;

  public SweepRun(
      HttpClient client,
      LeaderSearch.Found found,
      SweepSettings settings,
      WriteLog log,
      CommandContext context,
      @Nullable LocalCluster ownCluster) {
    this.client = client;
    leader = found.url();
    NodeStatus status = found.status();
    this.ownCluster = ownCluster;
    this.followers = status.followers().stream().map(NodeStatus.Follower::url).toList();
    this.settings = settings;
    this.log = log;
    progress = new ProgressLine(context.out(), context.terminal());
    watch =
        new RunMonitor(
            context.stop(),
            progress,
            () -> ownCluster == null ? null : ownCluster.exitMessage(),
            new LeaderChangeDetector(new LeaderSearch(client, context.stop()), found)::change,
            settings.timeout().multipliedBy(SILENT_TIMEOUTS).plus(RESPONSE_SLACK));
    delay =
        new InjectedDelay(client, leader, new DelayRange(status.minDelayMs(), status.maxDelayMs()));
    completers = new CompletionTracker(client, leader);
    arrivalSeeds = new SplittableRandom(settings.workload().seed());
  }

  /**
   * Runs all passes, and then restores the leader's own injected delay, however they end. Returns
   * why it stopped early, or null if it did not.
   */
  public @Nullable String measure(List<Pass> passes, Results results) throws CommandException {
    try {
      String cutShort = preload();
      cutShort = cutShort == null ? openingWarmUp(passes.get(0)) : cutShort;
      for (Pass pass : passes) {
        cutShort = cutShort == null ? setDelay(pass.delay()) : cutShort;
        cutShort = cutShort == null ? pass(pass, results) : cutShort;
      }
      return cutShort;
    } finally {
      restoreDelay();
    }
  }

  /** Measures how stale followers are at each of these quorums; returns as {@link #measure}. */
  public @Nullable String measureStaleness(Set<Integer> quorums) {
    String cutShort = null;
    for (int quorum : quorums) {
      cutShort = cutShort == null && quorum > 0 ? staleness(quorum) : cutShort;
    }
    return cutShort;
  }

  private @Nullable String staleness(int quorum) {
    String label = "staleness w=" + quorum;
    PassRecording recording = new PassRecording();
    try (StalenessLoad load =
        new StalenessLoad(
            client,
            leader,
            followers,
            quorum,
            settings.timeout(),
            log,
            settings.quota(),
            recording)) {
      String cutShort =
          watch.await(
              load.start(),
              recording,
              label,
              seconds -> RunLine.ofUnmeasured(label, recording, seconds),
              () -> false,
              load::end);
      recordFailures(label, recording);
      Histogram waits = recording.reads().histogram();
      Sweep.Latency latency = Figures.latency(waits, List.of());
      if (latency != null) {
        staleness.add(
            new Staleness(
                quorum, waits.getTotalCount(), load.stale(), latency, Figures.spectrum(waits)));
      }
      return cutShort;
    }
  }

  /** What {@link #measureStaleness} has found. */
  public List<Staleness> staleness() {
    return List.copyOf(staleness);
  }

  /**
   * Returns why the leader does not inject this delay, or null. If a node has exited, that is the
   * reason given.
   */
  private @Nullable String setDelay(Sweep.Delay wanted) {
    String failure = delay.set(wanted);
    String ended = failure == null || ownCluster == null ? null : ownCluster.awaitExitMessage();
    return ended == null ? failure : ended;
  }

  /** Restores the leader's own delay. Warns if that fails, unless our own cluster has ended. */
  private void restoreDelay() {
    String failure = delay.restore();
    if (failure != null && (settings.nodes() != null || watch.cutShort() == null)) {
      delayRestored = false;
      progress.print("THE INJECTED DELAY WAS NOT RESTORED: " + failure);
      progress.print("  this command restores it: " + delay.restoreCommand());
    }
  }

  /** Whether the leader's original injected delay is in effect again. */
  public boolean isDelayRestored() {
    return delayRestored;
  }

  /** Which passes ended before their quota was used up, and why; empty if none did. */
  public List<String> passesCutShort() {
    return List.copyOf(passesCutShort);
  }

  /** One line for each part of the sweep that had failures, listing them. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** Which followers completed the quorums, as far as the leader reports it. */
  public CompletionTracker completers() {
    return completers;
  }

  /** Writes each key once, on all followers, if there will be reads. */
  private @Nullable String preload() {
    int keys = settings.workload().first();
    if (keys == 0) {
      return null;
    }
    try (Traffic traffic = traffic(SweepSettings.OPENING_WORKERS, Mix.WRITES, followers.size())) {
      PassRecording unmeasured = new PassRecording();
      Quota quota = Quota.ofWrites(keys);
      return unmeasured(traffic, traffic.closedLoop(quota, unmeasured), unmeasured, "first writes");
    }
  }

  private @Nullable String unmeasured(
      Traffic traffic, CompletableFuture<RunResult> run, PassRecording recording, String label) {
    String cutShort =
        watch.await(
            run,
            recording,
            label,
            seconds -> RunLine.ofUnmeasured(label, recording, seconds),
            () -> false,
            traffic::end);
    recordFailures(label, recording);
    return cutShort;
  }

  /**
   * Runs a closed loop on many workers, so that all nodes compile their hot code. But if the user
   * specified a rate on a running cluster, this load does not exceed it.
   */
  private @Nullable String openingWarmUp(Pass first) {
    if (settings.warmupLimit().isZero()) {
      return null;
    }
    boolean full = settings.opensAtFullSpeed();
    int workers = full ? SweepSettings.OPENING_WORKERS : settings.connections();
    try (Traffic traffic = traffic(workers, settings.mix(), first.quorum())) {
      PassRecording recording = new PassRecording();
      return warmUp(
          traffic,
          full
              ? traffic.closedLoop(Quota.UNLIMITED, recording)
              : start(traffic, first, Quota.UNLIMITED, recording),
          recording,
          "warm-up",
          new WarmUp(
              recording,
              settings.openingWarmup(),
              settings.openingWarmup(),
              !full && first.isOpen()));
    }
  }

  private @Nullable String warmUp(
      Traffic traffic,
      CompletableFuture<RunResult> run,
      PassRecording recording,
      String label,
      WarmUp warmUp) {
    String cutShort =
        watch.await(
            run,
            recording,
            label,
            seconds -> RunLine.ofUnmeasured(label, recording, seconds),
            warmUp,
            traffic::end);
    recordFailures(label, recording);
    return cutShort;
  }

  private @Nullable String pass(Pass pass, Results results) throws CommandException {
    int workers = pass.load() == Sweep.Load.LIGHT ? 1 : settings.connections();
    try (Traffic traffic = traffic(workers, settings.mix(), pass.quorum())) {
      String cutShort = settings.warmupLimit().isZero() ? null : warmUp(traffic, pass);
      return cutShort == null ? measured(traffic, pass, results) : cutShort;
    }
  }

  private @Nullable String warmUp(Traffic traffic, Pass pass) {
    PassRecording recording = new PassRecording();
    return warmUp(
        traffic,
        start(traffic, pass, Quota.UNLIMITED, recording),
        recording,
        pass.label() + " warm-up",
        new WarmUp(recording, Duration.ZERO, settings.warmupLimit(), pass.isOpen()));
  }

  private Traffic traffic(int workers, Mix mix, int quorum) {
    return new Traffic(
        client,
        new Traffic.Config(leader, followers, workers, mix, quorum, settings.timeout()),
        log);
  }

  private CompletableFuture<RunResult> start(
      Traffic traffic, Pass pass, Quota quota, PassRecording into) {
    Sweep.Arrivals arrivals = settings.arrivals();
    Double rate = settings.rate();
    if (!pass.isOpen() || arrivals == null || rate == null) {
      return traffic.closedLoop(quota, into);
    }
    return traffic.openLoop(
        new ArrivalSchedule(arrivals, rate, arrivalSeeds.nextLong()), quota, into);
  }

  private @Nullable String measured(Traffic traffic, Pass pass, Results results)
      throws CommandException {
    PassRecording recording = new PassRecording();
    RunLine line = new RunLine(pass, settings.rounds(), settings.quota(), recording);
    completers.before(pass);
    long startedMillis = System.currentTimeMillis();
    long startNanos = System.nanoTime();
    CompletableFuture<RunResult> run = start(traffic, pass, settings.quota(), recording);
    String cutShort =
        watch.await(run, recording, pass.label(), line::progress, () -> false, traffic::end);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    traffic.close();
    completers.after(pass);
    recordFailures(pass.label(), recording);
    if (recording.count() + recording.failed() == 0) {
      return cutShort;
    }
    if (cutShort != null) {
      passesCutShort.add(pass.label() + ": " + cutShort);
    }
    RunResult end = run.getNow(new RunResult(seconds, pass.isOpen() ? false : null, cutShort));
    PassOutcome outcome =
        new PassOutcome(pass, recording, end.seconds(), end.rateReached(), cutShort, startedMillis);
    results.add(outcome);
    progress.print(line.ended(outcome));
    // A load that was too much for this quorum is reported, and the sweep continues with the next.
    return end.cutShort() != null && run.isDone() && pass.isOpen() ? null : cutShort;
  }

  private void recordFailures(String label, PassRecording recording) {
    recording.failures().forEach(each -> failures.add(label + ": " + each));
  }
}
