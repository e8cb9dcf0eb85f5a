package io.quorate.loadgen.grader.verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes held of some keys, while no client was waiting for a write to them.
 *
 * @param nodes by the name of each node that could be read, its keys and values
 */
public record Snapshot(List<String> keys, Map<String, Map<String, String>> nodes) {
  public static final String LEADER = "leader";

  /** The name of a follower, by its position in the target file, from 1. */
  public static String follower(int number) {
    return "follower" + number;
  }

  /** The keys that the leader lacks without a delete, or on which a follower differs from it. */
  public List<String> differing(KeyLog log) {
    Map<String, String> leader = nodes.get(LEADER);
    return leader == null
        ? List.of()
        : keys.stream()
            .filter(
                key ->
                    (!leader.containsKey(key) && !log.mayBeLast(key, null))
                        || nodes.values().stream()
                            .anyMatch(node -> !Objects.equals(node.get(key), leader.get(key))))
            .toList();
  }

  /** The keys for which the leader shows neither the last confirmed write nor a newer one. */
  public List<String> lost(KeyLog log) {
    Map<String, String> leader = nodes.get(LEADER);
    return leader == null
        ? List.of()
        : keys.stream().filter(key -> !log.mayBeLast(key, leader.get(key))).toList();
  }

  /** The nodes from which an unconfirmed write has taken the key's confirmed value. */
  public List<String> erased(String key, KeyLog log) {
    return nodes.keySet().stream()
        .filter(node -> log.wasErased(key, node, value(node, key)))
        .toList();
  }

  public @Nullable String value(String node, String key) {
    return nodes.getOrDefault(node, Map.of()).get(key);
  }

  boolean allHave(String key) {
    return nodes.values().stream().allMatch(node -> node.containsKey(key));
  }

  /** The key's last confirmed write, and what the nodes have instead. */
  String contradiction(String key, int quorum, KeyLog log) {
    return "w="
        + quorum
        + ": the leader confirmed "
        + log.confirmedValue(key).orElse("a delete")
        + ", but "
        + describe(key);
  }

  /** Which nodes have which value. */
  String describe(String key) {
    Map<String, List<String>> byValue = new LinkedHashMap<>();
    nodes.forEach(
        (name, node) ->
            byValue
                .computeIfAbsent(node.getOrDefault(key, "missing"), value -> new ArrayList<>())
                .add(name));
    return key
        + " is "
        + byValue.entrySet().stream()
            .map(value -> value.getKey() + " on " + String.join(", ", value.getValue()))
            .collect(Collectors.joining("; "));
  }
}
