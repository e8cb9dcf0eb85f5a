package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.flow.FlowControl;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.state.Deadlines;
import io.quorate.core.store.Store;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request in the {@link WriteQueue}. It has no version yet. */
public sealed class QueuedWrite permits WaitingWrite {

  /** The order of the lines: by ticket, and then by arrival. */
  static final Comparator<QueuedWrite> ORDER =
      Comparator.<QueuedWrite>comparingLong(write -> write.ticket)
          .thenComparingLong(write -> write.arrival);

  /** This object and its places in the queue's indexes. */
  private static final long BYTES = 410;

  /** A line and its places in the indexes of {@link WaitLines}. Each write may have its own. */
  private static final long LINE_BYTES = 400;

  /** The place of one key in the lines. */
  private static final long LINE_KEY_BYTES = 160;

  /** The count of one of the {@link #linkedKeys}. */
  private static final long LINKED_KEY_BYTES = 40;

  /** Begins a key that no client can name, see {@link Key#isInternal}. */
  private static final byte INTERNAL = (byte) 0xfe;

  enum State {
    NEW,
    /** Waits for a leader, or behind such a write of its connection. */
    HELD,
    /** Waits for capacity on the links or in the log, or behind such a write of its connection. */
    THROTTLED,
    /** Waits in the lines of its keys. */
    IN_LINE,
    /** The request has ended, and its place in the lines is kept for the next one. */
    RESERVED,
    /** Proposed or refused. */
    ENDED
  }

  final WriteRequest request;
  State state = State.NEW;

  /** Neither changes while the write is in a line. */
  long ticket;

  long arrival;

  /** Invariant: set exactly while the write is held, in line or reserved. */
  Deadlines.@Nullable Handle deadline;

  /** Invariant: set exactly while the write is in line or reserved. */
  @Nullable Line line;

  /** Invariant: set exactly while the write is throttled. */
  FlowControl.@Nullable Place<QueuedWrite> place;

  /** What the budget was charged for the write. */
  long chargedBytes;

  QueuedWrite(WriteRequest request) {
    this.request = request;
  }

  /** A write that does not wait for its conditions only needs its turns. */
  List<Requirement> requirements() {
    return turnsOf(request).stream().map(key -> new Requirement(key, Condition.NONE)).toList();
  }

  /**
   * The keys at which a write without a wait needs its turn. An internal key stands for its
   * connection, so that the writes that follow it there do not pass it. A renewal needs no turn at
   * its key, which might expire meanwhile.
   */
  static List<Key> turnsOf(WriteRequest request) {
    List<Key> keys = new ArrayList<>();
    request.changes().stream()
        .filter(change -> !change.isRenewal())
        .map(Change::key)
        .forEach(keys::add);
    int connection = request.waiter().connection();
    if (connection != 0) {
      keys.add(
          new Key(ByteBuffer.allocate(1 + Integer.BYTES).put(INTERNAL).putInt(connection).array()));
    }
    return keys;
  }

  /** The keys and leases of a write that waits for its conditions, if it names several. */
  Set<Key> linkedKeys() {
    return Set.of();
  }

  /** When the current state ends. */
  long deadlineNanos() {
    return request.deadlineNanos();
  }

  /** The request as it is proposed now, with another waiter. */
  WriteRequest attempt(Waiter waiter, long nowNanos) {
    return request.withWaiter(waiter, request.deadlineNanos());
  }

  /**
   * The heap that the write retains in its current state. Its conditions count twice, because a
   * line keeps those of the write that began it, even after that write has left.
   */
  long heapBytes(Store store) {
    long bytes = BYTES + request.heapBytes(store);
    if (line != null) {
      bytes += LINE_BYTES + LINKED_KEY_BYTES * linkedKeys().size();
      for (Requirement required : line.requirements) {
        Condition condition = required.condition();
        bytes += LINE_KEY_BYTES + condition.heapBytes() + condition.paddingBytes(store);
      }
    }
    return bytes;
  }
}
