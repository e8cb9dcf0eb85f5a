package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.message.Outbox;
import io.quorate.metrics.DurationCounts;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.link.DelayedMutations.Due;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the writes to one follower. Each waits for its own injected delay, then all that are due
 * go in one batch. Owned by the leader's loop.
 *
 * <p>With a real or injected delay, a batch goes out as soon as the {@link SendWindow} allows. On a
 * near link, only one batch is in flight. The next one fills meanwhile, and then for up to a few
 * turns of the loop, as long as each turn still adds writes. Under load, batches for followers that
 * no write waits for are held back until they are larger; see {@link SenderPriority}.
 *
 * <p>A full batch gains nothing by waiting for a reply. It leaves at once, and so do the writes
 * that follow it until its reply, so that a burst shares the follower's next fsync.
 */
public final class BatchSender implements SenderPriority.Sender {

  /** A batch is full at this many bytes of mutations; the last write may exceed it. */
  public static final int BATCH_BYTES = 1 << 20;

  private static final int MAX_BATCH_MUTATIONS = 1024;
  private static final int MAX_FILL_TURNS = 16;

  /** A batch with this many bytes is not held back: a larger one would save next to nothing. */
  private static final int MAX_HELD_BYTES = 48 << 10;

  /** From this size on, sharing a batch between followers costs less than a copy for each. */
  private static final int MIN_SHARED_BYTES = 32 << 10;

  /**
   * The maximum time that a write is held back: several rounds of fsyncs on the other followers.
   */
  private static final long MAX_LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Sends batches. */
  public interface Transmitter {

    /** Sends an append; the body is released. */
    void send(ByteBuf body, Progress progress);
  }

  /** Callbacks for one batch, each at most once. There are no more for a batch that is lost. */
  public interface Progress {

    /** The bytes were handed to the socket. */
    void sent();

    /**
     * The follower has replied, and the core has the reply.
     *
     * @param nowNanos when the loop received the reply, before the core had it
     */
    void onResponse(long nowNanos);
  }

  private final FlushScheduler flushScheduler;
  private final Supplier<LeaderHandle> leader;
  private final BatchEncoder encoder;
  private final InjectedDelay delay;
  private final SendWindow window;
  private final Transmitter transmitter;
  private final Consumer<Throwable> failed;
  private final SenderPriority priority;
  private final RoundTrips roundTrips = new RoundTrips();

  private final DelayedMutations waiting;

  /** Writes whose delay is over. Together with {@link #waiting}, bounded by the core's window. */
  private final ArrayDeque<Due> due = new ArrayDeque<>();

  /** Bytes of the writes that came due without a delay since {@link #due} was last empty. */
  private long dueBytes;

  /** Incremented by each {@link #reset}, so that responses to earlier batches are ignored. */
  private long generation;

  private @Nullable ProcessIdentity process;
  private int batchesInFlight;

  /** The batches in flight that left while the due writes had filled a batch. */
  private int overflowInFlight;

  /** Bytes of batches in flight that the socket has not taken yet. They occupy direct memory. */
  private long unwrittenBytes;

  /** A batch for reuse. Invariant: both of its callbacks have come. */
  private @Nullable Batch spare;

  private boolean flushScheduled;

  /**
   * For how many turns of the loop the next batch was left to grow; at most {@link
   * #MAX_FILL_TURNS}.
   */
  private int fillTurns;

  /** How many writes were due at the last check. */
  private int dueBefore;

  /** When the latest batch was handed to the connection. */
  private long latestBatchNanos;

  /**
   * Version of the newest write handed to this sender; 0 if there was none since the last reset.
   */
  private long newestVersion;

  /** Whether a task is scheduled to send the batch that is held back or paced. */
  private boolean releaseScheduled;

  /** Starts with no writes. */
  public BatchSender(
      FlushScheduler flushScheduler,
      Supplier<LeaderHandle> leader,
      BatchEncoder encoder,
      InjectedDelay delay,
      SendWindow window,
      Transmitter transmitter,
      Consumer<Throwable> failed,
      SenderPriority priority) {
    this.flushScheduler = flushScheduler;
    this.leader = leader;
    this.encoder = encoder;
    this.delay = delay;
    this.window = window;
    this.transmitter = transmitter;
    this.failed = failed;
    this.priority = priority;
    this.waiting =
        new DelayedMutations(flushScheduler.loop(), System::nanoTime, delay, due, this::flush);
    priority.putLast(this);
  }

