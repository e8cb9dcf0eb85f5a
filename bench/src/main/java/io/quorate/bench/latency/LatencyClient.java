package io.quorate.bench.latency;

import io.quorate.charts.Sweep;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.load.ArrivalSchedule;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.ResumableSchedule;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The client of all systems, in a process of its own. It responds to each {@link Offer} on its
 * standard input with an {@link Outcome}, each a line of JSON. Its young generation is emptied
 * before each turn, and holds all that a turn allocates.
 */
public final class LatencyClient {
  private static final int CONNECTIONS = 256;
  private static final Mix HALF_READS = new Mix(0.5, Sweep.ReadFrom.LEADER);

  /** These requests open the connections, and are not measured. */
  private static final int LEAD_IN_REQUESTS = 2 * CONNECTIONS;

  /** How long after the end of its schedule a turn is abandoned. */
  private static final Duration MAX_BACKLOG = Duration.ofSeconds(2);

  private LatencyClient() {}

  /**
   * The load of one turn.
   *
   * @param port of the leader
   * @param rate requests per second
   */
  record Offer(Subject subject, int port, int keys, int rate, long millis) {}

  static List<String> command() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-Xms2300m",
        "-Xmx2300m",
        "-Xmn2g",
        "-XX:+AlwaysPreTouch",
        "-Xlog:disable",
        "-Dio.netty.leakDetection.level=disabled",
        "-cp",
        System.getProperty("java.class.path"),
        LatencyClient.class.getName());
  }

  /** Runs until its standard input closes. */
  public static void main(String[] arguments) throws IOException {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (HttpClient client = new HttpClient()) {
      long seed = 0;
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        Offer offer = Json.MAPPER.readValue(line, Offer.class);
        System.out.println(Json.compact(measure(client, offer, seed++)));
      }
    }
  }

  static Outcome measure(HttpClient client, Offer offer, long seed) {
    Workload workload = Workload.uniform(seed, offer.keys(), RandomKeys.VALUE_BYTES);
    RandomKeys protocol = new RandomKeys(client, offer.subject().wire(offer.port()), workload);
    Traffic.Config config =
        new Traffic.Config(
            new NodeUrl(LocalCluster.HOST, offer.port()),
            List.of(),
            CONNECTIONS,
            HALF_READS,
            null,
            MAX_BACKLOG);
    ArrivalSchedule arrivals = new ArrivalSchedule(Sweep.Arrivals.POISSON, offer.rate(), seed);
    try (Traffic traffic = new Traffic(client, config, new WriteLog(workload), protocol)) {
      Duration leadIn = Duration.ofSeconds(LEAD_IN_REQUESTS).dividedBy(offer.rate());
      if (run(traffic, arrivals, leadIn, new PassRecording()).cutShort() != null) {
        return Outcome.notSustained("fell behind while it connected");
      }
      PassRecording recording = new PassRecording();
      System.gc();
      long before = collections();
      RunResult result = run(traffic, arrivals, Duration.ofMillis(offer.millis()), recording);
      return outcome(result, recording, collections() - before);
    }
  }

  private static RunResult run(
      Traffic traffic, ArrivalSchedule arrivals, Duration length, PassRecording into) {
    RunResult abandoned =
        new RunResult(0, false, "fell more than " + MAX_BACKLOG.toSeconds() + " s behind");
    return traffic
        .openLoop(new ResumableSchedule(arrivals, Duration.ZERO), Quota.lasting(length), into)
        .completeOnTimeout(abandoned, length.plus(MAX_BACKLOG).toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** A failed request has no latency, so even one would improve the tail. */
  private static Outcome outcome(RunResult result, PassRecording recording, long collections) {
    if (recording.failed() > 0) {
      return Outcome.notSustained("failed " + String.join(", ", recording.failures()));
    }
    if (!Boolean.TRUE.equals(result.rateReached())) {
      return Outcome.notSustained(
          Objects.requireNonNullElse(result.cutShort(), "latency kept rising"));
    }
    Map<Figure, Double> millis = new EnumMap<>(Figure.class);
    for (Figure figure : Figure.values()) {
      millis.put(figure, figure.millis(recording));
    }
    return new Outcome(null, millis, collections);
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}
