package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.kv.Reads;
import io.quorate.core.store.Store;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
 * A list is applied in order, so every write also waits for the earlier lists that wrote one of its
 * keys. Otherwise a client could read or overwrite a list's second item, get its response, and then
 * miss the first item in a confirmed read.
 *
 * <p>A write waits only for older ones, so there is no deadlock and no starvation.
 */
final class VisibilityOrder {

  private final PendingWrites pending;
  private final Store store;

  /** For each key, the pending transactions that read or write it, by version. */
  private final Map<Key, TreeMap<Long, Write>> transactions = new HashMap<>();

  /**
   * For each pending write, the writes that were otherwise ready when they found it in their way.
   */
  private final Map<Write, Set<Write>> blocked = new HashMap<>();

  private final ArrayDeque<Write> unblocked = new ArrayDeque<>();

  VisibilityOrder(PendingWrites pending, Store store) {
    this.pending = pending;
    this.store = store;
  }

  /**
   * Finds the pending lists that the write must follow. Call it just before the write is stored.
   *
   * <p>Lists have too many keys to index them like transactions. But the store already knows the
   * previous write of each key. If that is a list, it follows the key's earlier lists itself. A
   * single write may be overtaken, so its successor takes over what it follows.
   */
  void onAppending(Write write) {
    Write oldest = pending.oldest();
    if (oldest == null || pending.furtherItems() == 0) {
      return;
    }
    Set<Long> lists = null;
    for (int i = 0; i < write.mutations().size(); i++) {
      long version = store.newestVersion(write.mutations().get(i).key());
      Write previous = version < oldest.firstVersion() ? null : pending.covering(version);
      List<Long> followed = previous == null ? List.of() : listsUpTo(previous);
      if (!followed.isEmpty()) {
        if (lists == null) {
          lists = new TreeSet<>();
        }
        lists.addAll(followed);
      }
    }
    if (lists != null) {
      write.earlierLists = List.copyOf(lists);
    }
  }

  /** The lists that a later write of one of this write's keys must follow. */
  private static List<Long> listsUpTo(Write previous) {
    if (previous.isList()) {
      return List.of(previous.version());
    }
    return previous.isTransaction() ? List.of() : previous.earlierLists;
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

  /**
   * A write that must become visible before this one; null if there is none. Once it has, {@link
   * #nextUnblocked} returns this one.
   */
  @Nullable Write awaitTurn(Write write) {
    Write blocker = transactions.isEmpty() ? null : blocker(write);
    if (blocker == null) {
      blocker = pendingList(write);
    }
    if (blocker != null) {
      Invariants.check(blocker.version() < write.version(), "a write waits only for older ones");
      blocked.computeIfAbsent(blocker, first -> new LinkedHashSet<>()).add(write);
    }
    return blocker;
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

  private @Nullable Write pendingList(Write write) {
    for (int i = 0; i < write.earlierLists.size(); i++) {
      Write list = pending.get(write.earlierLists.get(i));
      if (list != null) {
        return list;
      }
    }
    return null;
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
