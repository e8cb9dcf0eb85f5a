package io.quorate.core.flow;

import io.quorate.core.data.Refusal;
import io.quorate.core.handle.FlowHandle;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.LeaderObserver;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.RequestBudget;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which writes wait for capacity on the links, and which of them goes next. The waiting
 * writes outlast a leadership, and the measurements do not. A method that judges a request may be
 * called only while this node leads.
 *
 * @param <W> the queue's type of a write
 */
public final class FlowControl<W> implements FlowHandle, LeaderObserver {

  /** For a write whose time has run out while it waited for capacity. */
  public static final Refusal STILL_BEHIND =
      new Refusal(
          Refusal.Kind.QUEUE_TIMEOUT,
          "the followers have not caught up with earlier writes in time; send the write again");

  /** For a write that cannot wait until the followers have caught up. */
  public static final Refusal BEHIND =
      new Refusal(
          Refusal.Kind.TOO_MANY_WAITING,
          "the followers are behind, and this write would not wait for them; send it again later,"
              + " or with the default quorum");

  /** For a write that has given up its space in a full queue. */
  public static final Refusal EVICTED =
      new Refusal(
          Refusal.Kind.TOO_MANY_WAITING,
          "the queue is full, and writes with this quorum took more than their share of it; send"
              + " the write again later");

  /** A write's place among the throttled writes. */
  public static final class Place<W> {
    private final W write;
    final WriteRequest request;
    final WriteClass writeClass;
    final long heapBytes;
    final long throttledNanos;

    /** Invariant: set only while both writes are throttled. */
    @Nullable Place<W> earlierOfConnection;

    @Nullable Place<W> laterOfConnection;
    @Nullable Place<W> olderInClass;
    @Nullable Place<W> newerInClass;

    Place(W write, WriteRequest request, WriteClass writeClass, long heapBytes, long nowNanos) {
      this.write = write;
      this.request = request;
      this.writeClass = writeClass;
      this.heapBytes = heapBytes;
      this.throttledNanos = nowNanos;
    }

    public W write() {
      return write;
    }
  }

  private final LeaderLimits limits;
  private final RequestBudget budget;
  private final Backlog backlog;
  private final ThrottledWrites<W> throttled = new ThrottledWrites<>();
  private final Shedding shedding;

  /** What smaller quorums get of the bytes that leave the queue. */
  private final PaceShare logShare = new PaceShare(/* allowanceBytes= */ 0);

  /** Null unless this node leads. */
  private @Nullable BackPressure pressure;

  public FlowControl(LeaderLimits limits, RequestBudget budget, Backlog backlog) {
    this.limits = limits;
    this.budget = budget;
    this.backlog = backlog;
    this.shedding = new Shedding(limits.linkTimeoutNanos());
  }

  /**
   * Whether a request joins the throttled writes. It passes none of its own connection, and none of
   * its own class, or small writes could starve a large one.
   *
   * @param urgent whether the request frees a lock, whatever it looks like
   */
  public boolean mustWait(WriteRequest request, boolean urgent, long nowNanos) {
    WriteClass writeClass = classOf(request, urgent);
    if (awaitsOwnQuorum(request, writeClass, nowNanos)) {
      return true;
    }
    if (throttled.isEmpty()) {
      return isHeldBack(request, writeClass, /* hasTurn= */ true, nowNanos);
    }
    if (throttled.includesConnection(request.waiter().connection())) {
      return true;
    }
    if (!writeClass.isForLocks() && throttled.includesClass(writeClass)) {
      return !pressure().isRetry(request);
    }
    return isHeldBack(request, writeClass, !isTurnTaken(nowNanos), nowNanos);
  }

  /** Whether the request has a smaller quorum than the default, and would have to wait. */
  public boolean holdsSmallerQuorum(WriteRequest request, long nowNanos) {
    WriteClass writeClass = pressure().classOf(request);
    return writeClass.hasSmallerQuorum()
        && isHeldBack(request, writeClass, !isTurnTaken(nowNanos), nowNanos);
  }

