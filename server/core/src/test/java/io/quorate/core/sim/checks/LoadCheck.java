package io.quorate.core.sim.checks;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.CallAttempts;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.LoadClients;
import io.quorate.core.sim.clients.LoadClients.Sender;
import io.quorate.core.sim.world.Capacity;
import io.quorate.core.sim.world.LoadPlan;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.LeaderLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that load alone changes no leader, loses no lock, and fails no write that could be
 * confirmed in time. What is possible follows from the plan's capacity, the requests that have no
 * response, and the bytes that the nodes' disks lack.
 */
public final class LoadCheck implements Observer {

  /**
   * What a request found when it arrived.
   *
   * @param aheadBytes what the slowest node lacked, the earlier requests without a version, and the
   *     request itself
   */
  private record Arrival(long timeoutNanos, long aheadBytes) {}

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;

  /** A write must succeed if the bytes ahead of it take this part of its timeout. */
  private static final int MARGIN = 2;

  /** A smaller quorum must get this part of what a default write gets. */
  private static final int SHARE_DIVISOR = 4;

  /** Covers round trips, fsyncs, ticks and a change of the minimum write quorum. */
  private static final long LATENCY_NANOS = TIMEOUT_NANOS * 3 / 8;

  /** A follower that is behind must catch up with this part of its pace. */
  private static final int CATCH_UP_DIVISOR = 3;

  /** More than the heap that a request takes beside its value. */
  private static final long REQUEST_BYTES = 1 << 10;

  private final SimWorld world;
  private final LoadPlan plan;
  private final Capacity capacity;
  private final Ledger ledger;
  private final Map<ClientRequest, Arrival> waiting = new LinkedHashMap<>();

  /** Element v is the size of the leadership's first v versions. */
  private final List<Long> bytesThrough = new ArrayList<>(List.of(0L));

  /** For each version, the most bytes that have followed it within one batch. */
  private final Map<Long, Long> laterBytesOfBatch = new HashMap<>();

  /** A write that was sent before this time may have met a node that was down. */
  private long allUpNanos;

  /**
   * A write that was sent before this time may have met bytes that the leader had to admit: while a
   * node was down, or before the readers took their part of the uplink.
   */
  private long caughtUpNanos;

  /** Until this time, the leader cannot know that the readers have narrowed its links. */
  private long narrowedUntilNanos;

  private long confirmedBulkBytes;

  /**
   * Whether an attempt of the current call has met a limit, a node that was down, or a long queue.
   */
  private boolean callMayFail;

  public LoadCheck(SimWorld world, LoadPlan plan, Ledger ledger) {
    this.world = world;
    this.plan = plan;
    this.capacity = plan.capacity();
    this.ledger = ledger;
  }

  public void onNodeDown() {
    allUpNanos = Long.MAX_VALUE;
    caughtUpNanos = Long.MAX_VALUE;
  }

  /** The leader has had the time to connect to the node that was down. */
  public void onNodeBack() {
    allUpNanos = nowNanos();
    caughtUpNanos = nowNanos() + catchUpNanos();
  }

  public void onReadersStarted() {
    narrowedUntilNanos = nowNanos() + TIMEOUT_NANOS / 2;
    caughtUpNanos = Math.max(caughtUpNanos, nowNanos() + catchUpNanos());
  }

  private long catchUpNanos() {
    return CATCH_UP_DIVISOR * capacity.nanosFor(lackedBytes()) + TIMEOUT_NANOS;
  }

  /** Whether the nodes have had the time to catch up after each disturbance. */
  public boolean hasSettled() {
    return nowNanos() >= caughtUpNanos;
  }

  public long confirmedBulkBytes() {
    return confirmedBulkBytes;
  }

