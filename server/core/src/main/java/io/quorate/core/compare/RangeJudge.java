package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Separates the real differences in one range from the effects of concurrent writes. The leader
 * reads the range before its followers do, and looks at each unequal key again after their replies.
 * If the key has not changed in between, a follower that had applied its last write must hold
 * exactly that write.
 */
final class RangeJudge {

  private final NodeState state;
  private final long startVersion;
  private final RangeContents own;
  private final int buckets;

  /**
   * @param state the leader's
   * @param startVersion was assigned before the leader read the range
   */
  RangeJudge(NodeState state, long startVersion, RangeContents own, int buckets) {
    this.state = state;
    this.startVersion = startVersion;
    this.own = own;
    this.buckets = buckets;
  }

  /** The differences in the order of their keys, given the reply of each node. */
  List<Difference> differences(Map<Integer, RangeReply> replies) {
    Map<Key, Difference> found = new TreeMap<>();
    Map<Integer, Set<Key>> explained = new HashMap<>();
    replies.forEach((node, reply) -> explained.put(node, examine(node, reply, found)));
    for (Difference difference : found.values()) {
      Optional<Fingerprint> ofLeader =
          Objects.requireNonNull(difference.held().get(Findings.LEADER));
      explained.forEach(
          (node, keys) -> {
            if (!keys.contains(difference.key())) {
              difference.held().putIfAbsent(node, ofLeader);
            }
          });
    }
    return List.copyOf(found.values());
  }

  /** Adds one node's differences, and returns the unequal keys that a write may explain. */
  private Set<Key> examine(int node, RangeReply reply, Map<Key, Difference> found) {
    Map<Key, Fingerprint> ofLeader = byKey(own.entriesIn(reply.buckets(), buckets));
    Map<Key, Fingerprint> ofFollower = byKey(reply.entries());
    Set<Key> keys = new HashSet<>(ofLeader.keySet());
    keys.addAll(ofFollower.keySet());
    Set<Key> explained = new HashSet<>();
    for (Key key : keys) {
      Fingerprint expected = ofLeader.get(key);
      Fingerprint actual = ofFollower.get(key);
      if (Objects.equals(expected, actual)) {
        continue;
      }
      if (mayBeDueToWrite(key, revisionOf(expected), revisionOf(actual), reply.appliedVersion())) {
        explained.add(key);
      } else {
        Difference difference =
            found.computeIfAbsent(key, first -> new Difference(key, new TreeMap<>()));
        difference.held().put(Findings.LEADER, Optional.ofNullable(expected));
        difference.held().put(node, Optional.ofNullable(actual));
      }
    }
    return explained;
  }

  /** The revisions are {@link Revision#NONE} for a key without a value. */
  private boolean mayBeDueToWrite(
      Key key, Revision expected, Revision actual, long appliedVersion) {
    // One revision is one write, and a follower has no write that its leader never made.
    if (expected.equals(actual) || isAfter(actual, state.lastVersion())) {
      return false;
    }
    Entry current = state.store().newest(key);
    Revision live = current == null || current.isTombstone() ? Revision.NONE : current.revision();
    boolean rewritten = !live.equals(expected);
    boolean inTransit =
        current != null
            && isAfter(current.revision(), appliedVersion)
            && !isAfter(current.revision(), state.lastVersion());
    boolean createdAndDeleted = expected.equals(Revision.NONE) && isAfter(actual, startVersion);
    return rewritten || inTransit || createdAndDeleted;
  }

  private boolean isAfter(Revision revision, long version) {
    return revision.compareTo(new Revision(state.epochState().leadership().epoch(), version)) > 0;
  }

  private static Revision revisionOf(@Nullable Fingerprint entry) {
    return entry == null ? Revision.NONE : entry.revision();
  }

  private static Map<Key, Fingerprint> byKey(List<Fingerprint> entries) {
    Map<Key, Fingerprint> byKey = new HashMap<>();
    entries.forEach(entry -> byKey.put(entry.key(), entry));
    return byKey;
  }
}