  /**
   * Whether a write that waits for its conditions, and whose turn at its keys has come, has to wait
   * for the links of the default quorum. Small ones, such as the acquisition of a lock, never do.
   */
  public boolean holdsInLine(WriteRequest request, long nowNanos) {
    if (request.sizeBytes() <= WriteRequest.SMALL_BYTES) {
      return false;
    }
    WriteClass writeClass = pressure().classOf(request);
    return writeClass.takesTurns()
        && isHeldBack(request, writeClass, /* hasTurn= */ true, nowNanos);
  }

  /** Whether a class waits for the links' spare capacity, and not only for further followers. */
  private boolean isTurnTaken(long nowNanos) {
    for (int turn = 0; ; turn++) {
      Place<W> first = throttled.first(turn);
      if (first == null) {
        return false;
      }
      if (first.writeClass.takesTurns()
          && (!awaitsOwnQuorum(first.request, currentClass(first), nowNanos)
              || isHeldBack(first.request, currentClass(first), /* hasTurn= */ true, nowNanos))) {
        return true;
      }
    }
  }

  private WriteClass classOf(WriteRequest request, boolean urgent) {
    return urgent ? WriteClass.LOCKS : pressure().classOf(request);
  }

  /**
   * The class that a throttled write will be charged to. The default quorum may have changed while
   * the write waited, and the allowance of its old class would then never run out.
   */
  private WriteClass currentClass(Place<W> write) {
    return classOf(write.request, write.writeClass.isForLocks());
  }

  private boolean awaitsOwnQuorum(WriteRequest request, WriteClass writeClass, long nowNanos) {
    return pressure().holdsForOwnQuorum(request, writeClass, nowNanos)
        && !pressure().isRetry(request);
  }

  private boolean isHeldBack(
      WriteRequest request, WriteClass writeClass, boolean hasTurn, long nowNanos) {
    return pressure().holds(request, writeClass, hasTurn, nowNanos) && !pressure().isRetry(request);
  }

  /**
   * Why a request may not join the throttled writes; null if it may. Other quorums than the default
   * get only a part of the queue, or they could keep out default writes.
   */
  public @Nullable Refusal refusal(WriteRequest request, boolean urgent) {
    boolean full =
        2L * throttled.otherQuorums() >= limits.waitingWrites()
            || throttled.otherQuorumBytes() >= budget.limitBytes() / 4 * 3;
    return full && classOf(request, urgent).hasOtherQuorum()
        ? new Refusal(
            Refusal.Kind.TOO_MANY_WAITING,
            throttled.otherQuorums()
                + " writes wait for followers that are behind, and fill the queue")
        : null;
  }

  /**
   * The write to refuse with {@link #EVICTED}, so that this request finds space in a full queue;
   * null if there is none. Otherwise writes that wait for a slow follower would keep out those that
   * do not need it.
   */
  public @Nullable W victimFor(WriteRequest request, boolean urgent) {
    Place<W> victim = throttled.victimFor(classOf(request, urgent), request.sizeBytes());
    return victim == null ? null : victim.write;
  }

  /** Makes a write wait in its class. */
  public Place<W> add(
      W write, WriteRequest request, boolean urgent, long heapBytes, long nowNanos) {
    var place = new Place<>(write, request, classOf(request, urgent), heapBytes, nowNanos);
    throttled.add(place);
    return place;
  }

  public void remove(Place<W> place) {
    throttled.remove(place);
  }