  /** Drops all unsent writes, and abandons the batches in flight. */
  void reset() {
    generation++;
    flushScheduler.onSent(newestVersion);
    waiting.clear();
    due.clear();
    dueBytes = 0;
    batchesInFlight = 0;
    overflowInFlight = 0;
    unwrittenBytes = 0;
    newestVersion = 0;
    priority.putLast(this);
  }

  public void append(ProcessIdentity target, List<Mutation> write) {
    process = target;
    newestVersion = Math.max(newestVersion, write.get(write.size() - 1).version());
    if (!delay.isOn()) {
      due.add(flushScheduler.dueNow(write));
      dueBytes += flushScheduler.newestWriteBytes();
      scheduleFlush();
      return;
    }
    waiting.add(write, System.nanoTime());
  }

  /**
   * Whether the batch has grown since the last check and may grow again in the next turn of the
   * loop, which handles what clients have sent by now and waits for nothing. True for a few turns
   * at most.
   */
  private boolean isFilling() {
    boolean filling =
        window.isNear()
            && batchesInFlight == 0
            && due.size() > dueBefore
            && dueBytes < BATCH_BYTES
            && fillTurns < MAX_FILL_TURNS;
    dueBefore = filling ? due.size() : 0;
    fillTurns = filling ? fillTurns + 1 : 0;
    return filling;
  }

  /** Sends after everything that comes due in this turn of the loop. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      flushScheduler.thisTurn(this);
    }
  }

  /**
   * Whether the next batch stays back until it is larger, because enough other followers get the
   * same writes at once. If so, schedules the flush of the batch.
   */
  private boolean isHeldBack() {
    Due oldest = due.peek();
    if (oldest == null || !window.isNear() || dueBytes >= MAX_HELD_BYTES) {
      return false;
    }
    long now = System.nanoTime();
    priority.recordUnconfirmed(leader.get().writes().unconfirmed(), now);
    if (!priority.isUnderLoad(now)
        || priority.isNeeded(this, leader.get().writes().largestQuorum())) {
      return false;
    }
    long leftNanos = oldest.dueNanos() + MAX_LINGER_NANOS - now;
    if (leftNanos <= 0) {
      return false;
    }
    releaseAfter(leftNanos);
    return true;
  }

  /**
   * Whether another batch may leave now. If it only has to keep its distance, schedules the flush.
   */
  private boolean isWindowOpen() {
    boolean overflows = dueBytes >= BATCH_BYTES || overflowInFlight > 0;
    long spacingNanos =
        overflows && window.admitsOverflow(batchesInFlight)
            ? 0
            : window.spacingNanos(batchesInFlight);
    if (spacingNanos == SendWindow.FULL || unwrittenBytes >= BATCH_BYTES) {
      return false;
    }
    long leftNanos = spacingNanos == 0 ? 0 : latestBatchNanos + spacingNanos - System.nanoTime();
    if (leftNanos > 0) {
      releaseAfter(leftNanos);
    }
    return leftNanos <= 0;
  }

  private void releaseAfter(long nanos) {
    if (!releaseScheduled) {
      releaseScheduled = true;
      flushScheduler.loop().schedule(this::release, nanos, TimeUnit.NANOSECONDS);
    }
  }

  private void release() {
    releaseScheduled = false;
    flush();
  }

  /** Sends what is due, unless the batch may still grow. */
  void flush() {
    if (isFilling()) {
      flushScheduled = true;
      flushScheduler.nextTurn(this);
      return;
    }
    flushScheduled = false;
    if (isHeldBack()) {
      return;
    }
    ProcessIdentity target = process;
    try {
      while (target != null && !due.isEmpty() && isWindowOpen()) {
        send(target);
      }
    } catch (RuntimeException | OutOfMemoryError noBuffer) {
      failed.accept(noBuffer);
    }
    if (due.isEmpty()) {
      dueBytes = 0;
    }
  }