  /** The size of the writes that the slowest node, which may be the leader, has not persisted. */
  public long lackedBytes() {
    while (ledger.base + bytesThrough.size() <= ledger.appended()) {
      int known = bytesThrough.size();
      bytesThrough.add(bytesThrough.get(known - 1) + ledger.get(ledger.base + known).sizeBytes);
    }
    return bytesThrough.get(bytesThrough.size() - 1)
        - bytesThrough.get((int) (persistedEverywhere() - ledger.base));
  }

  /** The size of the writes that every node has persisted. */
  public long persistedBytes() {
    long lackedBytes = lackedBytes();
    return bytesThrough.get(bytesThrough.size() - 1) - lackedBytes;
  }

  private long persistedEverywhere() {
    long version = ledger.appended();
    for (long persisted : ledger.persistedThrough) {
      version = Math.min(version, persisted);
    }
    return Math.max(version, ledger.base);
  }

  @Override
  public void onStep(SimNode node) {
    if (node == ledger.leader && (!node.isServing() || world.oracle.ledgerOf(node) != ledger)) {
      throw new InvariantViolation(
          Invariant.LOAD_KEEPS_LEADER, node + ": " + node.node().servingState().describe());
    }
    ClientWrite lock = ledger.newest(LoadClients.LOCK);
    if (lock != null && lock.isDelete()) {
      throw new InvariantViolation(Invariant.LOAD_KEEPS_LOCK, "the lock has expired: " + lock);
    }
  }

  @Override
  public void onBegun(Ledger later) {
    throw new InvariantViolation(Invariant.LOAD_KEEPS_LEADER, later.leader + " has taken over");
  }

  @Override
  public void onClientRequest(ClientRequest request) {
    long timeoutNanos = request.deadlineNanos - request.node.nowNanos();
    long aheadBytes = lackedBytes() + queuedBytes() + sizeBytes(request);
    waiting.put(request, new Arrival(timeoutNanos, aheadBytes));
    if (Sender.of(request, world) == Sender.CALLER) {
      callMayFail |= !isTimely(Sender.CALLER, aheadBytes, CallAttempts.CALL_TIMEOUT_NANOS);
    }
  }

  /** However a client splits its timeout, a call must fail no sooner than a single request. */
  public void onCallEnded(boolean confirmed) {
    if (!confirmed && !callMayFail) {
      throw new InvariantViolation(
          Invariant.LOAD_FAILS_NO_TIMELY_WRITE,
          "a call has failed, although each attempt had less than half of its timeout ahead");
    }
    callMayFail = false;
  }

  /** Whether a write with so many bytes ahead must be confirmed within this timeout. */
  private boolean isTimely(Sender sender, long aheadBytes, long timeoutNanos) {
    boolean hasShare =
        switch (sender) {
          case BULK_WRITER, CALLER -> plan.hasSmallerQuorum();
          case LOCK_HOLDER, BYSTANDER, OTHER_BYSTANDER -> false;
        };
    long neededNanos = capacity.nanosFor(aheadBytes) * (hasShare ? SHARE_DIVISOR : 1);
    return MARGIN * neededNanos + LATENCY_NANOS < timeoutNanos;
  }

  /** The size of the requests that have neither a response nor, for all they know, a version. */
  private long queuedBytes() {
    long bytes = 0;
    for (ClientRequest request : waiting.keySet()) {
      bytes += request.appended == null ? sizeBytes(request) : 0;
    }
    return bytes;
  }

  private static long sizeBytes(ClientRequest request) {
    byte[] value = request.changes.get(0).value();
    return value == null ? 0 : value.length;
  }

  @Override
  public void onCompleted(ClientRequest request, WriteResult result) {
    if (request.outcome != Waiter.Outcome.CONFIRMED) {
      checkFailure(request, "ends " + request.outcome);
    } else if (Sender.of(request, world) == Sender.BULK_WRITER) {
      confirmedBulkBytes += sizeBytes(request);
      if (nowNanos() - request.sentNanos > LoadPlan.DEFAULT_TIMEOUT_NANOS) {
        world.events.record(SimEvent.CONFIRMED_LATE_UNDER_LOAD);
      }
    }
    waiting.remove(request);
  }

