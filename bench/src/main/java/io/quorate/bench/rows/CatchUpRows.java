package io.quorate.bench.rows;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.RestartableNode;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Ports;
import io.quorate.bench.tools.Samples;
import io.quorate.bench.tools.Scratch;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How fast a follower catches up with its leader, after it was killed and half of all entries were
 * written without it, and after its disk was wiped. The time starts with the follower's first
 * response, so it includes the wait for the leader's retry, but not reading its own log. This
 * follower fsyncs every write; the other nodes do not, because they are only filled.
 */
public final class CatchUpRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(5);
  private static final double BYTES_PER_MEGABYTE = 1e6;

  /** A cluster whose last follower is killed and restarted. */
  private record Nodes(RestartableNode leader, List<RestartableNode> followers)
      implements AutoCloseable {

    static Nodes of(Bench bench, Path data) throws CommandException {
      List<Integer> ports = Ports.free(FOLLOWERS + 1);
      List<RestartableNode> followers = new ArrayList<>();
      for (int at = 1; at <= FOLLOWERS; at++) {
        String name = "lasting-follower-" + at;
        String fsync = at == FOLLOWERS ? "always" : "never";
        Map<String, String> role = Map.of("ROLE", "follower", "FSYNC", fsync);
        followers.add(new RestartableNode(bench, name, ports.get(at), data.resolve(name), role));
      }
      String urls =
          String.join(",", followers.stream().map(each -> each.url().toString()).toList());
      Map<String, String> role = Map.of("ROLE", "leader", "FOLLOWER_URLS", urls, "FSYNC", "never");
      RestartableNode leader =
          new RestartableNode(bench, "lasting-leader", ports.get(0), data.resolve("leader"), role);
      return new Nodes(leader, followers);
    }

    void start() throws CommandException {
      for (RestartableNode follower : followers) {
        follower.start(Map.of());
      }
      leader.startReady(Map.of());
    }

    RestartableNode lagging() {
      return followers.get(FOLLOWERS - 1);
    }

    @Override
    public void close() {
      followers.forEach(RestartableNode::close);
      leader.close();
    }
  }

  /** Entries, the seconds they took, and the bytes that were sent for them. */
  private record CatchUp(long entries, double seconds, long sentBytes) {
    double perSecond() {
      return entries / seconds;
    }
  }

  @Override
  public Set<Row> rows() {
    return Set.of(Row.CATCH_UP, Row.CATCH_UP_WIPED);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (Scratch data = Scratch.below(bench.disk());
        Nodes nodes = Nodes.of(bench, data.directory())) {
      nodes.start();
      NodeUrl leader = nodes.leader().url();
      long keys = bench.plan().keys();
      bench.printProgress("filling a leader of two followers with " + keys + " keys");
      KeyLoader.fill(bench, leader, 1, keys / 2);
      awaitCaughtUp(bench, nodes);
      nodes.lagging().kill();
      KeyLoader.fill(bench, leader, 1, keys);
      CatchUp down = catchUp(bench, nodes, bench.keys(leader) - keys / 2);
      if (wanted.contains(Row.CATCH_UP)) {
        results.add(result(Row.CATCH_UP, List.of(down)));
      }
      if (wanted.contains(Row.CATCH_UP_WIPED)) {
        results.add(result(Row.CATCH_UP_WIPED, wiped(bench, nodes)));
      }
    }
  }

  private static List<CatchUp> wiped(Bench bench, Nodes nodes) throws CommandException {
    List<CatchUp> catchUps = new ArrayList<>();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("wiped follower", round);
      nodes.lagging().kill();
      wipe(nodes.lagging().data());
      catchUps.add(catchUp(bench, nodes, bench.keys(nodes.leader().url())));
    }
    return catchUps;
  }

  private static void wipe(Path data) throws CommandException {
    new Scratch(data).close();
    try (Stream<Path> left = Files.exists(data) ? Files.list(data) : Stream.empty()) {
      if (left.findAny().isPresent()) {
        throw CommandException.failed(data + " cannot be wiped");
      }
    } catch (IOException failed) {
      throw CommandException.failed(data + " cannot be wiped: " + failed);
    }
  }

  /** Starts the follower that is behind, and waits until it has caught up. */
  private static CatchUp catchUp(Bench bench, Nodes nodes, long entries) throws CommandException {
    NodeUrl leader = nodes.leader().url();
    NodeUrl follower = nodes.lagging().url();
    long sentBefore = sentBytes(bench.status(leader), follower);
    nodes.lagging().startAndAwaitRecovery();
    long startNanos = System.nanoTime();
    awaitCaughtUp(bench, nodes);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    long sentAfter = sentBytes(bench.status(leader), follower);
    return new CatchUp(entries, seconds, since(sentBefore, sentAfter));
  }

  /** The increase of a counter. If a new session has reset it, that is its whole value. */
  public static long since(long before, long after) {
    return after >= before ? after - before : after;
  }

  private static void awaitCaughtUp(Bench bench, Nodes nodes) throws CommandException {
    RestartableNode lagging = nodes.lagging();
    String late = lagging.url() + " is not caught up after " + CATCH_UP_TIMEOUT.toSeconds() + " s";
    bench.await(() -> isCaughtUp(bench, nodes), lagging::exitMessage, CATCH_UP_TIMEOUT, POLL, late);
  }

  private static boolean isCaughtUp(Bench bench, Nodes nodes) throws CommandException {
    NodeUrl leader = nodes.leader().url();
    NodeUrl follower = nodes.lagging().url();
    return bench.statusNumber(follower, "applied_version")
            >= bench.statusNumber(leader, "last_version")
        && bench.keys(follower) >= bench.keys(leader);
  }

  /** How many bytes a leader reports having sent to a follower. */
  public static long sentBytes(JsonNode leaderStatus, NodeUrl follower) throws CommandException {
    for (JsonNode each : leaderStatus.path("followers")) {
      JsonNode sent = each.path("sent_bytes");
      if (follower.toString().equals(each.path("url").textValue()) && sent.isIntegralNumber()) {
        return sent.longValue();
      }
    }
    throw CommandException.failed("the leader reports no sent_bytes of " + follower);
  }

  private static Result result(Row row, List<CatchUp> catchUps) {
    Samples perSecond = new Samples(catchUps.stream().map(CatchUp::perSecond).toList());
    CatchUp last = catchUps.get(catchUps.size() - 1);
    String measured =
        String.format(
            Locale.ROOT,
            "%s, from its first response until it has caught up, FSYNC=always; %,d entries in"
                + " %.2f s, %.1f MB sent, %.0f B each",
            catchUps.size() == 1 ? "one sample" : "median of " + catchUps.size() + " times",
            last.entries(),
            last.seconds(),
            last.sentBytes() / BYTES_PER_MEGABYTE,
            (double) last.sentBytes() / last.entries());
    return Result.measured(row, perSecond, measured);
  }
}
