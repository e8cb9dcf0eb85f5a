package io.quorate.bench;

import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.bench.tools.WrkReport;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Measures how throughput and p99 of GET and PUT w=1 grow, with one turn for each point. Each
 * cluster is warmed up before its first point.
 */
final class Scaling {
  private static final long[] CONNECTIONS = {1, 4, 16, 32, 64, 256, 1_000};
  private static final long[] VALUE_BYTES = {0, 64, 1 << 10, 16 << 10, 128 << 10, 1 << 20};
  private static final long[] KEYS = {100, 10_000, 1_000_000, 5_000_000};
  private static final long[] FOLLOWERS = {0, 1, 2, 3, 5, 7, 9};
  private static final long[] LOOPS = {1, 2};
  private static final int DEFAULT_KEYS = 100;
  private static final int DEFAULT_BYTES = 64;

  /** Fewer keys for large values, so that the nodes need not hold a hundred of them. */
  private static final int LARGE_VALUE_KEYS = 10;

  private static final int LARGE_VALUE_BYTES = 16 << 10;

  /** The whole heap from the start, because growing it costs full collections. */
  private static final List<String> HEAP_OF_MANY_KEYS = List.of("-Xms3g", "-Xmx3g");

  private static final int FOLLOWERS_OF_MANY_KEYS = 1;

  /** The load of one point. */
  private record Load(int connections, int valueBytes, long keys) {
    static final Load DEFAULT = new Load(Wrk.CONNECTIONS, DEFAULT_BYTES, DEFAULT_KEYS);
  }

  private final Bench bench;
  private final Wrk wrk;

  Scaling(Bench bench) {
    this.bench = bench;
    wrk = new Wrk(bench);
  }

  /**
   * Measures all curves. A curve that fails ends with a point that holds the error, and the others
   * continue. Once the user requests a stop, no further curve starts.
   *
   * @throws CommandException when wrk is missing
   */
  List<ScalingCurve> measure() throws CommandException {
    if (Tool.WRK.find() == null) {
      throw CommandException.failed("--scaling: " + Tool.WRK.missing());
    }
    List<ScalingCurve> curves = new ArrayList<>();
    for (Supplier<ScalingCurve> curve :
        List.<Supplier<ScalingCurve>>of(
            this::connections, this::valueBytes, this::followers, this::loops, this::keys)) {
      if (!bench.context().stop().isRequested()) {
        curves.add(curve.get());
      }
    }
    return curves;
  }

  /** Measures the points of a curve in their order, and adds each as soon as it is measured. */
  interface Measurement {
    void measure(List<ScalingCurve.Point> points) throws CommandException;
  }

  /** Runs a measurement and returns its points. If it fails, the last point holds the error. */
  static List<ScalingCurve.Point> points(String quantity, long[] all, Measurement measurement) {
    List<ScalingCurve.Point> points = new ArrayList<>();
    try {
      measurement.measure(points);
    } catch (CommandException failure) {
      long at = all[Math.min(points.size(), all.length - 1)];
      points.add(
          new ScalingCurve.Point(at, null, null, quantity + " " + at + ": " + failure.line()));
    }
    return points;
  }

  private ScalingCurve connections() {
    Measurement measurement =
        points -> {
          try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
            warm(cluster, 1);
            for (long each : CONNECTIONS) {
              Load load = new Load((int) each, DEFAULT_BYTES, DEFAULT_KEYS);
              points.add(point("connections", each, cluster, load, 1));
            }
          }
        };
    return new ScalingCurve(
        "connections",
        "connections",
        "five followers, 64 bytes, 100 keys",
        points("connections", CONNECTIONS, measurement));
  }

  private ScalingCurve valueBytes() {
    Measurement measurement =
        points -> {
          try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
            warm(cluster, 1);
            for (long each : VALUE_BYTES) {
              int keys = each > LARGE_VALUE_BYTES ? LARGE_VALUE_KEYS : DEFAULT_KEYS;
              Load load = new Load(Wrk.CONNECTIONS, (int) each, keys);
              points.add(point("value bytes", each, cluster, load, 1));
            }
          }
        };
    return new ScalingCurve(
        "value-bytes",
        "value (bytes)",
        "five followers, 32 connections, 10 to 100 keys",
        points("value bytes", VALUE_BYTES, measurement));
  }

  private ScalingCurve followers() {
    Measurement measurement =
        points -> {
          for (long each : FOLLOWERS) {
            int quorum = each == 0 ? 0 : 1;
            try (LocalCluster cluster = bench.cluster((int) each)) {
              warm(cluster, quorum);
              points.add(point("followers", each, cluster, Load.DEFAULT, quorum));
            }
          }
        };
    return new ScalingCurve(
        "followers",
        "followers",
        "32 connections, 64 bytes, 100 keys; w=0 without any",
        points("followers", FOLLOWERS, measurement));
  }

  private ScalingCurve loops() {
    Measurement measurement =
        points -> {
          for (long each : LOOPS) {
            Map<String, String> variables = Map.of("EVENT_LOOPS", Long.toString(each));
            try (LocalCluster cluster =
                bench.cluster(Bench.FOLLOWERS, variables, bench.context())) {
              warm(cluster, 1);
              points.add(point("event loops", each, cluster, Load.DEFAULT, 1));
            }
          }
        };
    return new ScalingCurve(
        "event-loops",
        "event loops of every node",
        "five followers, 32 connections, 64 bytes, 100 keys",
        points("event loops", LOOPS, measurement));
  }

  private ScalingCurve keys() {
    Measurement measurement =
        points -> {
          try (LocalCluster cluster =
              bench.withHeap(HEAP_OF_MANY_KEYS).cluster(FOLLOWERS_OF_MANY_KEYS)) {
            warm(cluster, 1);
            for (long each : KEYS) {
              bench.printProgress("filling to " + each + " keys");
              KeyLoader.fill(bench, cluster.leader(), 1, each);
              Load load = new Load(Wrk.CONNECTIONS, DEFAULT_BYTES, each);
              points.add(point("keys", each, cluster, load, 1));
            }
          }
        };
    return new ScalingCurve(
        "keys",
        "keys",
        "one follower, 32 connections, 64 bytes",
        points("keys", KEYS, measurement));
  }

  private void warm(LocalCluster cluster, int quorum) throws CommandException {
    bench.printProgress("warming up");
    WarmUp.run(length -> wrk.puts(cluster.leader(), quorum, length));
    WarmUp.run(length -> wrk.gets(cluster.leader(), 1, length));
  }

  private ScalingCurve.Point point(
      String quantity, long at, LocalCluster cluster, Load load, int quorum)
      throws CommandException {
    bench.printProgress(quantity + ": " + at);
    NodeUrl leader = cluster.leader();
    Duration turn = bench.plan().turn();
    WrkReport put = null;
    try {
      put =
          wrk.run(
              leader,
              load.connections(),
              turn,
              Wrk.Script.PUT,
              quorum,
              load.valueBytes(),
              load.keys());
      WrkReport get = wrk.run(leader, load.connections(), turn, Wrk.Script.GET, 1, load.keys());
      return new ScalingCurve.Point(at, get, put, null);
    } catch (CommandException failure) {
      String ended = cluster.exitMessage();
      if (bench.context().stop().isRequested() || ended != null) {
        throw ended == null ? failure : CommandException.failed(ended);
      }
      return new ScalingCurve.Point(at, null, put, quantity + " " + at + ": " + failure.line());
    }
  }
}
