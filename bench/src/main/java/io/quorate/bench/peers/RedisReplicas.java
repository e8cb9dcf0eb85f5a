package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Ports;
import io.quorate.bench.tools.Tool;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** A Redis primary and its replicas, all in memory only. */
public final class RedisReplicas implements AutoCloseable {
  private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);
  private static final int RESPONSE_TIMEOUT_MILLIS = 2_000;

  private final Servers servers;
  private final int port;

  private RedisReplicas(Servers servers, int port) {
    this.servers = servers;
    this.port = port;
  }

  /** Starts the servers and waits until every replica is connected. */
  public static RedisReplicas start(Bench bench, int replicas) throws CommandException {
    List<Integer> ports = Ports.free(replicas + 1);
    RedisReplicas started = new RedisReplicas(new Servers(), ports.get(0));
    try {
      for (int at = 0; at <= replicas; at++) {
        NodeProcess server =
            started.servers.add(bench.server("redis-" + at, command(bench, ports, at)));
        bench.awaitAccepting(server, ports.get(at));
      }
      started.awaitLinked(bench, replicas);
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  private static List<String> command(Bench bench, List<Integer> ports, int at) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Objects.requireNonNull(Tool.REDIS.find()).toString(),
                "--port",
                ports.get(at).toString(),
                "--bind",
                LocalCluster.HOST,
                "--save",
                "",
                "--appendonly",
                "no",
                "--repl-diskless-sync-delay",
                "0",
                "--dir",
                bench.scratch().toString()));
    if (at > 0) {
      command.addAll(List.of("--replicaof", LocalCluster.HOST, ports.get(0).toString()));
    }
    return command;
  }

  /** {@code WAIT} returns how many replicas have what was written before it. */
  private void awaitLinked(Bench bench, int replicas) throws CommandException {
    long deadlineNanos = System.nanoTime() + LINK_TIMEOUT.toNanos();
    while (!(":" + replicas).equals(secondReply("SET key-0000 x", "WAIT " + replicas + " 500"))) {
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "redis-server: not all replicas linked within " + LINK_TIMEOUT.toSeconds() + " s");
      }
      bench.pause(Duration.ofMillis(100));
    }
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
      throw CommandException.failed("redis-server: " + failed.getMessage());
    }
  }

  /** These servers as a load target. */
  public ReplicatedStore store() {
    List<NodeProcess> primaryLast = new ArrayList<>(servers.running());
    Collections.rotate(primaryLast, -1);
    return new ReplicatedStore("redis-server", port, primaryLast, RedisSets::new);
  }

  @Override
  public void close() {
    servers.close();
  }
}