  private void send(ProcessIdentity target) {
    List<Due> delayed = delay.isOn() ? new ArrayList<>() : List.of();
    List<Mutation> mutations = drainDue(delayed);
    int bytes = Integer.BYTES;
    long sentVersion = 0;
    for (int i = 0; i < mutations.size(); i++) { // avoids an iterator for the common single write
      bytes += MutationCodec.sizeBytes(mutations.get(i));
      sentVersion = Math.max(sentVersion, mutations.get(i).version());
    }
    boolean shared = bytes >= MIN_SHARED_BYTES;
    ByteBuf body =
        ByteBufAllocator.DEFAULT.buffer(ReplicationFormat.APPEND_HEAD_BYTES + (shared ? 0 : bytes));
    try {
      ReplicationFormat.writeAppendHead(
          body, leader.get().replicator().newAppendRequest(target, mutations));
      if (shared) {
        body = Unpooled.wrappedBuffer(body, encoder.encodeShared(mutations, bytes));
      } else {
        encoder.encode(mutations, body);
      }
    } catch (RuntimeException | OutOfMemoryError failure) {
      body.release();
      throw failure;
    }
    batchesInFlight++;
    unwrittenBytes += bytes;
    latestBatchNanos = System.nanoTime();
    flushScheduler.onSent(sentVersion);
    Batch batch = spare == null ? new Batch() : spare;
    spare = null;
    boolean overflow = dueBytes >= BATCH_BYTES;
    overflowInFlight += overflow ? 1 : 0;
    batch.begin(delayed, bytes, overflow);
    transmitter.send(body, batch);
  }

  /** The mutations of the next batch. Adds their writes to {@code delayed} if they were delayed. */
  private List<Mutation> drainDue(List<Due> delayed) {
    if (due.size() == 1 && !delay.isOn()) {
      return due.remove().write();
    }
    List<Mutation> mutations = new ArrayList<>(Math.min(due.size(), MAX_BATCH_MUTATIONS));
    long sizeBytes = 0;
    while (!due.isEmpty() && mutations.size() < MAX_BATCH_MUTATIONS && sizeBytes < BATCH_BYTES) {
      if (sizeBytes > BATCH_BYTES - Outbox.MAX_GROUP_BYTES && due.element().isGroup()) {
        break; // followers have capacity for only one write beyond a full batch
      }
      Due next = due.remove();
      if (delay.isOn()) {
        delayed.add(next);
      }
      for (Mutation mutation : next.write()) {
        mutations.add(mutation);
        sizeBytes += mutation.sizeBytes();
      }
    }
    return mutations;
  }

  @Override
  public long newestVersion() {
    return window.isNear() ? newestVersion : 0;
  }

  boolean hasBatchInFlight() {
    return batchesInFlight > 0;
  }

  @Override
  public boolean waitsSinceBefore(long nanos) {
    return batchesInFlight > 0 && latestBatchNanos - nanos < 0;
  }

  /** The round-trip times of this sender's batches. */
  RoundTrip roundTrip() {
    return roundTrips.summary();
  }

  DurationCounts roundTrips() {
    return roundTrips.counts();
  }

  /** One batch in flight. */
  private final class Batch implements Progress {
    /** The writes that were delayed. */
    private List<Due> writes = List.of();

    private int bytes;
    private boolean overflow;
    private long batchGeneration;
    private boolean sent;
    private boolean buffered;
    private long sentNanos;

    void begin(List<Due> writes, int bytes, boolean overflow) {
      this.bytes = bytes;
      this.overflow = overflow;
      this.writes = writes;
      batchGeneration = generation;
      sent = false;
      buffered = true;
    }

    @Override
    public void sent() {
      sent = true;
      sentNanos = System.nanoTime();
      for (Due write : writes) {
        delay.recordSent(write.dueNanos(), sentNanos);
      }
      leaveBuffer();
    }

    private void leaveBuffer() {
      if (buffered && batchGeneration == generation) {
        buffered = false;
        if (unwrittenBytes >= BATCH_BYTES) {
          scheduleFlush();
        }
        unwrittenBytes -= bytes;
      }
    }

    @Override
    public void onResponse(long nowNanos) {
      if (sent) {
        roundTrips.add(sentNanos, nowNanos);
        window.onReply(bytes, sentNanos, nowNanos);
        priority.onResponse(BatchSender.this, sentNanos);
      }
      if (batchGeneration == generation) {
        leaveBuffer();
        batchesInFlight--;
        overflowInFlight -= overflow ? 1 : 0;
        scheduleFlush();
      }
      if (sent) {
        writes = List.of();
        spare = this;
      }
    }
  }
}
