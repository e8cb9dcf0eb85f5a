package io.quorate.bench.rows;

import io.quorate.bench.peers.BareReplicas;
import io.quorate.bench.peers.RedisReplicas;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * PUT to a leader of five followers, compared with Redis with five replicas and bare Netty that
 * replicates, in alternating turns. One client loads them all.
 */
public final class WriteRows implements Experiment {
  private static final int BYTES = 64;
  private static final Set<Row> CPU_ROWS =
      EnumSet.of(
          Row.PUT_PROCESSOR_1,
          Row.PUT_PROCESSOR_5,
          Row.PUT_PROCESSOR_THREADS_1,
          Row.PUT_PROCESSOR_THREADS_5);

  /** What the client writes, and whether it has a thread for each connection. */
  private record Load(int quorum, int valueBytes, boolean threads) {
    Load(int quorum, int valueBytes) {
      this(quorum, valueBytes, false);
    }

    ReplicatedStore.Turn run(Bench bench, ReplicatedStore store, Duration length)
        throws CommandException {
      return threads
          ? store.putsFromThreads(bench, quorum, valueBytes, Wrk.CONNECTIONS, length)
          : store.puts(bench, quorum, valueBytes, length);
    }
  }

  private static final Map<Row, Load> LOADS =
      new EnumMap<>(
          Map.of(
              Row.PUT_1,
              new Load(1, BYTES),
              Row.PUT_3,
              new Load(3, BYTES),
              Row.PUT_5,
              new Load(5, BYTES),
              Row.PUT_PROCESSOR_1,
              new Load(1, BYTES),
              Row.PUT_PROCESSOR_5,
              new Load(5, BYTES),
              Row.PUT_PROCESSOR_THREADS_1,
              new Load(1, BYTES, true),
              Row.PUT_PROCESSOR_THREADS_5,
              new Load(5, BYTES, true),
              Row.PUT_BARE,
              new Load(1, BYTES),
              Row.PUT_1_KIB,
              new Load(3, 1 << 10),
              Row.PUT_16_KIB,
              new Load(3, 16 << 10)));

  /** The turns of each store under each load that a wanted row needs, in the order of the rows. */
  private final Map<Load, Map<ReplicatedStore, WriteTurns>> turns = new LinkedHashMap<>();

  private final Series puts = new Series();
  private final Series gets = new Series();

  @Override
  public Set<Row> rows() {
    Set<Row> rows = EnumSet.copyOf(LOADS.keySet());
    rows.add(Row.PUT_GET);
    return rows;
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (!ProcFile.isAvailable()) {
      CPU_ROWS.stream()
          .filter(wanted::contains)
          .forEach(
              row -> results.add(Result.skipped(row, "CPU times are available only on Linux")));
    }
    try (RedisReplicas redis =
            Peer.start(
                Tool.REDIS,
                results.remaining(wanted),
                bench,
                results,
                () -> RedisReplicas.start(bench, Bench.FOLLOWERS));
        BareReplicas bare =
            wanted.contains(Row.PUT_BARE) ? BareReplicas.start(bench, Bench.FOLLOWERS) : null) {
      Set<Row> remaining = results.remaining(wanted);
      if (!remaining.isEmpty()) {
        measure(
            bench,
            remaining,
            results,
            redis == null ? null : redis.store(),
            bare == null ? null : bare.store());
      }
    }
  }

