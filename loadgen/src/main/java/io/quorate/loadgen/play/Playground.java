package io.quorate.loadgen.play;

import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import io.quorate.loadgen.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes of a local cluster, and the faults that they can have. Any thread may call. */
final class Playground {

  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

  /** A fault, or its end. */
  record Event(long nanos, String text) {}

  /** What a node is doing. */
  enum State {
    RUNS,
    PAUSED,
    STOPPED
  }

  /** A node as the page shows it. */
  record Shown(String name, NodeUrl url, State state, List<String> cutFrom) {
    Shown {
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

  /** Epochs that began without enough votes, and when that was noticed. */
  private final Map<String, Long> forced = new LinkedHashMap<>();

  Playground(LocalCluster cluster, HttpClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /** The nodes by name. */
  synchronized List<Shown> nodes() {
    return cluster.nodes().stream()
        .sorted(Comparator.comparing(NodeProcess::name))
        .map(node -> new Shown(node.name(), url(node), state(node), cutFrom(node.name())))
        .toList();
  }

  private NodeUrl url(NodeProcess node) {
    return Objects.requireNonNull(
        NodeUrl.parse("http://127.0.0.1:" + cluster.variables(node).get("PORT")));
  }

  private State state(NodeProcess node) {
    return node.ended() != null
        ? State.STOPPED
        : paused.contains(node.name()) ? State.PAUSED : State.RUNS;
  }

  private List<String> cutFrom(String name) {
    return cuts.stream().filter(cut -> cut.has(name)).map(cut -> cut.from(name)).sorted().toList();
  }

  /** Where the nodes listen that can answer. */
  List<NodeUrl> answering() {
    return nodes().stream().filter(node -> node.state() == State.RUNS).map(Shown::url).toList();
  }

  /** All faults so far, the earliest first. */
  synchronized List<Event> events() {
    return List.copyOf(events);
  }

  /** When it was noticed that a leadership began without enough votes. */
  synchronized List<Long> forced() {
    return List.copyOf(forced.values());
  }

  /** The leader says that it was promoted by force. */
  synchronized void noteForced(String epoch) {
    if (forced.putIfAbsent(epoch, System.nanoTime()) == null) {
      note("epoch " + epoch + ": forced promotion");
    }
  }

  private void note(String text) {
    events.add(new Event(System.nanoTime(), text));
  }

  /**
   * Does something to a node.
   *
   * @return why it cannot be done; null if it was
   */
  synchronized @Nullable String act(String name, String what) throws Refusal {
    NodeProcess node =
        cluster.nodes().stream().filter(one -> one.name().equals(name)).findFirst().orElse(null);
    if (node == null) {
      return "there is no node " + name;
    }
    State state = state(node);
    switch (what) {
      case "pause" -> {
        if (state != State.RUNS) {
          return name + " does not run";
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
          return name + " runs already";
        }
        cluster.restart(node);
      }
      case "empty" -> {
        node.kill();
        paused.remove(name);
        delete(Path.of(Objects.requireNonNull(cluster.variables(node).get("DATA_DIR"))));
        cluster.restart(node);
      }
      default -> {
        return "a node can be asked to pause, resume, kill, start or empty, not to " + what;
      }
    }
    note(name + ": " + what);
    return null;
  }

  private static void signal(String signal, NodeProcess node) throws Refusal {
    try {
      Launcher.signal(signal, node.pid());
    } catch (IOException failed) {
      throw Refusal.failed("this machine cannot pause a process: " + failed.getMessage());
    }
  }

  /** Deletes a directory with all that is in it. */
  static void delete(Path directory) throws Refusal {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException | UncheckedIOException failed) {
      throw Refusal.failed("cannot delete " + directory + ": " + failed);
    }
  }

  /**
   * Cuts the link between two nodes, or mends it.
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
      note((cut ? "link cut: " : "link mended: ") + one + " to " + other);
    }
    changed.forEach(link -> tell(link, cut));
  }

  /** Tells nodes again which links are cut: one that has restarted does not know. */
  void keepCuts() {
    List<Cut> kept;
    synchronized (this) {
      kept = List.copyOf(cuts);
    }
    kept.forEach(cut -> tell(cut, true));
  }

  /** Both ends must not reach each other. */
  private void tell(Cut link, boolean cut) {
    Map<String, Shown> named =
        nodes().stream().collect(Collectors.toMap(Shown::name, node -> node));
    Shown one = Objects.requireNonNull(named.get(link.one()));
    Shown other = Objects.requireNonNull(named.get(link.other()));
    tell(one, other, cut);
    tell(other, one, cut);
  }

  private void tell(Shown from, Shown to, boolean cut) {
    if (from.state() == State.RUNS) {
      String target = "/v1/test/link?cut=" + cut + "&to=" + to.url();
      client.ask(from.url(), new Request("POST " + target + " HTTP/1.1\r\n"), ANSWER_LIMIT);
    }
  }

  /** Lets paused nodes go on, so that they can end. */
  synchronized void end() throws Refusal {
    for (NodeProcess node : cluster.nodes()) {
      if (paused.contains(node.name())) {
        signal("CONT", node);
      }
    }
  }
}
