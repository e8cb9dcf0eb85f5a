package io.quorate.checker.verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What the nodes held of some keys, whose writes were all confirmed.
 *
 * @param nodes by the name of each node that could be read, its keys and values
 */
public record Snapshot(List<String> keys, Map<String, Map<String, String>> nodes) {
  public static final String LEADER = "leader";

  /** The keys that the leader lacks, or on which a follower differs from it. */
  public List<String> differing() {
    Map<String, String> leader = nodes.get(LEADER);
    return leader == null
        ? List.of()
        : keys.stream()
            .filter(
                key ->
                    !leader.containsKey(key)
                        || nodes.values().stream()
                            .anyMatch(node -> !Objects.equals(node.get(key), leader.get(key))))
            .toList();
  }

  /** The keys of which the leader has no value, or one that a later write should have replaced. */
  public List<String> lost(KeyLog log) {
    Map<String, String> leader = nodes.get(LEADER);
    return leader == null
        ? List.of()
        : keys.stream().filter(key -> !log.mayBeLast(key, leader.get(key))).toList();
  }

  boolean allHave(String key) {
    return nodes.values().stream().allMatch(node -> node.containsKey(key));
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
