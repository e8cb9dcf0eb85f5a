package io.quorate.core.write;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Key;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Plural;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.ReceiptReserve;
import io.quorate.core.store.Receipts;
import io.quorate.core.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a serving leader accepts a write. */
final class Admission {

  private static final long LARGEST_DELETE_BYTES = Key.MAX_BYTES + MutationCodec.MAX_OVERHEAD_BYTES;

  private final Disk disk;
  private final LeaderLimits limits;
  private final MinimumQuorum minimum;
  private final DefaultQuorum defaultQuorum;
  private final Store store;
  private final Confirmer confirmer;
  private final PendingResponses responses;
  private final Followers followers;
  private final StoreSpace space;

  Admission(Confirmer confirmer, DefaultQuorum defaultQuorum, LeaderContext context) {
    this.defaultQuorum = defaultQuorum;
    this.disk = context.state().disk();
    this.limits = context.limits();
    this.minimum = context.minimum();
    this.store = context.state().store();
    this.confirmer = confirmer;
    this.responses = context.responses();
    this.followers = context.followers();
    this.space = new StoreSpace(store, followers, limits);
  }

  /** Why the write is refused, or {@link Refusal#LOG_BUSY}; null if it is admitted. */
  @Nullable Refusal refusal(WriteRequest request, long nowNanos) {
    Refusal refusal = checkQuorumAndLoad(request, request.writeQuorum(), nowNanos);
    if (refusal == null && request.zones() > 1) {
      refusal = checkZones(request, nowNanos);
    }
    if (refusal == null) {
      refusal = checkCapacity(request);
    }
    return refusal == null ? checkReceiptLimit(request) : refusal;
  }

  /** Why the delete of this many expired values is refused; null if it is admitted. */
  @Nullable Refusal refusal(int keys, int required, long nowNanos) {
    Refusal refusal = checkQuorumAndLoad(null, required, nowNanos);
    return refusal == null && disk.freeBytes() <= keys * LARGEST_DELETE_BYTES
        ? lacksSpace()
        : refusal;
  }

  /**
   * @param request null for the delete of expired values
   */
  private @Nullable Refusal checkQuorumAndLoad(
      @Nullable WriteRequest request, int required, long nowNanos) {
    Refusal refusal = checkQuorum(request, required, nowNanos);
    return refusal == null
        ? checkPendingLimits(request, minimum.followersNeededFor(required))
        : refusal;
  }

  private @Nullable Refusal checkQuorum(
      @Nullable WriteRequest request, int required, long nowNanos) {
    if (required < 0 || required > followers.size()) {
      return new Refusal(
          Refusal.Kind.IMPOSSIBLE_QUORUM,
          "w="
              + required
              + " was requested, but there "
              + (followers.size() == 1 ? "is only " : "are only ")
              + Plural.of(followers.size(), "follower"));
    }
    if (required > 0 && required < minimum.fixed()) {
      return new Refusal(
          Refusal.Kind.IMPOSSIBLE_QUORUM,
          "w=" + required + " was requested, but the minimum write quorum is " + minimum.fixed());
    }

    int usable = Long.bitCount(worthWaitingFor(request, nowNanos));
    int needed = minimum.followersNeededFor(required);
    if (usable >= needed) {
      return null;
    }
    int connected = followers.connected(nowNanos);
    if (connected >= needed && mayWaitForLag(request)) {
      return null;
    }
    int behind = connected - usable;
    return new Refusal(
        Refusal.Kind.TOO_FEW_CONNECTED,
        "w="
            + required
            + " was requested, but "
            + (usable < required ? "" : "the minimum write quorum is " + needed + ", and ")
            + "only "
            + Plural.of(usable, "follower is", "followers are")
            + " connected"
            + (behind == 0 ? "" : ", besides " + Plural.of(behind, "that lags", "that lag")));
  }

  private long worthWaitingFor(@Nullable WriteRequest request, long nowNanos) {
    long timeoutNanos = request == null ? Followers.NO_TIMEOUT : request.deadlineNanos() - nowNanos;
    return followers.worthWaitingForMask(timeoutNanos, nowNanos);
  }

  /**
   * Whether the write may wait for any follower that is still connected. A renewal keeps its lock
   * even if it is confirmed late, so a lag that other clients have caused must not keep it out.
   */
  private boolean mayWaitForLag(@Nullable WriteRequest request) {
    return request == null
        || (request.isRenewalOrDelete()
            && !defaultQuorum.isLessThan(request.writeQuorum(), request.zones()));
  }