  private void measure(
      Bench bench,
      Set<Row> wanted,
      Results results,
      @Nullable ReplicatedStore redis,
      @Nullable ReplicatedStore bare)
      throws CommandException {
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      ReplicatedStore ours = ReplicatedStore.of(cluster);
      Map<Row, ReplicatedStore> others = new EnumMap<>(Row.class);
      for (Row row : wanted) {
        if (LOADS.containsKey(row)) {
          others.put(row, Objects.requireNonNull(row == Row.PUT_BARE ? bare : redis));
        }
      }
      resetTurns(ours, others);
      warm(bench, ours);
      for (int round = 0; round <= bench.plan().rounds(); round++) {
        bench.printRound("PUT", round);
        if (round == 1) {
          resetTurns(ours, others);
        }
        turns(bench);
        if (wanted.contains(Row.PUT_GET)) {
          Wrk wrk = new Wrk(bench);
          puts.add(wrk.puts(cluster.leader(), 1, bench.plan().turn()));
          gets.add(wrk.gets(cluster.leader(), 1, bench.plan().turn()));
        }
      }
      others.forEach((row, other) -> report(row, ours, other, results));
    }
    if (wanted.contains(Row.PUT_GET)) {
      String measured = puts.formatMedianRound(gets, "requests/s") + ", both of wrk";
      results.add(Result.measured(Row.PUT_GET, puts.dividedBy(gets), measured));
    }
  }

  /** Warms each store up with all its loads in turn: each of them runs some code of its own. */
  private void warm(Bench bench, ReplicatedStore ours) throws CommandException {
    Map<ReplicatedStore, Set<Load>> loads = new LinkedHashMap<>();
    loads.put(ours, new LinkedHashSet<>(Set.of(new Load(1, BYTES))));
    turns.forEach(
        (load, ofStore) ->
            ofStore
                .keySet()
                .forEach(
                    store ->
                        loads.computeIfAbsent(store, first -> new LinkedHashSet<>()).add(load)));
    for (Map.Entry<ReplicatedStore, Set<Load>> ofStore : loads.entrySet()) {
      bench.printProgress("warming up " + ofStore.getKey().name());
      WarmUp.run(length -> perSecond(bench, ofStore.getKey(), ofStore.getValue(), length));
    }
  }

  /** The writes per second of all these loads together, which share the time. */
  private static double perSecond(
      Bench bench, ReplicatedStore store, Set<Load> loads, Duration length)
      throws CommandException {
    double sum = 0;
    for (Load load : loads) {
      Duration share = length.dividedBy(loads.size());
      sum += load.run(bench, store, share).perSecond();
    }
    return sum;
  }

  /** Discards the results so far. Round 0 only ensures that each kind of turn has run once. */
  private void resetTurns(ReplicatedStore ours, Map<Row, ReplicatedStore> others) {
    turns.clear();
    others.forEach(
        (row, other) -> {
          Map<ReplicatedStore, WriteTurns> ofLoad =
              turns.computeIfAbsent(
                  Objects.requireNonNull(LOADS.get(row)), load -> new LinkedHashMap<>());
          ofLoad.putIfAbsent(ours, new WriteTurns());
          ofLoad.putIfAbsent(other, new WriteTurns());
        });
    puts.clear();
    gets.clear();
  }

  private void turns(Bench bench) throws CommandException {
    for (var ofLoad : turns.entrySet()) {
      Load load = ofLoad.getKey();
      for (var ofStore : ofLoad.getValue().entrySet()) {
        ReplicatedStore store = ofStore.getKey();
        ofStore.getValue().add(load.run(bench, store, bench.plan().turn()));
      }
    }
  }

  private void report(Row row, ReplicatedStore ours, ReplicatedStore other, Results results) {
    Map<ReplicatedStore, WriteTurns> ofLoad = Objects.requireNonNull(turns.get(LOADS.get(row)));
    WriteTurns here = Objects.requireNonNull(ofLoad.get(ours));
    WriteTurns there = Objects.requireNonNull(ofLoad.get(other));
    int round = here.micros().medianRound(there.micros());
    results.add(
        CPU_ROWS.contains(row)
            ? Result.measured(
                row,
                here.micros().dividedBy(there.micros()),
                here.formatMicros(round) + " / " + there.formatMicros(round) + " for each write")
            : Result.ratio(row, here.perSecond(), there.perSecond(), "writes/s"));
  }
}
