package io.quorate.loadgen.play;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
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

  /**
   * A fault, or its end.
   *
   * @param nanos on the clock of the checker's operations
   * @param unixMillis on the clock of the nodes' events
   * @param nodes the ids of the affected nodes
   * @param state what those nodes do from now on; null if that is unchanged
   * @param breaks true for a fault, false for its end
   */
  record Event(
      long nanos,
      long unixMillis,
      List<String> nodes,
      String text,
      @Nullable State state,
      boolean breaks) {
    Event {
      nodes = List.copyOf(nodes);
    }

    static Event fault(List<String> nodes, String text, @Nullable State state) {
      return new Event(System.nanoTime(), System.currentTimeMillis(), nodes, text, state, true);
    }

    static Event repair(List<String> nodes, String text, @Nullable State state) {
      return new Event(System.nanoTime(), System.currentTimeMillis(), nodes, text, state, false);
    }

    String describe() {
      return nodes.isEmpty() ? text : String.join(" to ", nodes) + ": " + text;
    }
  }

  /** What a node is doing. */
  enum State {
    RUNS,
    PAUSED,
    STOPPED
  }

  /** A node. Its name is for the routes; users see only its address, which is also its id. */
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

  /**
   * Links whose repair has not reached both ends, as when one is paused. Disjoint from the cuts.
   */
  private final Set<Cut> repairs = new HashSet<>();

  /** Held while link states are sent, so that an older state cannot overtake a newer one. */
  private final Object sending = new Object();

  /** Whether ending the faults may not be enough to get a clean cluster with a leader. */
  private boolean damaged;

  /** When the warm-up or the last reset ended, in Unix milliseconds. */
  private long beganMillis = System.currentTimeMillis();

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

  private static NodeUrl url(NodeProcess node) {
    return Objects.requireNonNull(
        NodeUrl.parse("http://127.0.0.1:" + node.variables().get("PORT")));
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

  synchronized long beganMillis() {
    return beganMillis;
  }

  /** Starts the timeline anew, so that it omits the restarts and the switchover of a reset. */
  synchronized void restartTimeline() {
    beganMillis = System.currentTimeMillis();
  }

  /** When each forced promotion was detected. */
  synchronized List<Long> forced() {
    return List.copyOf(forced.values());
  }

  /** Records the forced promotion that this epoch's leader reports. Returns whether it is new. */
  synchronized boolean recordForcedPromotion(String epoch) {
    if (forced.putIfAbsent(epoch, System.nanoTime()) != null) {
      return false;
    }
    damaged = true;
    events.add(Event.fault(List.of(), "epoch " + epoch + ": forced promotion", null));
    return true;
  }

  /**
   * Applies an action to a node.
   *
   * @return why the action was rejected; null on success
   */
  synchronized @Nullable String act(String name, String action) throws CommandException {
    NodeProcess node = node(name);
    String id = url(node).authority();
    State state = state(node);
    // The event is created first, so that it precedes the reactions of the other nodes.
    Event event;
    switch (action) {
      case "pause" -> {
        if (state != State.RUNS) {
          return id + " is not running";
        }
        event = Event.fault(List.of(id), "paused", State.PAUSED);
        signal("STOP", node);
        paused.add(name);
      }
      case "resume" -> {
        event = Event.repair(List.of(id), "resumed", State.RUNS);
        signal("CONT", node);
        paused.remove(name);
      }
      case "kill" -> {
        event = Event.fault(List.of(id), "killed", State.STOPPED);
        node.kill();
        paused.remove(name);
      }
      case "start" -> {
        if (state != State.STOPPED) {
          return id + " is already running";
        }
        event = Event.repair(List.of(id), "started", State.RUNS);
        node.restart();
      }
      case "empty" -> {
        event = Event.fault(List.of(id), "emptied", State.RUNS);
        damaged = true;
        wipe(node);
        node.restart();
      }
      default -> {
        return "unknown action " + action + "; use pause, resume, kill, start or empty";
      }
    }
    events.add(event);
    return null;
  }

  private NodeProcess node(String name) throws CommandException {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> CommandException.failed("there is no node " + name));
  }

  private void wipe(NodeProcess node) throws CommandException {
    node.kill();
    paused.remove(node.name());
    ScratchDirectory.delete(Path.of(Objects.requireNonNull(node.variables().get("DATA_DIR"))));
  }

  /** Makes the next {@link #undoFaults} start a new cluster. */
  synchronized void markDamaged() {
    damaged = true;
  }

  /** Runs all nodes and repairs all links. A damaged cluster is replaced by an empty one. */
  synchronized void undoFaults() throws CommandException {
    if (damaged) {
      for (NodeProcess node : cluster.nodes()) {
        wipe(node);
      }
      damaged = false;
    }
    resumeAll();
    for (NodeProcess node : cluster.nodes()) {
      if (state(node) == State.STOPPED) {
        node.restart();
      }
    }
    repairs.addAll(cuts);
    cuts.clear();
    events.clear();
    forced.clear();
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
  void link(String one, String other, boolean cut) throws CommandException {
    synchronized (this) {
      events.add(linkEvent(one, other, cut));
      List<Cut> changed =
          cluster.nodes().stream()
              .map(NodeProcess::name)
              .filter(name -> !name.equals(one) && (other.equals("all") || other.equals(name)))
              .map(name -> Cut.of(one, name))
              .toList();
      if (cut) {
        cuts.addAll(changed);
        changed.forEach(repairs::remove);
      } else {
        changed.forEach(cuts::remove);
        repairs.addAll(changed);
      }
    }
    syncLinks();
  }

  private Event linkEvent(String one, String other, boolean cut) throws CommandException {
    String id = url(node(one)).authority();
    if (other.equals("all")) {
      return cut
          ? Event.fault(List.of(id), "cut off", null)
          : Event.repair(List.of(id), "reconnected", null);
    }
    List<String> ends = List.of(id, url(node(other)).authority());
    return cut ? Event.fault(ends, "link cut", null) : Event.repair(ends, "link repaired", null);
  }

  /** Sends the pending repairs, and all cuts, because a restarted node has forgotten its own. */
  void syncLinks() {
    synchronized (sending) {
      List<Cut> toCut;
      List<Cut> toRepair;
      synchronized (this) {
        toCut = List.copyOf(cuts);
        toRepair = List.copyOf(repairs);
      }
      toCut.forEach(link -> sendLinkState(link, true));
      for (Cut link : toRepair) {
        if (sendLinkState(link, false)) {
          synchronized (this) {
            repairs.remove(link);
          }
        }
      }
    }
  }

  /** Updates both ends of a link. Returns whether both have responded. */
  private boolean sendLinkState(Cut link, boolean cut) {
    Map<String, NodeInfo> byName =
        nodes().stream().collect(Collectors.toMap(NodeInfo::name, node -> node));
    NodeInfo one = Objects.requireNonNull(byName.get(link.one()));
    NodeInfo other = Objects.requireNonNull(byName.get(link.other()));
    boolean first = sendLinkState(one, other, cut);
    return sendLinkState(other, one, cut) && first;
  }

  private boolean sendLinkState(NodeInfo from, NodeInfo to, boolean cut) {
    Request request = Request.of("POST", "/v1/test/link?cut=" + cut + "&to=" + to.url());
    return from.state() == State.RUNS
        && client.execute(from.url(), request, RESPONSE_TIMEOUT).arrived();
  }

  /** Resumes paused nodes, which could not even exit. */
  synchronized void resumeAll() throws CommandException {
    for (NodeProcess node : cluster.nodes()) {
      if (paused.remove(node.name())) {
        signal("CONT", node);
      }
    }
  }
}
