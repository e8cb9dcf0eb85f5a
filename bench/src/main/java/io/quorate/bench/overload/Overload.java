package io.quorate.bench.overload;

import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.bench.fixtures.SharedUplink;
import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Offers each system multiples of its capacity, one after the other and without a pause. */
public final class Overload {
  static final List<Integer> FACTORS = List.of(1, 2, 10);

  /** From the end of the load until latency is measured again. */
  private static final Duration RECOVERY = Duration.ofSeconds(5);

  /** A system that confirms no write for this long is reported with this latency. */
  static final Duration PROBE_LIMIT = Duration.ofSeconds(20);

  private static final int CAPACITY_CLIENTS = 64;
  private static final int PROBE_BYTES = 64;
  private static final Duration PROBE_TIME = Duration.ofSeconds(1);
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(10);

  private final Bench bench;
  private final List<LoadCurve> curves = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  public Overload(Bench bench) {
    this.bench = bench;
  }

  public List<LoadCurve> curves() {
    return List.copyOf(curves);
  }

  /** Why curves could not be measured. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** A failure costs only its own curve. Without etcd, only Quorate is measured. */
  public void measure(Set<Scenario> scenarios) {
    List<Store> stores = List.of(Store.values());
    if (Tool.ETCD.find() == null) {
      bench.printProgress(Tool.ETCD.missing());
      stores = List.of(Store.QUORATE);
    }
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      for (Scenario scenario : scenarios) {
        for (Store store : stores) {
          if (bench.context().stop().isRequested()) {
            return;
          }
          measureRound(scenario, store, round);
        }
      }
    }
  }

  private void measureRound(Scenario scenario, Store store, int round) {
    String name = store.title() + ", " + scenario.title();
    bench.printRound(name, round);
    try {
      if (round == 1 && scenario.isLimitedByCpu()) {
        warmUpClients(scenario, store);
      }
      curves.add(measure(scenario, store));
    } catch (CommandException failure) {
      problems.add(name + ", round " + round + ": " + failure.line());
    }
  }

  /**
   * The clients share the cores with the servers, so compiling their code for new connections would
   * lower the first step. These servers are discarded: the measured ones still get their first
   * burst of connections during that step.
   */
  private void warmUpClients(Scenario scenario, Store store) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        SharedUplink uplink = new SharedUplink();
        LimitedCluster cluster = LimitedCluster.start(bench, store, scenario, data.path(), uplink);
        RetryingClients writers = cluster.writers(scenario.valueBytes())) {
      writers.keepBusy(scenario.maxClients());
      bench.pause(bench.plan().turn());
      stopAndAwait(writers);
    }
    bench.pause(RECOVERY); // the disk finishes its work for the discarded servers
  }

  private LoadCurve measure(Scenario scenario, Store store) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        SharedUplink uplink = new SharedUplink();
        LimitedCluster cluster = LimitedCluster.start(bench, store, scenario, data.path(), uplink);
        RetryingClients writers = cluster.writers(scenario.valueBytes())) {
      // A log preallocates its next file after a start and after a load, which takes bandwidth.
      Duration rest = scenario == Scenario.DISKS ? RECOVERY : Duration.ZERO;
      bench.pause(rest);
      meanLatencyMillis(cluster); // warms up the path of small values
      writers.keepBusy(CAPACITY_CLIENTS);
      bench.pause(warmUp(scenario, store));
      double capacity = rate(writers, bench.plan().overloadStep());
      if (capacity == 0) {
        throw CommandException.failed("no write was confirmed: " + writers.failures());
      }
      stopAndAwait(writers);
      bench.pause(rest);
      double beforeMillis = meanLatencyMillis(cluster);

      List<LoadCurve.Step> steps = new ArrayList<>();
      for (int factor : FACTORS) {
        writers.offer(factor * capacity, scenario.maxClients());
        steps.add(observe(writers, factor));
      }
      writers.stop();
      bench.pause(RECOVERY);
      double afterMillis = meanLatencyMillis(cluster);
      return new LoadCurve(
          scenario.title(),
          store.title(),
          capacity,
          steps,
          beforeMillis,
          afterMillis,
          cluster.hasKeptItsLeader());
    }
  }

  /** Compiling takes CPU time, and so lowers the capacity only where CPU time is the limit. */
  private Duration warmUp(Scenario scenario, Store store) {
    boolean compiles = store == Store.QUORATE && scenario.isLimitedByCpu();
    return compiles ? bench.plan().warmup() : bench.plan().turn().dividedBy(2);
  }

  private LoadCurve.Step observe(RetryingClients writers, int factor) throws CommandException {
    Map<String, Long> earlier = writers.failures();
    double served = rate(writers, bench.plan().overloadStep());
    Map<String, Long> failures = new TreeMap<>(writers.failures());
    failures.replaceAll((kind, count) -> count - earlier.getOrDefault(kind, 0L));
    failures.values().removeIf(count -> count == 0);
    bench.printProgress(
        "  at " + factor + " times: " + TableText.number(served) + "/s, failures " + failures);
    return new LoadCurve.Step(factor, served, failures);
  }

  private double rate(RetryingClients clients, Duration time) throws CommandException {
    long startNanos = System.nanoTime();
    long before = clients.succeeded();
    bench.pause(time);
    return (clients.succeeded() - before) * 1e9 / (System.nanoTime() - startNanos);
  }

  /** Includes retries, and lasts until a write is confirmed, so that a stall counts in full. */
  private double meanLatencyMillis(LimitedCluster cluster) throws CommandException {
    try (RetryingClients probe = cluster.writers(PROBE_BYTES)) {
      long startNanos = System.nanoTime();
      probe.keepBusy(1);
      bench.pause(PROBE_TIME);
      while (probe.succeeded() == 0) {
        if (System.nanoTime() - startNanos >= PROBE_LIMIT.toNanos()) {
          return (double) PROBE_LIMIT.toMillis();
        }
        bench.pause(POLL);
      }
      return (System.nanoTime() - startNanos) / 1e6 / probe.succeeded();
    }
  }

  private void stopAndAwait(RetryingClients clients) throws CommandException {
    clients.stop();
    bench.await(clients::isIdle, IDLE_LIMIT, POLL, "writes were left without a response");
  }
}
