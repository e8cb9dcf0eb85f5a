package io.quorate.core.kv;

import io.quorate.core.data.Key;
import java.util.HashSet;
import java.util.Set;

/**
 * The keys at which it may be a waiting write's turn, because of the earlier items of a list.
 *
 * <p>A waiter gets its turn only after the list. If the list went on to write its keys, it could
 * take back a condition that it had just met, or be overwritten by the waiter. Sent one by one, the
 * items would have let the waiter in first.
 */
final class DueTurns {

  private final WaitingConditions waiting;
  private final Set<Key> met = new HashSet<>();

  /**
   * A waiter with several keys can pass the turn on to any other that has several. Following such
   * chains would scan the waiters, so all of their keys count.
   */
  private boolean metLinkedKey;

  DueTurns(WaitingConditions waiting) {
    this.waiting = waiting;
  }

  /** An item may have met a condition on this key. */
  void add(Key key) {
    met.add(key);
    metLinkedKey |= waiting.isLinked(key);
  }

  boolean include(Key key) {
    return !met.isEmpty() && (met.contains(key) || (metLinkedKey && waiting.isLinked(key)));
  }
}
