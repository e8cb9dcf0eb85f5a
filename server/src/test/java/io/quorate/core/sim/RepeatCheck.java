package io.quorate.core.sim;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write with an idempotency key is carried out once in each leadership that holds it, however
 * often it is requested while its receipt must be kept. A repeat is answered with the first write.
 */
final class RepeatCheck {

  private record Appended(ClientWrite last, Receipt receipt, long atNanos) {}

  private final SimWorld world;
  private final Oracle oracle;

  /** Newest first. Without disks, two leaderships may use the same token. */
  private final Map<String, List<Appended>> byId = new HashMap<>();

  RepeatCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
  }

  private List<Appended> of(String id) {
    return byId.computeIfAbsent(id, first -> new ArrayList<>());
  }

  /**
   * Whether every node must still remember it, whatever its wall clock shows and however fast its
   * clock is.
   */
  private boolean isKept(Appended appended) {
    double fastNanos = (world.timeline.nowNanos() - appended.atNanos()) * (1 + Plan.MOST_RATE);
    return fastNanos + Plan.MILLI < world.plan.limits().receiptMillis() * Plan.MILLI;
  }

  /** A write with an idempotency key was appended. */
  void appended(Ledger ledger, ClientWrite last, Receipt receipt) {
    for (Appended earlier : of(receipt.id())) {
      if (isKept(earlier) && ledger.holds(earlier.last())) {
        throw new PromiseBroken(
            Promise.ONCE, last + " repeats " + earlier.last() + ", as " + receipt.id());
      }
    }
    if (!of(receipt.id()).isEmpty()) {
      world.tally.note(Happening.REPEATED_ANEW);
    }
    if (!ledger.isNow(receipt.appendedMillis()) || receipt.writes() != last.together.size()) {
      throw new PromiseBroken(Promise.ONCE, last + " at " + ledger.millis() + ": " + receipt);
    }
    int kept = receipts(ledger.leader.node().state()).size();
    if (kept > world.plan.limits().receipts()) {
      throw new PromiseBroken(Promise.LIMITS, kept + " receipts kept with that of " + last);
    }
    of(receipt.id()).add(0, new Appended(last, receipt, world.timeline.nowNanos()));
  }

  /**
   * A request with an idempotency key was answered.
   *
   * @return the write whose version the answer had
   */
  ClientWrite answered(ClientRequest request, Revision token, Waiter.Outcome answer) {
    WriteRequest.Once once = request.once;
    for (Appended appended : once == null ? List.<Appended>of() : of(once.id())) {
      if (appended.last().token.equals(token)) {
        if (once == null || !appended.receipt().payload().equals(once.payload())) {
          throw new PromiseBroken(
              Promise.ONCE, request + " answered with another's: " + appended.last());
        }
        Ledger ledger = oracle.ledgerOf(request.node);
        if (answer == Waiter.Outcome.CONFIRMED && ledger != null) {
          note(appended, request, ledger);
          requireHeld(appended.last(), ledger);
        } else if (ledger != null
            && ledger != appended.last().ledger
            && answer == Waiter.Outcome.UNCONFIRMED) {
          world.tally.note(Happening.REPEAT_LACKED_HOLDERS);
          if (appended.last().toldConfirmed && ledger.holds(appended.last())) {
            throw new PromiseBroken(
                Promise.ONCE, request + " did not get the result of " + appended.last());
          }
        }
        return appended.last();
      }
    }
    throw new PromiseBroken(Promise.ONCE, request + " answered with " + token);
  }

  private void note(Appended appended, ClientRequest request, Ledger ledger) {
    if (appended.last().ledger != ledger) {
      world.tally.note(Happening.REPEAT_OF_INHERITED);
    } else if (appended.atNanos() < request.askedNanos) {
      boolean atOnce = world.timeline.nowNanos() == request.askedNanos;
      world.tally.note(atOnce ? Happening.REPEAT_ANSWERED : Happening.REPEAT_WAITED);
    }
  }

  /** A write that was taken over counts as confirmed. Then the leadership must hold it. */
  private void requireHeld(ClientWrite last, Ledger ledger) {
    for (ClientWrite write : last.ledger == ledger ? List.<ClientWrite>of() : last.together) {
      Entry inherited = ledger.inherited(write.key);
      if (write.ledger.leadership.epoch() >= ledger.leadership.epoch()
          || (inherited == null ? !oracle.mayBeAbsent(write) : !write.isIn(inherited))) {
        throw new PromiseBroken(
            Promise.ONCE, ledger.leadership + " confirms " + write + " and took over " + inherited);
      }
    }
  }

  /** A request with an idempotency key was refused. */
  void refused(ClientRequest request, Refusal refusal) {
    WriteRequest.Once once = request.once;
    if (once == null) {
      throw new PromiseBroken(Promise.ONCE, request + " is not marked: " + refusal);
    }
    Ledger ledger = oracle.ledgerOf(request.node);
    boolean others = false;
    for (Appended appended : of(once.id())) {
      boolean same = appended.receipt().payload().equals(once.payload());
      others |= !same;
      if (same
          && appended.last().ledger == ledger
          && appended.atNanos() < request.askedNanos
          && isKept(appended)
          && !isOfItsNode(refusal.kind())) {
        throw new PromiseBroken(
            Promise.ONCE, request + " repeats " + appended.last() + ", refused: " + refusal);
      }
    }
    if (refusal.kind() == Refusal.Kind.OTHER_PAYLOAD && !others) {
      throw new PromiseBroken(Promise.ONCE, request + " asks for no other: " + refusal);
    }
    if (refusal.kind() == Refusal.Kind.TOO_MANY_RECEIPTS
        && receipts(request.node.node().state()).size() < world.plan.limits().receipts()) {
      throw new PromiseBroken(Promise.ONCE, request + ": " + refusal);
    }
  }

  /** Whether this refusal means that the node cannot take any writes now. */
  private static boolean isOfItsNode(Refusal.Kind kind) {
    return switch (kind) {
      case NOT_LEADING, MOVED, TOO_MANY_WAITING -> true;
      case IMPOSSIBLE_QUORUM,
          TOO_FEW_CONNECTED,
          STORE_FULL,
          DISK_FULL,
          CONDITION_UNMET,
          CONDITION_UNCERTAIN,
          OTHER_PAYLOAD,
          TOO_MANY_RECEIPTS ->
          false;
    };
  }

  /** A node must have all receipts that the leadership it has entered must keep. */
  void kept(NodeState state, Ledger entered, String where) {
    Map<String, Revision> found = receipts(state);
    for (List<Appended> all : byId.values()) {
      for (Appended appended : all) {
        ClientWrite last = appended.last();
        Revision token = found.get(appended.receipt().id());
        boolean due =
            isKept(appended)
                && (last.ledger == entered
                    ? last.token.version() <= state.appliedVersion()
                    : entered.holds(last));
        if (due && (token == null || token.compareTo(last.token) < 0)) {
          throw new PromiseBroken(
              Promise.ONCE, where + " has forgotten " + appended.receipt().id() + " of " + last);
        }
      }
    }
  }

  /** A leadership begins: it must have the receipt of each write that it has taken over. */
  void inherited(Ledger begun) {
    if (oracle.hasTwins()) {
      return;
    }
    long sinceEpoch = begun.losesPartsBelow();
    Map<String, Revision> found = receipts(begun.leader.node().state());
    for (List<Appended> all : byId.values()) {
      for (Appended appended : all) {
        ClientWrite last = appended.last();
        Revision token = found.get(appended.receipt().id());
        if (isKept(appended)
            && last.token.epoch() >= sinceEpoch
            && last.together.stream().anyMatch(write -> isTakenOver(write, begun))
            && (token == null || token.compareTo(last.token) < 0)) {
          throw new PromiseBroken(
              Promise.ONCE, begun.leadership + " has taken over " + last + " without its receipt");
        }
      }
    }
  }

  private static boolean isTakenOver(ClientWrite write, Ledger begun) {
    Entry inherited = begun.inherited(write.key);
    return inherited != null && inherited.revision().equals(write.token);
  }

  private static Map<String, Revision> receipts(NodeState state) {
    Map<String, Revision> found = new HashMap<>();
    for (Mutation kept : state.store().receiptsNow()) {
      Receipt receipt = kept.attributes().receipt();
      if (receipt != null) {
        found.put(receipt.id(), kept.revision());
      }
    }
    return found;
  }

  /**
   * A receipt that a caught-up node should have forgotten long ago; null if there is none. Receipts
   * that a leader took over count as appended when it began, or earlier.
   */
  @Nullable String overdue(SimNode node, Ledger ledger) {
    long earliestMillis = ledger.millis() - Plan.LATE_MILLIS - world.plan.limits().receiptMillis();
    for (Mutation kept : node.node().store().receiptsNow()) {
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
