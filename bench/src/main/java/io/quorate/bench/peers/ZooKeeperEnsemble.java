package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper from our own class path, with its default settings: a majority fsyncs every write. Its
 * admin server, which would listen on every interface, is off.
 */
public final class ZooKeeperEnsemble implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int RESPONSE_TIMEOUT_MILLIS = 2_000;

  /** The ports of one server. */
  private record Member(int clients, int followers, int elections) {
    Member() {
      this(LoopbackPort.next(), LoopbackPort.next(), LoopbackPort.next());
    }
  }

  private final List<Member> members;
  private final List<NodeProcess> servers = new ArrayList<>();

  private ZooKeeperEnsemble(int count) {
    members = Stream.generate(Member::new).limit(count).toList();
  }

  /**
   * Starts the servers, and waits until each leads or follows.
   *
   * @param data where each server gets its own directory
   */
  public static ZooKeeperEnsemble start(Bench bench, int count, Path data) throws CommandException {
    ZooKeeperEnsemble started = new ZooKeeperEnsemble(count);
    try {
      for (int at = 0; at < count; at++) {
        String name = "zookeeper-" + at;
        started.servers.add(bench.server(name, command(started.configure(at, data.resolve(name)))));
      }
      started.awaitLeaderPort(bench);
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  /** The JVM has a node's heap, and none of the options that are tuned for a node. */
  private static List<String> command(Path configuration) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(Bench.HEAP);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(QuorumPeerMain.class.getName(), configuration.toString()));
    return command;
  }

  /** Creates a server's directory, and returns its configuration file. */
  private Path configure(int at, Path directory) throws CommandException {
    Properties settings = new Properties();
    // The values of ZooKeeper's sample configuration, since the limits have no defaults.
    settings.setProperty("tickTime", "2000");
    settings.setProperty("initLimit", "10");
    settings.setProperty("syncLimit", "5");
    settings.setProperty("admin.enableServer", "false");
    settings.setProperty("dataDir", directory.toAbsolutePath().toString());
    settings.setProperty("clientPortAddress", LocalCluster.HOST);
    settings.setProperty("clientPort", Integer.toString(members.get(at).clients()));
    for (int each = 0; each < members.size(); each++) {
      Member member = members.get(each);
      settings.setProperty(
          "server." + id(each),
          LocalCluster.HOST + ":" + member.followers() + ":" + member.elections());
    }
    Path file = directory.resolve("zoo.cfg").toAbsolutePath();
    try {
      Files.createDirectories(directory);
      Files.writeString(directory.resolve("myid"), id(at));
      try (var out = Files.newOutputStream(file)) {
        settings.store(out, null);
      }
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + file + ": " + failed.getMessage());
    }
    return file;
  }

  private static String id(int at) {
    return Integer.toString(at + 1);
  }

  /** Waits until all servers serve, and returns the leader's port for clients. */
  public int awaitLeaderPort(Bench bench) throws CommandException {
    AtomicInteger leader = new AtomicInteger();
    bench.await(
        () -> {
          List<String> modes = members.stream().map(ZooKeeperEnsemble::mode).toList();
          leader.set(modes.indexOf("leader"));
          return leader.get() >= 0 && !modes.contains("");
        },
        this::exitMessage,
        START_TIMEOUT,
        POLL,
        "ZooKeeper: not all servers serve after " + START_TIMEOUT.toSeconds() + " s");
    return members.get(leader.get()).clients();
  }

  /** The mode in the response to {@code srvr}; empty unless the server serves. */
  private static String mode(Member member) {
    String field = "Mode: ";
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clients())) {
      socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .filter(line -> line.startsWith(field))
          .map(line -> line.substring(field.length()))
          .findFirst()
          .orElse("");
    } catch (IOException starting) {
      return "";
    }
  }

  private @Nullable String exitMessage() {
    return servers.stream()
        .map(NodeProcess::exitMessage)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  public void close() {
    servers.forEach(NodeProcess::close);
  }
}
