package io.quorate.admin.undo;

import io.quorate.admin.undo.History.Row;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Groups writes into {@link Burst}s, and reports those in the order of their beginnings. */
final class Bursts {

  interface Output {
    void burst(Burst burst) throws IOException;
  }

  private final Output output;

  /**
   * The bursts that are not reported yet. Several only while the first is a delete by prefix, among
   * whose pages other clients write.
   */
  private final Deque<Burst> open = new ArrayDeque<>();

  Bursts(Output output) {
    this.output = output;
  }

  /** Adds the rows of one write or batch. */
  void add(List<Row> write) throws IOException {
    Row next = write.get(0);
    Burst oldest = open.peekFirst();
    Burst newest = open.peekLast();
    if (oldest != null && oldest.awaitsPage(next) && oldest.isNextPage(write)) {
      oldest.add(write);
    } else if (newest != null && newest.isContinuedBy(write)) {
      newest.add(write);
    } else {
      var burst = new Burst(write);
      if (burst.awaitsPage(next)) {
        flush(); // the next pages are those of the new delete
      }
      open.add(burst);
    }
    while (open.size() > 1 && !open.element().awaitsPage(next)) {
      output.burst(open.remove());
    }
  }

  /** Ends and reports all bursts. */
  void flush() throws IOException {
    while (!open.isEmpty()) {
      output.burst(open.remove());
    }
  }
}
