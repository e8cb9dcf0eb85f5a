package io.quorate.loadgen.play;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import io.quorate.loadgen.cluster.ScratchDirectory;
import io.quorate.loadgen.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The nodes of a local cluster, and the faults injected into them. Thread-safe. */
final class Playground {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  /** A fault, or its end. */
  record Event(long nanos, String text) {}

  /** What a node is doing. */
  enum State {
    RUNS,
    PAUSED,
    STOPPED
  }

  /** A node as the page shows it. */
  record NodeInfo(String name, NodeUrl url, State state, List<String> cutFrom) {
    NodeInfo {
      cutFrom = List.copyOf(cutFrom);
    }
  }

  /** Two nodes that cannot reach each other. */
  private record Cut(String one, String other) {
    static Cut of(String one, String other) {
      return one.compareTo(other) < 0 ? new Cut(one, other) : new Cut(other, one);
    }

    boolean has(String name) {
      return one.equals(name) || other.equals(name);
    }

    String from(String name) {
      return one.equals(name) ? other : one;
    }
  }

  private final LocalCluster cluster;
  private final HttpClient client;
  private final Set<String> paused = new HashSet<>();
  private final Set<Cut> cuts = new HashSet<>();
  private final List<Event> events = new ArrayList<>();

  /** Epochs that began without enough votes, and when each was detected. */
  private final Map<String, Long> forced = new LinkedHashMap<>();

  Playground(LocalCluster cluster, HttpClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /** The nodes by name. */
  synchronized List<NodeInfo> nodes() {
    return cluster.nodes().stream()
        .sorted(Comparator.comparing(NodeProcess::name))
        .map(node -> new NodeInfo(node.name(), url(node), state(node), cutFrom(node.name())))
        .toList();
  }

  private NodeUrl url(NodeProcess node) {
    return Objects.requireNonNull(
        NodeUrl.parse("http://127.0.0.1:" + cluster.variables(node).get("PORT")));
  }

  private State state(NodeProcess node) {
    return node.exitMessage() != null
        ? State.STOPPED
        : paused.contains(node.name()) ? State.PAUSED : State.RUNS;
  }

  private List<String> cutFrom(String name) {
    return cuts.stream().filter(cut -> cut.has(name)).map(cut -> cut.from(name)).sorted().toList();
  }

  /** The URLs of the nodes that are neither paused nor stopped. */
  List<NodeUrl> runningNodes() {
    return nodes().stream().filter(node -> node.state() == State.RUNS).map(NodeInfo::url).toList();
  }

  /** All faults so far, the earliest first. */
  synchronized List<Event> events() {
    return List.copyOf(events);
  }

  /** When each forced promotion was detected. */
  synchronized List<Long> forced() {
    return List.copyOf(forced.values());
  }

  /** Records that the leader of this epoch reports a forced promotion. */
  synchronized void recordForcedPromotion(String epoch) {
    if (forced.putIfAbsent(epoch, System.nanoTime()) == null) {
      recordEvent("epoch " + epoch + ": forced promotion");
    }
  }

  private void recordEvent(String text) {
    events.add(new Event(System.nanoTime(), text));
  }

  /**
   * Applies an action to a node.
   *
   * @return why the action was rejected; null on success
   */
  synchronized @Nullable String act(String name, String action) throws CommandException {
    NodeProcess node =
        cluster.nodes().stream().filter(one -> one.name().equals(name)).findFirst().orElse(null);
    if (node == null) {
      return "there is no node " + name;
    }
    State state = state(node);
    switch (action) {
      case "pause" -> {
        if (state != State.RUNS) {
          return name + " is not running";
        }
        signal("STOP", node);
        paused.add(name);
      }
      case "resume" -> {
        signal("CONT", node);
        paused.remove(name);
      }
      case "kill" -> {
        node.kill();
        paused.remove(name);
      }
      case "start" -> {
        if (state != State.STOPPED) {
          return name + " is already running";
        }
        cluster.restart(node);
      }
      case "empty" -> {
        node.kill();
        paused.remove(name);
        ScratchDirectory.delete(
            Path.of(Objects.requireNonNull(cluster.variables(node).get("DATA_DIR"))));
        cluster.restart(node);
      }
      default -> {
        return "unknown action " + action + "; use pause, resume, kill, start or empty";
      }
    }
    recordEvent(name + ": " + action);
    return null;
  }

  private static void signal(String signal, NodeProcess node) throws CommandException {
    try {
      Launcher.signal(signal, node.pid());
    } catch (IOException failed) {
      throw CommandException.failed("this machine cannot pause a process: " + failed.getMessage());
    }
  }

  /**
   * Cuts the link between two nodes, or repairs it.
   *
   * @param other may be {@code all}
   */
  void link(String one, String other, boolean cut) {
    List<Cut> changed;
    synchronized (this) {
      changed =
          cluster.nodes().stream()
              .map(NodeProcess::name)
              .filter(name -> !name.equals(one) && (other.equals("all") || other.equals(name)))
              .map(name -> Cut.of(one, name))
              .toList();
      if (cut) {
        cuts.addAll(changed);
      } else {
        changed.forEach(cuts::remove);
      }
      recordEvent((cut ? "link cut: " : "link repaired: ") + one + " to " + other);
    }
    changed.forEach(link -> sendLinkState(link, cut));
  }

  /** Reapplies all cuts, because a restarted node has forgotten its own. */
  void reapplyCuts() {
    List<Cut> kept;
    synchronized (this) {
      kept = List.copyOf(cuts);
    }
    kept.forEach(cut -> sendLinkState(cut, true));
  }

  /** Updates both ends of a link. */
  private void sendLinkState(Cut link, boolean cut) {
    Map<String, NodeInfo> byName =
        nodes().stream().collect(Collectors.toMap(NodeInfo::name, node -> node));
    NodeInfo one = Objects.requireNonNull(byName.get(link.one()));
    NodeInfo other = Objects.requireNonNull(byName.get(link.other()));
    sendLinkState(one, other, cut);
    sendLinkState(other, one, cut);
  }

  private void sendLinkState(NodeInfo from, NodeInfo to, boolean cut) {
    if (from.state() == State.RUNS) {
      String target = "/v1/test/link?cut=" + cut + "&to=" + to.url();
      client.execute(from.url(), Request.of("POST", target), RESPONSE_TIMEOUT);
    }
  }

  /** Resumes paused nodes, so that they can exit. */
  synchronized void resumeAll() throws CommandException {
    for (NodeProcess node : cluster.nodes()) {
      if (paused.contains(node.name())) {
        signal("CONT", node);
      }
    }
  }
}
