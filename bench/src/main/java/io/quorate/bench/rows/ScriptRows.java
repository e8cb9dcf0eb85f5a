package io.quorate.bench.rows;

import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.app.ScriptDriver;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Throughput of the TypeScript and Python clients beside ioredis and redis-py, in alternating
 * turns. The servers have the settings of {@link ApplicationRows}.
 */
public final class ScriptRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final int SMALL_BYTES = 100;
  private static final int LARGE_BYTES = 64 * 1024;

  /** Quorate's servers compile their code, and Valkey's do not. */
  private static final int SERVER_WARM_UPS = 4;

  private static final String NO_PYTHON_PEER =
      "redis-py or hiredis is not installed (python3 -m pip install redis hiredis)";

  private static final List<Load> LOADS =
      List.of(
          new Load(Row.TS_GET, "get", 1, SMALL_BYTES),
          new Load(Row.TS_PUT, "put", 1, SMALL_BYTES),
          new Load(Row.TS_GET_32, "get", 32, SMALL_BYTES),
          new Load(Row.TS_PUT_32, "put", 32, SMALL_BYTES),
          new Load(Row.TS_GET_LARGE, "get", 8, LARGE_BYTES),
          new Load(Row.TS_PUT_LARGE, "put", 8, LARGE_BYTES),
          new Load(Row.PY_GET, "get", 1, SMALL_BYTES),
          new Load(Row.PY_PUT, "put", 1, SMALL_BYTES),
          new Load(Row.PY_GET_32, "get", 32, SMALL_BYTES),
          new Load(Row.PY_PUT_32, "put", 32, SMALL_BYTES));

  private record Load(Row row, String call, int callers, int bytes) {
    double perSecond(ApplicationProcess client, Duration length) throws CommandException {
      return client.perSecond(call + " " + callers + " " + bytes, length);
    }
  }

  private final Path root;

  /** Measures the clients of the source tree at {@code root}. */
  public ScriptRows(Path root) {
    this.root = root;
  }

  @Override
  public Set<Row> rows() {
    return Set.copyOf(LOADS.stream().map(Load::row).toList());
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    Map<ScriptDriver, List<Load>> drivers = drivers(bench, wanted, results);
    if (drivers.isEmpty()) {
      return;
    }
    try (ScratchDirectory data = bench.dataDirectory();
        KillableNodes nodes = KillableNodes.start(bench, FOLLOWERS, data.path());
        ValkeyReplicas valkey = ValkeyReplicas.start(bench, FOLLOWERS, data.path())) {
      int ownPasses = 1 + SERVER_WARM_UPS;
      for (var entry : drivers.entrySet()) {
        ScriptDriver driver = entry.getKey();
        List<Load> loads = entry.getValue();
        try (ApplicationProcess ours = driver.startQuorate(bench, nodes.awaitLeader(bench).port());
            ApplicationProcess other = driver.startValkey(bench, valkey.store().port())) {
          results.addWarmUp(driver.language(), "Quorate", warmUp(bench, ours, loads, ownPasses));
          results.addWarmUp(driver.language(), "Valkey", warmUp(bench, other, loads, 1));
          for (Load load : loads) {
            results.add(compare(bench, load, ours, other));
          }
        }
        ownPasses = 1; // the next language finds the servers warm
      }
    }
  }

  /** Prepares the driver of each wanted language, or skips its rows. */
  private Map<ScriptDriver, List<Load>> drivers(Bench bench, Set<Row> wanted, Results results)
      throws CommandException {
    Map<ScriptDriver, List<Load>> drivers = new LinkedHashMap<>();
    List<Load> typeScript = loads(wanted, Tool.NODE);
    if (!typeScript.isEmpty()) {
      drivers.put(ScriptDriver.typeScript(bench, root), typeScript);
    }
    List<Load> python = loads(wanted, Tool.PYTHON);
    if (!python.isEmpty() && ScriptDriver.hasPythonPeer(bench)) {
      drivers.put(ScriptDriver.python(bench, root), python);
    } else {
      python.forEach(load -> results.add(Result.skipped(load.row(), NO_PYTHON_PEER)));
    }
    return drivers;
  }

  private static List<Load> loads(Set<Row> wanted, Tool runtime) {
    return LOADS.stream()
        .filter(load -> wanted.contains(load.row()) && load.row().tools().contains(runtime))
        .toList();
  }

  /** Runs all loads in each pass, and returns the time of all passes. */
  private static Duration warmUp(
      Bench bench, ApplicationProcess client, List<Load> loads, int passes)
      throws CommandException {
    bench.printProgress("warming up " + client.label());
    for (int pass = 0; pass < passes; pass++) {
      for (Load load : loads) {
        load.perSecond(client, bench.plan().warmup().dividedBy(loads.size()));
      }
    }
    return bench.plan().warmup().multipliedBy(passes);
  }

  private static Result compare(
      Bench bench, Load load, ApplicationProcess ours, ApplicationProcess other)
      throws CommandException {
    Plan plan = bench.plan().forApplications();
    bench.printProgress(load.row().id() + ", discarded round");
    load.perSecond(ours, plan.turn());
    load.perSecond(other, plan.turn());
    Series ourRates = new Series();
    Series otherRates = new Series();
    for (int round = 1; round <= plan.rounds(); round++) {
      bench.printProgress(load.row().id() + ", round " + round + " of " + plan.rounds());
      ourRates.add(load.perSecond(ours, plan.turn()));
      otherRates.add(load.perSecond(other, plan.turn()));
    }
    Operands operands = Operands.rates(other.label(), "calls/s", ourRates, otherRates);
    String measured = other.label() + ": " + operands.describe() + "; rounds: " + plan.rounds();
    return Result.compared(load.row(), operands, measured);
  }
}
