package io.quorate.admin.importer;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.client.http.Threads;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries with distinct keys in batches that the cluster accepts. Each request has a thread
 * of its own, but only the caller's thread handles the responses.
 */
final class BatchWriter {
  private static final int MAX_ITEMS = 1_000;
  private static final int ITEM_OVERHEAD_BYTES = 90;

  /** One batch is encoded while the cluster fsyncs another. */
  private static final int MAX_IN_FLIGHT = 2;

  /**
   * An entry to write.
   *
   * @param expected the revision that the key must have: {@link Revision#NONE} if it must be
   *     absent, and null for any
   */
  private record Item(DumpEntry entry, @Nullable Revision expected) {}

  private record Sent(List<Item> items, CompletableFuture<Void> response) {}

  private final QuorateClient client;
  private final Quorum quorum;
  private final ReplacedValues replaced;
  private final Tally tally;
  private final List<Item> pending = new ArrayList<>();
  private final Queue<Sent> inFlight = new ArrayDeque<>();
  private int pendingBytes;

  /** Until then batches go one at a time, so that a refusal of the first means no change. */
  private boolean hasWritten;

  /** Shrinks when a node or a proxy refuses a batch as too large. */
  private int maxBytes = 256 << 10;

  BatchWriter(QuorateClient client, Quorum quorum, ReplacedValues replaced, Tally tally) {
    this.client = client;
    this.quorum = quorum;
    this.replaced = replaced;
    this.tally = tally;
  }

  /** Writes the entry if its key has the {@linkplain Item expected} revision. */
  void add(DumpEntry entry, @Nullable Revision expected) throws CommandException {
    if (pendingBytes + itemBytes(entry) > maxBytes) {
      sendPending();
    }
    pending.add(new Item(entry, expected));
    pendingBytes += itemBytes(entry);
    if (pending.size() == MAX_ITEMS || pendingBytes >= maxBytes) {
      sendPending();
    }
  }

  /** An estimate of the entry's size in a request. */
  private static int itemBytes(DumpEntry entry) {
    return ITEM_OVERHEAD_BYTES
        + entry.key().length
        + entry.lease().length()
        + entry.value().length / 3 * 4;
  }

  /** Returns once all added entries are written. */
  void flush() throws CommandException {
    sendPending();
    awaitAllBut(0);
  }

  /** After a failure, waits for the other batches and counts those that were written. */
  void abandon() {
    for (Sent sent = inFlight.poll(); sent != null; sent = inFlight.poll()) {
      if (sent.response().handle((unused, failure) -> failure == null).join()) {
        sent.items().forEach(item -> tally.onWritten(item.entry()));
      }
    }
  }

  private void sendPending() throws CommandException {
    if (pending.isEmpty()) {
      return;
    }
    awaitAllBut(MAX_IN_FLIGHT - 1);
    inFlight.add(send(pending));
    // A large value is not held in memory beside the next one.
    if (!hasWritten || pendingBytes > maxBytes) {
      awaitAllBut(0);
    }
    pending.clear();
    pendingBytes = 0;
  }

  private void awaitAllBut(int batches) throws CommandException {
    while (inFlight.size() > batches) {
      await(inFlight.remove());
    }
  }

  private Sent send(List<Item> items) {
    long now = System.currentTimeMillis();
    List<Item> live = new ArrayList<>();
    for (Item item : items) {
      if (item.entry().millisLeft(now) > 0) {
        live.add(item);
      } else {
        tally.add(Tally.Count.EXPIRED, 1);
        replaced.onEnded(item.entry());
      }
    }
    List<Operation> operations = live.stream().map(item -> toOperation(item, now)).toList();
    return new Sent(
        live,
        CompletableFuture.runAsync(
            () -> request(operations), task -> Threads.daemon("import", task).start()));
  }

