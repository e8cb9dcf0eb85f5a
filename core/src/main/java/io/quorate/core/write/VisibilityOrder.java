package io.quorate.core.write;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.kv.Reads;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order in which writes become visible serializable. Writes of a single key may overtake
 * each other, since an overtaken one counts as overwritten at once. A {@linkplain
 * Write#isTransaction transaction} has effects that an overwrite does not hide, so:
 *
 * <ul>
 *   <li>a transaction waits for the pending writes that it has read;
 *   <li>every write waits for the earlier transactions that read or wrote a key that it writes.
 * </ul>
 *
 * A write waits only for older ones, so there is no deadlock and no starvation.
 */
final class VisibilityOrder {

  private final PendingWrites pending;

  /** For each key, the pending transactions that read or write it, by version. */
  private final Map<Key, TreeMap<Long, Write>> transactions = new HashMap<>();

  /**
   * For each pending write, the writes that were otherwise ready when they found it in their way.
   */
  private final Map<Write, Set<Write>> blocked = new HashMap<>();

  private final ArrayDeque<Write> unblocked = new ArrayDeque<>();

  VisibilityOrder(PendingWrites pending) {
    this.pending = pending;
  }

  void onAppended(Write write) {
    if (write.isTransaction()) {

      Long version = write.version();
      forEachKey(
          write,
          key -> transactions.computeIfAbsent(key, first -> new TreeMap<>()).put(version, write));
    }
  }

  private static void forEachKey(Write write, Consumer<Key> action) {
    write.mutations().forEach(mutation -> action.accept(mutation.key()));
    for (Reads.Read read : write.reads().all()) {
      if (read.isQuery()) {
        action.accept(read.key());
      }
    }
  }

  /** Whether the write may become visible. If not, {@link #nextUnblocked} returns it later. */
  boolean admit(Write write) {
    Write blocker = transactions.isEmpty() ? null : blocker(write);
    if (blocker != null) {
      blocked.computeIfAbsent(blocker, first -> new LinkedHashSet<>()).add(write);
    }
    return blocker == null;
  }

  private @Nullable Write blocker(Write write) {
    for (Mutation mutation : write.mutations()) {
      TreeMap<Long, Write> ofKey = transactions.get(mutation.key());
      Map.Entry<Long, Write> earlier = ofKey == null ? null : ofKey.lowerEntry(write.version());
      if (earlier != null) {
        return earlier.getValue();
      }
    }
    return write.isTransaction() ? pendingSource(write) : null;
  }

  private @Nullable Write pendingSource(Write write) {
    for (Reads.Read read : write.reads().all()) {
      Write source = pending.covering(read.version());
      if (source != null) {
        return source;
      }
    }
    return null;
  }

  void onVisible(Write write) {
    if (write.isTransaction()) {

      forEachKey(write, key -> remove(key, write));
    }
    Set<Write> waiting = blocked.isEmpty() ? null : blocked.remove(write);
    if (waiting != null) {
      unblocked.addAll(waiting);
    }
  }

  private void remove(Key key, Write write) {
    TreeMap<Long, Write> ofKey = transactions.get(key);
    if (ofKey != null && ofKey.remove(write.version()) != null && ofKey.isEmpty()) {
      transactions.remove(key);
    }
  }

  /**
   * A write whose blocker has become visible, though it may have another; null if there is none.
   */
  @Nullable Write nextUnblocked() {
    return unblocked.poll();
  }

  /** Whether a write that is otherwise ready waits for this one. */
  boolean isBlocking(Write write) {
    return blocked.containsKey(write);
  }
}
