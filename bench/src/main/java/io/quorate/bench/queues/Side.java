package io.quorate.bench.queues;

import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.LimitedDisk;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The running nodes and clients of one build. */
final class Side implements AutoCloseable {
  /** Longer than a leader takes to notice that its links are idle. */
  private static final Duration IDLE = Duration.ofMillis(2_500);

  private final Bench bench;
  private final String name;
  private final Links links;
  private final KillableNodes nodes;
  private final Map<Language, ApplicationProcess> drivers = new EnumMap<>(Language.class);
  private NodeUrl leader;
  private long epoch;
  private long lastResponseNanos = System.nanoTime();

  private Side(Bench bench, String name, Links links, KillableNodes nodes) throws CommandException {
    this.bench = bench;
    this.name = name;
    this.links = links;
    this.nodes = nodes;
    leader = nodes.awaitLeader(bench);
  }

  /** Starts the nodes, and waits until they have a leader. */
  static Side start(Bench bench, String name, Checkout build, Condition condition, Path data)
      throws CommandException {
    List<String> command = new ArrayList<>();
    if (!condition.fsyncDelay().isZero()) {
      command.addAll(LimitedDisk.withFsyncDelay(bench, condition.fsyncDelay()));
    }
    command.addAll(build.nodes().command());
    Links links = new Links(condition);
    KillableNodes nodes = null;
    try {
      nodes =
          KillableNodes.start(bench.withNodeCommand(command), condition.followers(), data, links);
      return new Side(bench, name, links, nodes);
    } catch (CommandException failure) {
      if (nodes != null) {
        nodes.close();
      }
      links.close();
      throw failure;
    }
  }

  /**
   * @param sources the checkout that has the drivers
   */
  void startClients(Checkout build, Path sources) throws CommandException {
    for (Language language : Language.values()) {
      List<String> command = language.command(build, sources, bench.scratch(), leader.toString());
      String label = name + " (" + language.title() + ")";
      drivers.put(language, new ApplicationProcess(bench, label, command));
    }
  }

  /** Narrows the links of the node that leads now. That node must lead until the end. */
  void settle() throws CommandException {
    leader = nodes.awaitLeader(bench);
    epoch = bench.statusNumber(leader, "epoch");
    links.narrow(leader);
  }

  BulkLoad startLoad(Call call) {
    return new BulkLoad(bench, leader, call);
  }

  /** Makes a client repeat these calls side by side, each at least once. Does not wait. */
  void begin(Language language, List<Call> calls, Duration length) {
    String jobs = calls.stream().map(call -> call.job(length)).collect(Collectors.joining(","));
    driver(language).send(jobs);
  }

  /** Waits for the outcomes of the next call that was begun. */
  Readings await(Language language, Duration length) throws CommandException {
    Readings millis = parse(driver(language).receive(length));
    lastResponseNanos = System.nanoTime();
    return millis;
  }

  /** Reads a line of a {@link QueueDriver}. */
  static Readings parse(String line) {
    List<Double> millis = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      try {
        millis.add(Double.parseDouble(word));
      } catch (NumberFormatException cause) {
        failures.add(word);
      }
    }
    return new Readings(millis, failures);
  }

  /** Makes the call once, when the cluster has been idle. */
  Readings callAfterIdleTime(Language language, Call call) throws CommandException {
    Duration remaining = IDLE.minusNanos(System.nanoTime() - lastResponseNanos);
    bench.pause(remaining.isNegative() ? Duration.ZERO : remaining);
    begin(language, List.of(call), Duration.ZERO);
    return await(language, Duration.ZERO);
  }

  /** Another leader would have other links, and would not get the bulk load. */
  void requireSameLeader() throws CommandException {
    if (bench.statusNumber(leader, "epoch") != epoch) {
      throw CommandException.failed(
          "the nodes of "
              + name
              + " held an election: load alone caused it, unless the machine was busy");
    }
  }

  private ApplicationProcess driver(Language language) {
    return Objects.requireNonNull(drivers.get(language));
  }

  @Override
  public void close() {
    drivers.values().forEach(ApplicationProcess::close);
    nodes.close();
    links.close();
  }
}