  private void request(List<Operation> operations) {
    if (operations.size() == 1) {
      // The largest values fit only without JSON and Base64.
      client.write(operations.get(0), quorum);
    } else if (!operations.isEmpty()) {
      client.batch(operations, quorum);
    }
  }

  /** Throws what the request has thrown. */
  private static void join(CompletableFuture<Void> response) {
    try {
      response.join();
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof Error error) {
        throw error;
      }
      throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
    }
  }

  private void await(Sent sent) throws CommandException {
    List<Item> live = sent.items();
    try {
      join(sent.response());
      hasWritten |= !live.isEmpty();
      live.forEach(item -> tally.onWritten(item.entry()));
    } catch (ConditionFailedException failed) {
      DumpEntry skipped = live.remove(failed.index()).entry();
      if (failed.isLeaseMissing()) {
        tally.add(Tally.Count.ORPHANED, 1);
        replaced.onEnded(skipped);
      } else if (skipped.lostRevision() != null) {
        replaced.onSuperseded(skipped);
      } else {
        tally.add(Tally.Count.EXISTING, 1);
      }
      writeHalves(live);
    } catch (RejectedException rejected) {
      if (live.size() == 1) {
        throw refusal(live.get(0).entry(), rejected);
      }
      if (rejected.status() == 413) {
        maxBytes =
            Math.min(maxBytes, live.stream().mapToInt(item -> itemBytes(item.entry())).sum() / 2);
      }
      writeHalves(live);
    }
  }

  /**
   * Halving isolates a refused entry, and avoids resending all others for each failed condition.
   */
  private void writeHalves(List<Item> items) throws CommandException {
    await(send(items.subList(0, items.size() / 2)));
    await(send(items.subList(items.size() / 2, items.size())));
  }

  private static Operation toOperation(Item item, long nowMillis) {
    Operation write = toOperation(item.entry(), nowMillis);
    Revision expected = item.expected();
    if (expected == null) {
      return write;
    }
    return expected.equals(Revision.NONE) ? write.ifAbsent() : write.ifMatch(expected);
  }

  private static Operation toOperation(DumpEntry entry, long nowMillis) {
    if (entry.deleted()) {
      return Operation.delete(entry.keyText());
    }
    Operation put = Operation.put(entry.keyText(), entry.value());
    if (entry.isLeased()) {
      put = put.lease(entry.lease());
    } else if (entry.expiresAtMillis() != DumpEntry.NEVER) {
      put = put.ttl(Duration.ofMillis(entry.millisLeft(nowMillis)));
    }
    if (entry.hasGrace()) {
      put = put.grace(Duration.ofMillis(entry.graceMillis()));
    }
    return put;
  }

  /**
   * Has the cluster check an entry's size, the quorum and the caller's rights. Writes nothing,
   * because no key has the revision in the condition.
   */
  void probe(DumpEntry entry) throws CommandException {
    Operation put =
        Operation.put(entry.keyText(), entry.value())
            .ifMatch(new Revision(1, 999_999_999_999_999_999L));
    if (entry.hasGrace()) {
      put = put.ttl(DumpParser.MAX_TTL).grace(Duration.ofMillis(entry.graceMillis()));
    }
    try {
      client.write(entry.isLeased() ? put.lease(entry.lease()) : put, quorum);
    } catch (ConditionFailedException expected) {
      // The cluster has no other objection.
    } catch (RejectedException rejected) {
      throw refusal(entry, rejected);
    } catch (UnknownOutcomeException noResponse) {
      throw CommandException.failed(
          entry.describe()
              + ": the cluster has not responded to a check of this entry, and nothing was imported; check the cluster, or raise --timeout");
    }
  }

  private static CommandException refusal(DumpEntry entry, RejectedException rejected) {
    String where = rejected.status() == 401 ? "" : entry.describe() + ": ";
    return CommandException.of(
        ExitStatus.of(rejected), where + rejected.getMessage() + Advice.on(rejected), rejected);
  }
}
