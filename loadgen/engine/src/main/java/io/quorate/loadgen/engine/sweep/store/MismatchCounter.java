package io.quorate.loadgen.engine.sweep.store;

import io.quorate.charts.Mismatches;
import io.quorate.client.http.Threads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Counts the keys on which each follower differs from the leader, before and after they settle. */
public final class MismatchCounter {

  /** A node whose keys can be read. */
  public interface Replica {
    String name();

    /**
     * For each of these keys that the node has, a text that identifies its value. Empty if the node
     * cannot be read. Blocks for a bounded time.
     */
    Optional<Map<String, String>> read(List<String> keys);
  }

  private final List<? extends Replica> nodes;
  private final Supplier<List<String>> writtenKeys;
  private final Map<Integer, Mismatches> byQuorum = new TreeMap<>();

  /**
   * @param nodes the leader, then the followers that can be reached
   */
  public MismatchCounter(List<? extends Replica> nodes, Supplier<List<String>> writtenKeys) {
    this.writtenKeys = writtenKeys;
    this.nodes = nodes;
  }

  /**
   * Opens the connections and loads the code, so that the first count is as prompt as the others.
   */
  public void warmUp(String key) {
    compare(List.of(key));
  }

  /**
   * Call this as soon as the last write of a quorum has returned.
   *
   * @param settle waits for replication, and is always run
   */
  public void count(int quorum, Runnable settle) {
    List<String> keys = writtenKeys.get();
    Map<Integer, Integer> afterWrites = compare(keys);
    settle.run();
    Map<Integer, Integer> afterSettling = compare(keys);
    if (!afterWrites.isEmpty() || !afterSettling.isEmpty()) {
      List<Mismatches.Follower> followers =
          IntStream.range(1, nodes.size())
              .mapToObj(
                  node ->
                      new Mismatches.Follower(
                          nodes.get(node).name(), afterWrites.get(node), afterSettling.get(node)))
              .toList();
      byQuorum.put(quorum, new Mismatches(quorum, keys.size(), followers));
    }
  }

  /**
   * The count of each follower that could be compared, by its index. Reads all at once, so that
   * none has longer to catch up.
   */
  private Map<Integer, Integer> compare(List<String> keys) {
    if (keys.isEmpty() || nodes.size() < 2) {
      return Map.of();
    }
    List<CompletableFuture<Optional<Map<String, String>>>> reads = new ArrayList<>();
    for (Replica node : nodes) {
      reads.add(
          CompletableFuture.supplyAsync(
              () -> node.read(keys), task -> Threads.daemon("replica", task).start()));
    }
    Optional<Map<String, String>> leader = reads.get(0).join();
    Map<Integer, Integer> counts = new HashMap<>();
    for (int node = 1; node < nodes.size(); node++) {
      Optional<Map<String, String>> follower = reads.get(node).join();
      if (leader.isPresent() && follower.isPresent()) {
        counts.put(node, differing(keys, leader.get(), follower.get()));
      }
    }
    return counts;
  }

  private static int differing(
      List<String> keys, Map<String, String> one, Map<String, String> other) {
    return (int) keys.stream().filter(key -> !Objects.equals(one.get(key), other.get(key))).count();
  }

  /** In the order of the quorums. */
  public List<Mismatches> mismatches() {
    return List.copyOf(byQuorum.values());
  }
}
