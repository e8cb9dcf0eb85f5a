package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A primary of Valkey and its replicas, each of which fsyncs every write. */
public final class ValkeyReplicas implements AutoCloseable {
  private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);
  private static final int RESPONSE_TIMEOUT_MILLIS = 2_000;

  private final List<NodeProcess> servers = new ArrayList<>();
  private final List<Follower> followers = new ArrayList<>();
  private final int port;

  private ValkeyReplicas(int port) {
    this.port = port;
  }

  /**
   * Starts the servers, each with a directory below {@code data}, and waits until every replica is
   * connected.
   */
  public static ValkeyReplicas start(Bench bench, int replicas, Path data) throws CommandException {
    List<Integer> ports = Stream.generate(LoopbackPort::next).limit(replicas + 1L).toList();
    ValkeyReplicas started = new ValkeyReplicas(ports.get(0));
    try {
      for (int at = 0; at <= replicas; at++) {
        Path directory = ScratchDirectory.in(data, "--out", "valkey-").path();
        List<String> command = command(directory, ports, at);
        NodeProcess server = bench.server(Tool.VALKEY.command() + "-" + at, command);
        started.servers.add(server);
        if (at > 0) {
          started.followers.add(new ValkeyFollower(server, ports.get(at), directory));
        }
        bench.awaitAccepting(server, ports.get(at));
      }
      started.awaitLinked(bench, replicas);
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  private static List<String> command(Path directory, List<Integer> ports, int at) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Tool.VALKEY.path(),
                "--port",
                ports.get(at).toString(),
                "--bind",
                LocalCluster.HOST,
                "--save",
                "",
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--repl-diskless-sync-delay",
                "0",
                "--dir",
                directory.toString()));
    if (at > 0) {
      command.addAll(List.of("--replicaof", LocalCluster.HOST, ports.get(0).toString()));
    }
    return command;
  }

  /** {@code WAIT} returns how many replicas have what was written before it. */
  private void awaitLinked(Bench bench, int replicas) throws CommandException {
    bench.await(
        () -> (":" + replicas).equals(secondReply("SET key-0000 x", "WAIT " + replicas + " 500")),
        LINK_TIMEOUT,
        Duration.ofMillis(100),
        Tool.VALKEY.command()
            + ": not all replicas linked within "
            + LINK_TIMEOUT.toSeconds()
            + " s");
  }

  private String secondReply(String first, String second) throws CommandException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
      String both = first + "\r\n" + second + "\r\n";
      socket.getOutputStream().write(both.getBytes(StandardCharsets.US_ASCII));
      BufferedReader replies =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      replies.readLine();
      return String.valueOf(replies.readLine());
    } catch (IOException failed) {
      throw CommandException.failed(Tool.VALKEY.command() + ": " + failed.getMessage());
    }
  }

  /** The process ID of a server itself, not of its guard. Server 0 is the primary. */
  public long pid(int server) throws CommandException {
    NodeProcess guard = servers.get(server);
    Optional<String> shell = guard.process().info().command();
    return guard
        .process()
        .children()
        .filter(child -> !child.info().command().equals(shell))
        .findFirst()
        .orElseThrow(() -> CommandException.failed(guard.name() + " has exited"))
        .pid();
  }

  /** The replicas. */
  public List<Follower> followers() {
    return List.copyOf(followers);
  }

  /** These servers as a load target. */
  public ReplicatedStore store() {
    List<NodeProcess> primaryLast = new ArrayList<>(servers);
    Collections.rotate(primaryLast, -1);
    return new ReplicatedStore(Tool.VALKEY.command(), port, primaryLast, ValkeyWire::new);
  }

  @Override
  public void close() {
    servers.forEach(NodeProcess::close);
  }
}
