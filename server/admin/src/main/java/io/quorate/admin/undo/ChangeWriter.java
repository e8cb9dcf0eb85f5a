package io.quorate.admin.undo;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes a revert's changes in as few batches as the cluster accepts. */
final class ChangeWriter {
  private static final int MAX_ITEMS = 1_000;
  private static final int TOO_LARGE = 413;

  interface Listener {
    /** These changes were applied atomically, the last one with this revision. */
    void onWritten(List<Change> batch, Revision last) throws IOException;

    void onOmitted(Change change, Outcome reason) throws IOException;
  }

  private final QuorateClient client;
  private final Quorum quorum;
  private final Listener listener;

  /**
   * Begins above every node's limit, so that a revert that fits one batch is atomic. Shrinks when a
   * node or a proxy refuses a batch as too large.
   */
  private long maxBytes = 17 << 20;

  ChangeWriter(QuorateClient client, Quorum quorum, Listener listener) {
    this.client = client;
    this.quorum = quorum;
    this.listener = listener;
  }

  void write(List<Change> changes) throws IOException {
    if (changes.size() > MAX_ITEMS || bytes(changes) > maxBytes) {
      maxBytes = Math.min(maxBytes, 256 << 10);
    }
    int from = 0;
    while (from < changes.size()) {
      int to = from + 1;
      long bytes = changes.get(from).itemBytes();
      while (to < changes.size()
          && to - from < MAX_ITEMS
          && bytes + changes.get(to).itemBytes() <= maxBytes) {
        bytes += changes.get(to++).itemBytes();
      }
      writeBatch(new ArrayList<>(changes.subList(from, to)));
      from = to;
    }
  }

  /** Leaves out each change whose condition fails, and sends the others again. */
  private void writeBatch(List<Change> batch) throws IOException {
    while (true) {
      long nowMillis = System.currentTimeMillis();
      for (Change change : batch) {
        if (change.hasExpired(nowMillis)) {
          listener.onOmitted(change, Outcome.SKIPPED_EXPIRED);
        }
      }
      batch.removeIf(change -> change.hasExpired(nowMillis));
      if (batch.isEmpty()) {
        return;
      }
      List<Operation> writes = batch.stream().map(change -> change.toOperation(nowMillis)).toList();
      try {
        // The largest values fit only without JSON and Base64.
        Revision last =
            writes.size() == 1
                ? client.write(writes.get(0), quorum).revision()
                : client.batch(writes, quorum).revision();
        listener.onWritten(batch, last);
        return;
      } catch (ConditionFailedException changed) {
        listener.onOmitted(batch.remove(changed.index()), Outcome.CONFLICT);
      } catch (RejectedException rejected) {
        if (rejected.status() != TOO_LARGE || batch.size() == 1) {
          throw rejected;
        }
        maxBytes = bytes(batch) / 2;
        write(batch);
        return;
      }
    }
  }

  private static long bytes(List<Change> changes) {
    return changes.stream().mapToLong(Change::itemBytes).sum();
  }
}
