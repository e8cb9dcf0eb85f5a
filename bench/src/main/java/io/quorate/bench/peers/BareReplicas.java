package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A leader and followers of {@link BareReplication}. */
public final class BareReplicas implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private final List<NodeProcess> servers = new ArrayList<>();
  private int port;

  private BareReplicas() {}

  /** Starts the processes and waits until the leader is connected to all followers. */
  public static BareReplicas start(Bench bench, int followers) throws CommandException {
    BareReplicas started = new BareReplicas();
    try {
      List<String> ports = new ArrayList<>();
      for (int at = 1; at <= followers; at++) {
        ports.add(Integer.toString(started.add(bench, "bare-follower-" + at, List.of())));
      }
      started.port = started.add(bench, "bare-leader", ports);
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  private int add(Bench bench, String name, List<String> arguments) throws CommandException {
    NodeProcess program = bench.program(name, BareReplication.class, arguments);
    servers.add(program);
    return program.awaitListening(START_TIMEOUT, bench.context().stop()).port();
  }

  /** These replicas as a load target. */
  public ReplicatedStore store() {
    return new ReplicatedStore("bare Netty", port, List.copyOf(servers), HttpWire::new);
  }

  @Override
  public void close() {
    servers.forEach(NodeProcess::close);
  }
}
