package io.quorate.bench.latency;

import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Offers the systems rising rates in turns. All run throughout, and one at a time has load. */
public final class Latency {
  public static final int DEFAULT_ROUNDS = 3;

  /** Requests per second; each is twice the one before. */
  static final List<Integer> RATES = List.of(2_500, 5_000, 10_000, 20_000, 40_000, 80_000, 160_000);

  /** The rates of the tables, whose turns are longer. */
  static final List<Integer> TABLE_RATES = List.of(5_000, 20_000);

  /** The rate of the warm-up, and of the turns that wait for a snapshot. */
  private static final int BUSY_RATE = 20_000;

  /** In a full plan, these write more than the default of {@code SNAPSHOT_BYTES}. */
  private static final int MAX_EXTRA_TURNS = 14;

  private static final int LONG_TURN_FACTOR = 3;

  /** Runs one turn. */
  interface Turns {
    Turn take(Subject subject, int rate, Duration length) throws CommandException;
  }

  private final Plan plan;
  private final List<Turn> rounds = new ArrayList<>();
  private final List<Turn> extra = new ArrayList<>();

  Latency(Plan plan) {
    this.plan = plan;
  }

  /** Skips a system that is not installed. After a failure, the report has the turns before it. */
  public static LatencyReport measure(Bench bench, Set<Subject> requested) {
    List<Subject> subjects = new ArrayList<>();
    for (Subject subject : requested) {
      Tool tool = subject.tool();
      if (tool != null && tool.find() == null) {
        bench.printProgress(tool.missing());
      } else {
        subjects.add(subject);
      }
    }
    Latency latency = new Latency(bench.plan());
    try (ScratchDirectory data = bench.dataDirectory();
        Servers servers = new Servers(bench, data.path());
        ApplicationProcess client =
            new ApplicationProcess(bench, "the open loop", LatencyClient.command())) {
      for (Subject subject : subjects) {
        bench.printProgress("starting " + subject.title());
        servers.start(subject);
        if (subject != Subject.NETTY) {
          RandomKeys.fill(bench, subject, servers.awaitLeader(subject).port(), keys(bench));
        }
      }
      latency.run(subjects, new LiveTurns(bench, servers, client));
      return latency.report(null);
    } catch (CommandException failure) {
      return latency.report(failure.line());
    }
  }

  private static int keys(Bench bench) {
    return Math.toIntExact(bench.plan().keys());
  }

  void run(List<Subject> subjects, Turns turns) throws CommandException {
    for (Subject subject : subjects) {
      // For the other systems, it is mostly the client that compiles its code.
      Duration warmUp =
          subject == Subject.QUORATE ? plan.warmup().multipliedBy(2) : plan.warmup().dividedBy(2);
      turns.take(subject, BUSY_RATE, warmUp);
    }
    for (int round = 0; round < plan.rounds(); round++) {
      runRound(subjects, turns);
    }
    while (subjects.contains(Subject.QUORATE)
        && report(null).snapshotTurns().isEmpty()
        && extra.size() < MAX_EXTRA_TURNS) {
      extra.add(turns.take(Subject.QUORATE, BUSY_RATE, length(Subject.QUORATE, BUSY_RATE)));
    }
  }

  private void runRound(List<Subject> subjects, Turns turns) throws CommandException {
    Set<Subject> saturated = EnumSet.noneOf(Subject.class);
    for (int rate : RATES) {
      for (Subject subject : subjects) {
        Turn turn =
            saturated.contains(subject)
                ? new Turn(subject, rate, false, Outcome.notSustained("failed at a lower rate"))
                : turns.take(subject, rate, length(subject, rate));
        rounds.add(turn);
        if (!turn.outcome().sustained()) {
          saturated.add(subject);
        }
      }
    }
  }

  private Duration length(Subject subject, int rate) {
    boolean isLong = subject != Subject.NETTY && TABLE_RATES.contains(rate);
    return isLong ? plan.turn().multipliedBy(LONG_TURN_FACTOR) : plan.turn();
  }

  LatencyReport report(@Nullable String failure) {
    return new LatencyReport(plan.keys(), List.copyOf(rounds), List.copyOf(extra), failure);
  }

  private record LiveTurns(Bench bench, Servers servers, ApplicationProcess client)
      implements Turns {
    @Override
    public Turn take(Subject subject, int rate, Duration length) throws CommandException {
      NodeUrl leader = servers.awaitLeader(subject);
      long before = snapshotVersion(subject, leader);
      client.send(
          Json.compact(
              new LatencyClient.Offer(
                  subject, leader.port(), keys(bench), rate, length.toMillis())));
      String line = client.receive(length);
      Outcome outcome = Json.parse(line.getBytes(StandardCharsets.UTF_8), Outcome.class);
      if (outcome == null) {
        throw CommandException.failed("the client failed: " + line);
      }
      Turn turn = new Turn(subject, rate, snapshotVersion(subject, leader) != before, outcome);
      bench.printProgress(LatencyReport.line(turn, length));
      return turn;
    }

    private long snapshotVersion(Subject subject, NodeUrl leader) throws CommandException {
      return subject == Subject.QUORATE ? bench.statusNumber(leader, "snapshot_version") : 0;
    }
  }
}
