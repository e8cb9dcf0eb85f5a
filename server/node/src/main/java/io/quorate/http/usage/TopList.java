package io.quorate.http.usage;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the first few of many elements in some order. */
final class TopList<T> {

  private final int limit;
  private final Comparator<T> order;

  /** The head is the next to be dropped. */
  private final PriorityQueue<T> kept;

  private long dropped;

  TopList(int limit, Comparator<T> order) {
    this.limit = limit;
    this.order = order;
    this.kept = new PriorityQueue<>(order.reversed());
  }

  void add(T element) {
    if (kept.size() < limit) {
      kept.add(element);
      return;
    }
    dropped++;
    if (order.compare(element, kept.element()) < 0) {
      kept.remove();
      kept.add(element);
    }
  }

  long dropped() {
    return dropped;
  }

  List<T> toList() {
    return kept.stream().sorted(order).toList();
  }
}
