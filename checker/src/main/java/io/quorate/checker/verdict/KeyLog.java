package io.quorate.checker.verdict;

import io.quorate.charts.Timeline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The writes of one experiment, and what reads of their keys found. Not thread-safe. */
public final class KeyLog {
  /** A timeline shows this many of the last writes, and those that a node still has. */
  private static final int LAST_WRITES = 4;

  private record Write(String value, long sentNanos, long confirmedNanos) {}

  private record Read(long nanos, @Nullable String value) {}

  private final Map<String, List<Write>> writes = new LinkedHashMap<>();
  private final Set<String> failed = new HashSet<>();

  /** By key and node: the first read, and each change. */
  private final Map<List<String>, List<Read>> reads = new HashMap<>();

  public void confirmed(String key, String value, long sentNanos, long confirmedNanos) {
    writes
        .computeIfAbsent(key, first -> new ArrayList<>())
        .add(new Write(value, sentNanos, confirmedNanos));
  }

  /** A store promises nothing about a key with a failed write. */
  public void failed(String key) {
    failed.add(key);
  }

  /** Records a read; the value is null if the node lacked the key. */
  public void read(String key, String node, @Nullable String value, long nanos) {
    List<Read> known = reads.computeIfAbsent(List.of(key, node), first -> new ArrayList<>());
    if (known.isEmpty() || !Objects.equals(known.get(known.size() - 1).value(), value)) {
      known.add(new Read(nanos, value));
    }
  }

  /** The keys whose writes were all confirmed. */
  public List<String> keys() {
    return writes.keySet().stream().filter(key -> !failed.contains(key)).toList();
  }

  private List<Write> writesOf(String key) {
    return writes.getOrDefault(key, List.of());
  }

  /** Whether a write had this value, and no other was sent after its confirmation. */
  boolean mayBeLast(String key, @Nullable String value) {
    long lastSent = writesOf(key).stream().mapToLong(Write::sentNanos).max().orElse(0);
    return writesOf(key).stream()
        .anyMatch(write -> write.value().equals(value) && write.confirmedNanos() >= lastSent);
  }

  boolean wasWritten(String key, @Nullable String value) {
    return writesOf(key).stream().anyMatch(write -> write.value().equals(value));
  }

  /** Whether one write of the key was sent after another had been confirmed. */
  boolean wasOverwritten(String key) {
    return writesOf(key).stream().anyMatch(write -> !mayBeLast(key, write.value()));
  }

  String lastSent(String key) {
    return writesOf(key).stream()
        .max(Comparator.comparingLong(Write::sentNanos))
        .orElseThrow()
        .value();
  }

  Timeline timeline(String key, int quorum, Snapshot settled) {
    Collection<String> held =
        settled.nodes().values().stream().map(node -> node.getOrDefault(key, "")).toList();
    List<Write> all =
        writesOf(key).stream().sorted(Comparator.comparingLong(Write::sentNanos)).toList();
    List<Write> last = all.subList(Math.max(0, all.size() - LAST_WRITES), all.size());
    List<Write> shown =
        all.stream().filter(write -> last.contains(write) || held.contains(write.value())).toList();
    long start = shown.get(0).sentNanos();
    String leaders = settled.nodes().getOrDefault(Snapshot.LEADER, Map.of()).get(key);
    List<Timeline.Node> nodes = new ArrayList<>();
    settled
        .nodes()
        .forEach(
            (name, values) ->
                nodes.add(
                    new Timeline.Node(
                        name,
                        reads.getOrDefault(List.of(key, name), List.of()).stream()
                            .map(read -> new Timeline.Read(ms(start, read.nanos()), read.value()))
                            .toList(),
                        mayBeLast(key, leaders)
                            ? !Objects.equals(leaders, values.get(key))
                            : !mayBeLast(key, values.get(key)))));
    return new Timeline(
        key,
        quorum,
        shown.stream()
            .map(
                write ->
                    new Timeline.Write(
                        write.value(),
                        ms(start, write.sentNanos()),
                        ms(start, write.confirmedNanos())))
            .toList(),
        nodes);
  }

  private static double ms(long startNanos, long nanos) {
    return Math.max(0, nanos - startNanos) / 1e6;
  }
}