  @Override
  public void onRefused(ClientRequest request, Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.TOO_MANY_WAITING && !isProtected(request) && isAtLimit()) {
      world.events.record(SimEvent.REFUSED_AT_LIMIT_UNDER_LOAD);
      callMayFail |= Sender.of(request, world) == Sender.CALLER;
    } else {
      checkFailure(request, "is refused: " + refusal.reason());
    }
    waiting.remove(request);
  }

  /** Whether the write must succeed however much the bulk writers send. */
  private boolean isProtected(ClientRequest request) {
    return request.sentNanos >= caughtUpNanos
        && switch (Sender.of(request, world)) {
          case LOCK_HOLDER -> true;
          case BYSTANDER, OTHER_BYSTANDER ->
              !plan.quorum().equals(plan.usualQuorum()) || plan.hasShortTimeout();
          case BULK_WRITER, CALLER -> false;
        };
  }

  /**
   * Whether the requests may fill their share of a limit in docs/reference/limits.md. The smallest
   * share is half of the places, or three quarters of the memory.
   */
  private boolean isAtLimit() {
    LeaderLimits limits = world.plan.limits();
    long writes = waiting.size() + ledger.appended() - ledger.confirmedThrough;
    long unconfirmedBytes = 0;
    for (long version = ledger.confirmedThrough + 1; version <= ledger.appended(); version++) {
      unconfirmedBytes += ledger.get(version).sizeBytes;
    }
    long bytes = unconfirmedBytes + queuedBytes() + writes * REQUEST_BYTES;
    return waiting.size() >= limits.waitingWrites() / 2 || bytes >= limits.pendingBytes() * 3 / 4;
  }

  private void checkFailure(ClientRequest request, String failure) {
    Sender sender = Sender.of(request, world);
    if (request.sentNanos < allUpNanos) {
      callMayFail |= sender == Sender.CALLER;
      return;
    }
    Arrival arrival = Objects.requireNonNull(waiting.get(request));
    String description =
        String.format(
            Locale.ROOT,
            "%s of the %s had %d ms of writes ahead and a timeout of %d ms, and after %d ms %s",
            request,
            sender,
            capacity.nanosFor(arrival.aheadBytes()) / Plan.MILLI,
            arrival.timeoutNanos() / Plan.MILLI,
            (nowNanos() - request.sentNanos) / Plan.MILLI,
            failure);
    world.trace(() -> description);
    long aheadBytes = arrival.aheadBytes() + burstBytesBehind(request);
    if (isTimely(sender, aheadBytes, arrival.timeoutNanos())) {
      throw new InvariantViolation(Invariant.LOAD_FAILS_NO_TIMELY_WRITE, description);
    } else if (isProtected(request)) {
      throw new InvariantViolation(
          sender == Sender.LOCK_HOLDER ? Invariant.LOAD_KEEPS_LOCK : Invariant.DEFAULT_WRITES_FIRST,
          description);
    }
    world.events.record(SimEvent.FAILED_BEYOND_CAPACITY);
  }

  /**
   * A follower acknowledges a batch as a whole. So a write in the burst that meets a narrowed link
   * also waits for the later writes of its batch.
   */
  private long burstBytesBehind(ClientRequest request) {
    ClientWrite write = request.appended;
    return write == null || request.sentNanos >= narrowedUntilNanos
        ? 0
        : laterBytesOfBatch.getOrDefault(write.revision.version(), 0L);
  }

  @Override
  public void onBatchSent(List<Mutation> batch) {
    long laterBytes = Mutation.sizeBytes(batch);
    for (Mutation mutation : batch) {
      laterBytes -= mutation.sizeBytes();
      laterBytesOfBatch.merge(mutation.version(), laterBytes, Math::max);
    }
  }

  private long nowNanos() {
    return world.timeline.nowNanos();
  }
}
