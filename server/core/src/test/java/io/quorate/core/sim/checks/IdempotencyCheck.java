package io.quorate.core.sim.checks;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a write with an idempotency key is applied once in each leadership that holds it,
 * however often it is retried before its receipt expires. A retry gets the original result, and
 * counts no copy that never existed.
 */
public final class IdempotencyCheck {

  /**
   * @param inheritedBy the leaderships that began with the write's receipt
   * @param confirmedBy the leaderships that have reported the write as confirmed
   */
  private record Appended(
      ClientWrite last,
      Receipt receipt,
      long atNanos,
      Set<Ledger> inheritedBy,
      Set<Ledger> confirmedBy) {}

  private final SimWorld world;
  private final Oracle oracle;

  /** Writes by idempotency key, newest first. Without disks, two of them may share a revision. */
  private final Map<RequestId, List<Appended>> byId = new HashMap<>();

  /** Includes all writes that are {@linkplain #isUnexpired unexpired}, and few others. */
  private final List<Appended> recent = new ArrayList<>();

  IdempotencyCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
  }

  private List<Appended> of(RequestId id) {
    return byId.computeIfAbsent(id, first -> new ArrayList<>());
  }

  /** Whether every node must still have the receipt, regardless of wall clocks and drift. */
  private boolean isUnexpired(Appended appended) {
    double fastNanos = (world.timeline.nowNanos() - appended.atNanos()) * (1 + Plan.MAX_DRIFT);
    return appended.receipt().id() instanceof RequestId.Text
        && fastNanos + Plan.MILLI < world.plan.limits().receiptMillis() * Plan.MILLI;
  }

  /** Checks and records an appended write that has an idempotency key. */
  void appended(Ledger ledger, ClientWrite last, Receipt receipt) {
    for (Appended earlier : of(receipt.id())) {
      if (isUnexpired(earlier) && ledger.holds(earlier.last())) {
        throw new InvariantViolation(
            Invariant.IDEMPOTENCY, last + " repeats " + earlier.last() + ", as " + receipt.id());
      }
    }
    if (!of(receipt.id()).isEmpty()) {
      world.events.record(SimEvent.RETRY_APPLIED_AGAIN);
    }
    boolean wrongTime =
        receipt.id() instanceof RequestId.Text && !ledger.isNow(receipt.appendedMillis());
    if (wrongTime || receipt.mutationCount() != last.batch.size()) {
      throw new InvariantViolation(
          Invariant.IDEMPOTENCY, last + " at " + ledger.millis() + ": " + receipt);
    }
    long kept = textReceipts(ledger.leader);
    // A leader may inherit more than the limit, and a sequenced write adds none.
    if (receipt.id() instanceof RequestId.Text && kept > world.plan.limits().receipts()) {
      throw new InvariantViolation(Invariant.LIMITS, kept + " receipts kept with that of " + last);
    }
    if (receipt.id() instanceof RequestId.Text) {
      LimitCheck.receiptKept(world, ledger.leader);
    }
    var appended =
        new Appended(last, receipt, world.timeline.nowNanos(), new HashSet<>(), new HashSet<>());
    of(receipt.id()).add(0, appended);
    recent.add(appended);
  }

  /**
   * Checks the response to a request with an idempotency key.
   *
   * @return the write whose revision is in the response
   */
  public ClientWrite completed(
      ClientRequest request, Revision revision, Waiter.Outcome outcome, int acks) {
    WriteRequest.Idempotency idempotency = request.idempotency;
    for (Appended appended : idempotency == null ? List.<Appended>of() : of(idempotency.id())) {
      if (appended.last().revision.equals(revision)) {
        if (!isRetry(request, appended)) {
          throw new InvariantViolation(
              Invariant.IDEMPOTENCY,
              request + " got the result of another payload: " + appended.last());
        }
        if (!hasSameFingerprint(request, appended)) {
          world.events.record(SimEvent.LIST_RETRY_WITHDREW);
        }
        Ledger ledger = oracle.ledgerOf(request.node);
        if (ledger != null && ledger != appended.last().ledger) {
          requireCopies(appended, acks);
        }
        if (outcome == Waiter.Outcome.CONFIRMED && ledger != null) {
          appended.confirmedBy().add(ledger);
          recordEvent(appended, request, ledger);
          requireHeld(appended.last(), ledger);
        } else if (ledger != null
            && ledger != appended.last().ledger
            && outcome == Waiter.Outcome.UNCONFIRMED) {
          world.events.record(SimEvent.RETRY_LACKED_QUORUM);
          boolean hasCopies =
              acks >= appended.last().required || appended.confirmedBy().contains(ledger);
          if (hasCopies
              && (request.zones == 1
                  || Copies.areAcknowledged(appended.last(), ledger, request.zones))) {
            throw new InvariantViolation(
                Invariant.IDEMPOTENCY, request + " did not get the result of " + appended.last());
          }
        }
        return appended.last();
      }
    }
    throw new InvariantViolation(
        Invariant.IDEMPOTENCY, request + " completed with the unknown revision " + revision);
  }

  private static boolean isRetry(ClientRequest request, Appended appended) {
    return hasSameFingerprint(request, appended)
        || ListCheck.withdrawsFrom(request, appended.last());
  }

  private static boolean hasSameFingerprint(ClientRequest request, Appended appended) {
    WriteRequest.Idempotency idempotency = request.idempotency;
    return idempotency != null
        && appended.receipt().fingerprint().equals(idempotency.fingerprint());
  }

  /** The newest write that this leadership appended with the request's key; null if none. */
  @Nullable ClientWrite original(ClientRequest request, Ledger ledger) {
    WriteRequest.Idempotency idempotency = request.idempotency;
    return idempotency == null
        ? null
        : of(idempotency.id()).stream()
            .map(Appended::last)
            .filter(last -> last.ledger == ledger)
            .findFirst()
            .orElse(null);
  }

  /** Checks that this many nodes, besides the leader that appended the write, have held it. */
  private static void requireCopies(Appended appended, int acks) {
    ClientWrite write = appended.last();
    Set<Integer> holders = new HashSet<>();
    for (int node : write.ledger.entered) {
      if (write.ledger.persistedThrough[node] >= write.revision.version()) {
        holders.add(node);
      }
    }
    for (Ledger later : appended.inheritedBy()) {
      holders.add(later.leader.index);
      holders.addAll(later.entered);
    }
    holders.remove(write.ledger.leader.index);
    if (acks > Math.max(holders.size(), write.maxHolders)) {
      throw new InvariantViolation(
          Invariant.IDEMPOTENCY,
          "a retry of " + write + " has " + acks + " acks, but copies only on " + holders);
    }
  }

  private void recordEvent(Appended appended, ClientRequest request, Ledger ledger) {
    if (appended.last().ledger != ledger) {
      world.events.record(SimEvent.RETRY_OF_INHERITED);
    } else if (appended.atNanos() < request.sentNanos) {
      boolean atOnce = world.timeline.nowNanos() == request.sentNanos;
      world.events.record(atOnce ? SimEvent.RETRY_COMPLETED_AT_ONCE : SimEvent.RETRY_WAITED);
    }
  }

  /** Checks that a leadership that confirms a write of an earlier epoch has inherited it. */
  private void requireHeld(ClientWrite last, Ledger ledger) {
    for (ClientWrite write : last.ledger == ledger ? List.<ClientWrite>of() : last.batch) {
      Entry inherited = ledger.inherited(write.key);
      if (write.ledger.leadership.epoch() >= ledger.leadership.epoch()
          || (inherited == null ? !oracle.mayBeAbsent(write) : !write.isCoveredBy(inherited))) {
        throw new InvariantViolation(
            Invariant.IDEMPOTENCY,
            ledger.leadership + " confirms " + write + " but inherited " + inherited);
      }
    }
  }

  /** Checks the refusal of a request with an idempotency key. */
  void refused(ClientRequest request, Refusal refusal) {
    WriteRequest.Idempotency idempotency = request.idempotency;
    if (idempotency == null) {
      throw new InvariantViolation(
          Invariant.IDEMPOTENCY, request + " has no idempotency key: " + refusal);
    }
    Ledger ledger = oracle.ledgerOf(request.node);
    boolean others = false;
    for (Appended appended : of(idempotency.id())) {
      boolean same = isRetry(request, appended);
      others |= !same;
      if (same
          && appended.last().ledger == ledger
          && appended.atNanos() < request.sentNanos
          && isUnexpired(appended)
          && !appliesToAllWrites(refusal.kind())) {
        throw new InvariantViolation(
            Invariant.IDEMPOTENCY,
            request + " repeats " + appended.last() + ", refused: " + refusal);
      }
    }
    if (refusal.kind() == Refusal.Kind.OTHER_PAYLOAD && !others) {
      throw new InvariantViolation(
          Invariant.IDEMPOTENCY, request + " has the original payload: " + refusal);
    }
    if (refusal.kind() == Refusal.Kind.TOO_MANY_RECEIPTS
        && !LimitCheck.lacksSpaceForReceipt(world, request.node)
        && textReceipts(request.node) < world.plan.limits().receipts()) {
      throw new InvariantViolation(Invariant.IDEMPOTENCY, request + ": " + refusal);
    }
  }

  /** Counts the receipts of idempotency keys that the node holds. */
  private static long textReceipts(SimNode node) {
    return receipts(node.node().state()).keySet().stream()
        .filter(RequestId.Text.class::isInstance)
        .count();
  }

  /**
   * Whether this refusal comes before the node looks at the request. Such a retry learns nothing,
   * and writes nothing.
   */
  private static boolean appliesToAllWrites(Refusal.Kind kind) {
    return switch (kind) {
      case NOT_LEADING, QUEUE_TIMEOUT, MOVED, TOO_MANY_WAITING -> true;
      case IMPOSSIBLE_QUORUM,
          TOO_FEW_CONNECTED,
          STORE_FULL,
          DISK_FULL,
          CONDITION_UNMET,
          CONDITION_UNCERTAIN,
          NOT_A_NUMBER,
          OVERFLOW,
          RESULTS_TOO_LARGE,
          NO_SUCH_LEASE,
          LEASE_CONFLICT,
          TOO_MANY_LEASED_KEYS,
          OTHER_PAYLOAD,
          SEQUENCE_SUPERSEDED,
          SEQUENCE_EXPIRED,
          SEQUENCE_AHEAD,
          SEQUENCE_UNSUPPORTED,
          TOO_MANY_RECEIPTS ->
          false;
    };
  }

  /** Checks that a node has all unexpired receipts of the leadership that it has entered. */
  public void checkReceipts(NodeState state, Ledger entered, String where) {
    recent.removeIf(appended -> !isUnexpired(appended));
    for (Appended appended : recent) {
      ClientWrite last = appended.last();
      boolean due =
          last.ledger == entered
              ? last.revision.version() <= state.appliedVersion()
              : entered.holds(last);
      Mutation kept = due ? state.store().receipts().find(appended.receipt().id()) : null;
      if (due && (kept == null || kept.revision().compareTo(last.revision) < 0)) {
        throw new InvariantViolation(
            Invariant.IDEMPOTENCY,
            where + " has forgotten " + appended.receipt().id() + " of " + last);
      }
    }
  }

  /** Checks that a new leadership has the receipt of each write that it inherited. */
  void inherited(Ledger begun) {
    Map<RequestId, Revision> found = receipts(begun.leader.node().state());
    found.forEach(
        (id, revision) ->
            of(id).stream()
                .filter(appended -> appended.last().revision.equals(revision))
                .forEach(appended -> appended.inheritedBy().add(begun)));
    if (oracle.hasDuplicateEpochs()) {
      return; // not promised: "In memory, revisions can repeat"
    }
    // A receipt is a part of its write, so the exception in the promise of batches applies.
    long sinceEpoch = begun.partialBatchesBelowEpoch();
    for (List<Appended> all : byId.values()) {
      for (Appended appended : all) {
        ClientWrite last = appended.last();
        Revision revision = found.get(appended.receipt().id());
        if (isUnexpired(appended)
            && last.revision.epoch() >= sinceEpoch
            && last.batch.stream().anyMatch(write -> isInherited(write, begun))
            && (revision == null || revision.compareTo(last.revision) < 0)) {
          throw new InvariantViolation(
              Invariant.IDEMPOTENCY,
              begun.leadership + " inherited " + last + " without its receipt");
        }
      }
    }
  }

  private static boolean isInherited(ClientWrite write, Ledger begun) {
    Entry inherited = begun.inherited(write.key);
    return inherited != null && inherited.revision().equals(write.revision);
  }

  private static Map<RequestId, Revision> receipts(NodeState state) {
    Map<RequestId, Revision> found = new HashMap<>();
    for (Mutation kept : state.store().copyOfReceipts()) {
      Receipt receipt = kept.attributes().receipt();
      if (receipt != null) {
        found.put(receipt.id(), kept.revision());
      }
    }
    return found;
  }

  /**
   * Describes a receipt that a caught-up node should have dropped long ago; null if there is none.
   * Inherited receipts date from the start of the leadership at the latest.
   */
  public @Nullable String overdue(SimNode node, Ledger ledger) {
    long earliestMillis =
        ledger.millis() - Plan.CLEANUP_SLACK_MILLIS - world.plan.limits().receiptMillis();
    for (Mutation kept : node.node().store().receipts().all()) {
      Receipt receipt = kept.attributes().receipt();
      boolean own = kept.epoch() == ledger.leadership.epoch();
      if (receipt != null
          && (own ? receipt.appendedMillis() : ledger.beganMillis()) < earliestMillis) {
        return node + " keeps at " + ledger.millis() + " " + receipt;
      }
    }
    return null;
  }
}