  private @Nullable Refusal checkZones(WriteRequest request, long nowNanos) {
    int required = request.zones();
    int usable = followers.zones().spannedBy(worthWaitingFor(request, nowNanos));
    int connected = followers.zones().spannedBy(followers.connectedMask(nowNanos));
    if (usable >= required || (connected >= required && mayWaitForLag(request))) {
      return required > followers.zones().spannedBy(followers.streamingMask())
          ? checkOverdue()
          : null;
    }
    int possible = followers.zones().possible();
    String needs = "the write needs " + required + " zones, but ";
    String nodes = usable == connected ? "the connected nodes" : "the nodes that keep up";
    return possible < required
        ? new Refusal(
            Refusal.Kind.IMPOSSIBLE_QUORUM,
            needs
                + "the nodes are in only "
                + possible
                + "; set ZONE on them, or lower write_zones")
        : new Refusal(Refusal.Kind.TOO_FEW_CONNECTED, needs + nodes + " are in only " + usable);
  }

  /** Why the write does not fit on the disk or in the store; null if it does. */
  @Nullable Refusal checkCapacity(WriteRequest request) {
    long overheadBytes = (long) MutationCodec.MAX_OVERHEAD_BYTES * request.changes().size();
    if (disk.freeBytes() <= request.sizeBytes() + overheadBytes + request.receiptItemBytes()) {
      return lacksSpace();
    }

    long maxGrowthBytes = Store.maxGrowthBytes(request.changes().size(), request.sizeBytes());
    if (store.sizeBytes() + maxGrowthBytes <= limits.storeBytes()) {
      return null; // which saves looking up each key
    }
    long growthBytes = 0;
    for (Change change : request.writes()) {
      byte[] value = change.value();
      growthBytes +=
          value == null
              ? Math.max(0, store.growthBytes(change.key(), 0, false))
              : store.growthBytes(change.key(), value.length, change.ttlMillis() != 0)
                  + Store.leaseBytes(change.lease())
                  + Store.graceBytes(change.graceMillis());
    }
    if (space.fits(growthBytes)) {
      return null;
    }
    space.onRefused(growthBytes);
    return new Refusal(Refusal.Kind.STORE_FULL, fullStore());
  }

  StoreSpace space() {
    return space;
  }

  private String fullStore() {
    String full = "the store takes " + store.sizeBytes() + " bytes of " + limits.storeBytes();
    return store.tombstones() == 0
        ? full
        : full
            + ", also for "
            + Plural.of(store.tombstones(), "delete")
            + " that not all followers have: that space is freed once the missing"
            + " followers return or are removed";
  }

  private Refusal lacksSpace() {
    return disk.isFull()
        ? new Refusal(Refusal.Kind.DISK_FULL, "this node's disk " + Disk.problem(disk))
        : Refusal.LOG_BUSY;
  }

  /** Sequenced writes need no check, because {@link ClientSlots} drops the oldest receipts. */
  private @Nullable Refusal checkReceiptLimit(WriteRequest request) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    if (idempotency == null || idempotency.id() instanceof Sequence) {
      return null;
    }
    int kept = store.receipts().size();
    if (kept >= limits.receipts()) {
      return new Refusal(
          Refusal.Kind.TOO_MANY_RECEIPTS, kept + " idempotency keys are kept, which is the limit");
    }
    List<Change> writes = request.writes();
    Key lastKey = writes.get(writes.size() - 1).key();
    long bytes = Receipts.sizeBytes(idempotency.id(), lastKey, request.receiptItemBytes());
    if (ReceiptReserve.fits(bytes, store, limits.storeBytes(), limits.receiptReserveBytes())) {
      return null;
    }
    space.onRefused(bytes);
    return new Refusal(
        Refusal.Kind.TOO_MANY_RECEIPTS,
        "the store is full, and has no space for another idempotency key; delete keys without"
            + " one, or use sequenced writes");
  }

  private @Nullable Refusal checkPendingLimits(@Nullable WriteRequest request, int required) {
    if (responses.isFull()
        && (required > followers.streaming() || !responses.evictStuckFor(Account.RESPONSES))
        && !fitsIntoReserve(request, required)) {
      return responses.fullRefusal();
    }
    Refusal overdue = checkOverdue();
    return overdue != null && required > followers.streaming() ? overdue : null;
  }

  /** A larger quorum than the default gets no reserve while its followers are behind. */
  private boolean fitsIntoReserve(@Nullable WriteRequest request, int required) {
    int defaultRequired = minimum.followersNeededFor(minimum.defaultQuorum());
    return (request == null || request.isRenewalOrDelete())
        && required <= Math.max(followers.streaming(), defaultRequired)
        && responses.hasReserve();
  }

  /** The limit for writes that the streaming followers cannot confirm. */
  private @Nullable Refusal checkOverdue() {
    int overdue = confirmer.overdue();
    if (overdue >= limits.overdueWrites()) {
      return new Refusal(
          Refusal.Kind.TOO_MANY_WAITING,
          overdue + " writes are stuck or past their deadline, which is the limit");
    }
    return null;
  }
}
