package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Timeline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The writes of one experiment, and what reads of their keys found. Not thread-safe. */
public final class KeyLog {
  /** A timeline shows this many of the last writes, and those that a node still has. */
  private static final int LAST_WRITES = 4;

  /** Takes the place of a value in the reads of a node that is down. */
  private static final String STOPPED = "stopped";

  /** What a client learns about a put or a delete. */
  public enum Outcome {
    CONFIRMED,
    /** May have been applied, but not after a write that was sent later. */
    REFUSED,
    /** Got no response, and may be applied at any time. */
    UNKNOWN
  }

  /** The value of a delete is null. */
  private record Write(@Nullable String value, long sentNanos, long endNanos, Outcome outcome) {
    boolean isConfirmed() {
      return outcome == Outcome.CONFIRMED;
    }
  }

  private record Read(long nanos, @Nullable String value) {}

  private static final Comparator<Write> BY_SENDING = Comparator.comparingLong(Write::sentNanos);

  private final Map<String, List<Write>> writes = new LinkedHashMap<>();
  private final Set<String> failed = new HashSet<>();

  /** By key and node: the first read, and each change. */
  private final Map<List<String>, List<Read>> reads = new HashMap<>();

  public void confirmed(String key, String value, long sentNanos, long confirmedNanos) {
    add(key, value, sentNanos, confirmedNanos, Outcome.CONFIRMED);
  }

  /** Records a put, or a delete if the value is null. */
  public void add(
      String key, @Nullable String value, long sentNanos, long endNanos, Outcome outcome) {
    writes
        .computeIfAbsent(key, first -> new ArrayList<>())
        .add(new Write(value, sentNanos, endNanos, outcome));
    if (outcome != Outcome.CONFIRMED) {
      failed(key);
    }
  }

  /** The nodes need not agree on a key with a failed write. */
  public void failed(String key) {
    failed.add(key);
  }

  /** Records that a node is down. It may return without its data. */
  public void stopped(String key, String node, long nanos) {
    read(key, node, STOPPED, nanos);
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

  private List<Read> readsOf(String key, String node) {
    return reads.getOrDefault(List.of(key, node), List.of());
  }

  private Optional<Write> lastConfirmed(String key) {
    return writesOf(key).stream().filter(Write::isConfirmed).max(BY_SENDING);
  }

  /**
   * Whether a write had this value, and no confirmed write was sent after its response. Null stands
   * for a missing key, which is also right until the first confirmation.
   */
  boolean mayBeLast(String key, @Nullable String value) {
    Optional<Write> confirmed = lastConfirmed(key);
    if (confirmed.isEmpty()) {
      return value == null || wasWritten(key, value);
    }
    long lastSent = confirmed.get().sentNanos();
    return writesOf(key).stream()
        .filter(write -> Objects.equals(write.value(), value))
        .anyMatch(write -> write.endNanos() >= lastSent || write.outcome() == Outcome.UNKNOWN);
  }

  /** Whether the node had the confirmed value, and has lost it after an unconfirmed write. */
  boolean wasErased(String key, String node, @Nullable String value) {
    Optional<Write> confirmed = lastConfirmed(key);
    if (confirmed.isEmpty()
        || mayBeLast(key, value)
        || Collections.max(writesOf(key), BY_SENDING).isConfirmed()) {
      return false;
    }
    boolean had = false;
    for (Read read : readsOf(key, node)) {
      if (STOPPED.equals(read.value())) {
        had = false;
      } else if (read.value() != null && read.value().equals(confirmed.get().value())) {
        had = true;
      }
    }
    return had;
  }

  boolean wasWritten(String key, @Nullable String value) {
    return value != null && writesOf(key).stream().anyMatch(write -> value.equals(write.value()));
  }

  /** Whether one write of the key was sent after another had been confirmed. */
  boolean wasOverwritten(String key) {
    return writesOf(key).stream().anyMatch(write -> !mayBeLast(key, write.value()));
  }

  /** Whether any confirmed write of the key was a delete. */
  boolean wasDeleted(String key) {
    return writesOf(key).stream().anyMatch(write -> write.isConfirmed() && write.value() == null);
  }

  /** The value of the last confirmed write; empty if that was a delete, or if there is none. */
  public Optional<String> confirmedValue(String key) {
    return lastConfirmed(key).map(Write::value);
  }

  /** Marks the nodes that differ from the leader, or, if that is wrong itself, all wrong ones. */
  Timeline timeline(String key, int quorum, Snapshot settled) {
    String leaders = settled.value(Snapshot.LEADER, key);
    return timeline(
        key,
        quorum,
        settled.nodes().keySet(),
        node ->
            settled.nodes().containsKey(node)
                && (mayBeLast(key, leaders)
                    ? !Objects.equals(leaders, settled.value(node, key))
                    : !mayBeLast(key, settled.value(node, key))));
  }

  /** Shows these nodes, and then any other that was read or stopped. */
  public Timeline timeline(
      String key, int quorum, Collection<String> first, Predicate<String> isWrong) {
    Set<String> names = new LinkedHashSet<>(first);
    reads.keySet().stream()
        .filter(pair -> pair.get(0).equals(key))
        .map(pair -> pair.get(1))
        .sorted()
        .forEach(names::add);
    Set<String> held = new HashSet<>();
    for (String name : names) {
      readsOf(key, name).stream()
          .reduce((earlier, later) -> later)
          .map(Read::value)
          .ifPresent(held::add);
    }
    List<Write> all = writesOf(key).stream().sorted(BY_SENDING).toList();
    List<Write> last = all.subList(Math.max(0, all.size() - LAST_WRITES), all.size());
    List<Write> shown =
        all.stream().filter(write -> last.contains(write) || held.contains(write.value())).toList();
    long start = shown.get(0).sentNanos();
    List<Timeline.Node> nodes = new ArrayList<>();
    for (String name : names) {
      List<Timeline.Read> changes =
          readsOf(key, name).stream()
              .map(read -> new Timeline.Read(ms(start, read.nanos()), read.value()))
              .toList();
      nodes.add(new Timeline.Node(name, changes, isWrong.test(name)));
    }
    return new Timeline(
        key,
        quorum,
        shown.stream()
            .map(
                write ->
                    new Timeline.Write(
                        write.value(),
                        ms(start, write.sentNanos()),
                        ms(start, write.endNanos()),
                        !write.isConfirmed()))
            .toList(),
        nodes);
  }

  private static double ms(long startNanos, long nanos) {
    return Math.max(0, nanos - startNanos) / 1e6;
  }
}
