package io.quorate.loadgen.play;

import io.quorate.charts.Topology;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.cluster.TopologyKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** A cluster to play with, its clients, its checker and its page. */
public final class Play {

  private static final Duration POLL = Duration.ofMillis(500);
  private static final int DEFAULT_NODE_PORT = 8_080;
  private static final int MAX_PORT = 65_535;
  private static final int SEARCHED_PORTS = 920;

  private Play() {}

  /**
   * Runs until the user stops it.
   *
   * @param port of the page; the nodes take the next free ones
   * @return the exit status
   */
  public static int run(Topology topology, int port, boolean opensBrowser, CommandContext context)
      throws CommandException {
    Path scratch = ScratchDirectory.temporary("quorate-play-", "data");
    LocalCluster.Config config =
        new LocalCluster.Config(
            topology.followers(),
            null,
            DelayRange.of(topology),
            firstNodePort(port, topology.followers() + 1),
            scratch.resolve("output"),
            Map.of("TEST_DOOR", "true"),
            scratch.resolve("data"),
            topology.zones());
    try (HttpClient client = new HttpClient();
        LocalCluster cluster = LocalCluster.start(config, client, context)) {
      context.out().println("warming up the nodes");
      PlayWarmUp.run(cluster, config.delays(), client, context.stop());
      Playground playground = new Playground(cluster, client);
      TopologyKeeper.apply(cluster, topology, client, context.stop())
          .keep(playground::runningNodes);
      CheckedTraffic traffic = new CheckedTraffic(client, playground, context.stop());
      PlayReset reset = new PlayReset(cluster, playground, traffic, client, context.stop());
      try (PlayServer server = serve(port, playground, traffic, reset)) {
        traffic.start();
        context.out().println("the page is at " + server.url());
        context.out().println("Ctrl-C stops the playground");
        if (opensBrowser) {
          open(server.url());
        }
        while (!context.stop().await(POLL)) {
          playground.syncLinks();
          server.publish();
        }
      } finally {
        traffic.stop();
        playground.resumeAll();
      }
      return 0;
    } finally {
      delete(scratch);
    }
  }

  private static PlayServer serve(
      int port, Playground playground, CheckedTraffic traffic, PlayReset reset)
      throws CommandException {
    try {
      PlayServer server = new PlayServer(port, playground, traffic::verdict, reset);
      server.start();
      return server;
    } catch (IOException inUse) {
      throw CommandException.failed("port " + port + " is in use; --port takes a free port");
    }
  }

  /**
   * The first of {@code count} consecutive free ports: nodes must restart on the same ports. They
   * follow the page's port, unless that is 0 or too few are free after it.
   */
  static int firstNodePort(int pagePort, int count) throws CommandException {
    OptionalInt afterPage = pagePort == 0 ? OptionalInt.empty() : firstOfFree(pagePort + 1, count);
    if (afterPage.isPresent()) {
      return afterPage.getAsInt();
    }
    return firstOfFree(DEFAULT_NODE_PORT, count)
        .orElseThrow(
            () ->
                CommandException.failed(
                    "there are no " + count + " free ports in a row; choose others with --port"));
  }

  private static OptionalInt firstOfFree(int from, int count) {
    int last = Math.min(from + SEARCHED_PORTS, MAX_PORT + 1 - count);
    return IntStream.iterate(from, first -> first <= last, first -> first + count)
        .filter(first -> IntStream.range(first, first + count).allMatch(LoopbackPort::isFree))
        .findFirst();
  }

  /** Opens the page in a browser, if the system has a command for that. */
  private static void open(String url) {
    String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
    List<String> command = List.of(system.contains("mac") ? "open" : "xdg-open", url);
    try {
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException noBrowser) {
      // The address was printed.
    }
  }

  private static void delete(Path directory) {
    try {
      ScratchDirectory.delete(directory);
    } catch (CommandException undeleted) {
      System.err.println(undeleted.getMessage());
    }
  }
}