  /**
   * The throttled write that need not wait any longer; null if there is none. The links' capacity
   * is kept for the class whose turn it is, or smaller writes would take it as soon as it is free.
   *
   * @param awaitsLeader whether a request waits for a leader, and so is skipped
   * @param accepting whether this node accepts writes. If not, no write waits for its links
   */
  public @Nullable Place<W> next(
      Predicate<WriteRequest> awaitsLeader, boolean accepting, long nowNanos) {
    Place<W> owed = accepting ? smallerQuorumWithShare(awaitsLeader, nowNanos) : null;
    if (owed != null) {
      return owed;
    }
    boolean hasTurn = true;
    for (int turn = 0; ; turn++) {
      Place<W> first = throttled.first(turn);
      if (first == null) {
        return null;
      }
      if (awaitsLeader.test(first.request)) {
        continue;
      }
      if (!accepting) {
        return first;
      }
      // A class that waits only for further followers keeps no turn, or it would hold up the
      // others.
      if (isHeldBack(first.request, currentClass(first), hasTurn, nowNanos)) {
        hasTurn = false;
      } else if (!awaitsOwnQuorum(first.request, currentClass(first), nowNanos)) {
        return first;
      }
    }
  }

  /**
   * The write with a smaller quorum that goes ahead of its turn; null if there is none. While the
   * log takes less than the links, the classes before it would otherwise never leave it anything.
   */
  private @Nullable Place<W> smallerQuorumWithShare(
      Predicate<WriteRequest> awaitsLeader, long nowNanos) {
    for (int turn = 0; logShare.isLeft(); turn++) {
      Place<W> first = throttled.first(turn);
      if (first == null || first.writeClass.isForLocks()) {
        return null;
      }
      if (first.writeClass.hasSmallerQuorum()
          && !awaitsLeader.test(first.request)
          && !isHeldBack(first.request, currentClass(first), /* hasTurn= */ false, nowNanos)
          && !awaitsOwnQuorum(first.request, currentClass(first), nowNanos)) {
        return first;
      }
    }
    return null;
  }

  /** Whether to refuse the {@link #next} write with {@link #STILL_BEHIND}; see {@link Shedding}. */
  public boolean sheds(Place<W> write, long nowNanos) {
    return shedding.sheds(write, throttled.newestDeadlineNanos(write), pressure(), nowNanos);
  }

  /** The {@link #next} write has gone on with this much heap, which uses up its class's turn. */
  public void onServed(Place<W> write, long heapBytes) {
    throttled.onServed(write.writeClass, heapBytes);
    if (write.writeClass.hasSmallerQuorum()) {
      logShare.charge(heapBytes);
    } else {
      logShare.onDelivered(heapBytes);
    }
  }

  /** The leader has appended the request as all the versions after this one. */
  public void onAppended(WriteRequest request, long afterVersion, long nowNanos) {
    long last = backlog.last();
    pressure().onAppended(request, last, backlog.bytesBetween(afterVersion, last), nowNanos);
  }

  /** Whether no write is throttled. */
  public boolean isEmpty() {
    return throttled.isEmpty();
  }

  /** Whether a write with the default quorum has waited for over half a link timeout. */
  public boolean isCongested(long nowNanos) {
    for (int turn = 0; ; turn++) {
      Place<W> first = throttled.first(turn);
      if (first == null) {
        return false;
      }
      if (first.writeClass.hasDefaultQuorum()
          && nowNanos - first.throttledNanos > limits.linkTimeoutNanos() / 2) {
        return true;
      }
    }
  }

  /** Sets the longest injected delay of a leader's link. A write in that delay is in no queue. */
  @Override
  public void setInjectedDelay(int follower, long nanos) {
    if (pressure != null) {
      pressure.pace().setInjectedDelay(follower, nanos);
    }
  }

  @Override
  public void onBegun(Leader leader) {
    pressure = new BackPressure(leader, backlog);
  }

  @Override
  public void beforeTick(long nowNanos) {
    pressure().pace().tick(nowNanos);
  }

  @Override
  public void afterTick(long nowNanos) {
    pressure().measureLatency(nowNanos);
  }

  @Override
  public void onRoundTrip(FollowerProgress follower, long roundTripNanos) {
    if (pressure != null) {
      pressure.pace().onHeartbeatReply(follower, roundTripNanos);
    }
  }

  @Override
  public void onStopped() {
    pressure = null;
  }

  private BackPressure pressure() {
    return Objects.requireNonNull(pressure, "this node leads");
  }
}
