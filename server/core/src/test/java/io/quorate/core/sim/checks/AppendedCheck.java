package io.quorate.core.sim.checks;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Revision;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Change;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.view.WriteView;
import java.util.ArrayList;
import java.util.List;

/** Checks that every version a leader assigns belongs to a client's write or to an expiry. */
final class AppendedCheck {

  private final SimWorld world;
  private final Oracle oracle;
  private final ConditionCheck conditions;
  private final ExpiryCheck expiries;

  AppendedCheck(SimWorld world, Oracle oracle, ConditionCheck conditions, ExpiryCheck expiries) {
    this.world = world;
    this.oracle = oracle;
    this.conditions = conditions;
    this.expiries = expiries;
  }

  /** Records the versions that the leader has assigned since the last call. */
  void observe(SimNode node, Leader leader, Ledger ledger) {
    while (ledger.appended() < leader.lastVersion()) {
      WriteView first = view(leader, ledger, ledger.appended() + 1);
      List<Mutation> mutations = new ArrayList<>();
      mutations.add(first.mutation());
      while (mutations.size() <= first.mutation().attributes().mutationsAfter()) {
        Mutation next = view(leader, ledger, ledger.appended() + 1 + mutations.size()).mutation();
        if (next.attributes().mutationsAfter() + mutations.size()
            != first.mutation().attributes().mutationsAfter()) {
          throw new InvariantViolation(
              Invariant.BATCH_ATOMICITY, first.mutation() + ", and then " + next);
        }
        mutations.add(next);
      }
      appended(node, ledger, mutations, first.required());
    }
  }

  private static WriteView view(Leader leader, Ledger ledger, long version) {
    WriteView view = leader.findWrite(new Revision(ledger.leadership.epoch(), version));
    if (view == null) {
      throw new InvariantViolation(
          Invariant.LIMITS, "version " + version + " is neither pending nor in the backlog");
    }
    return view;
  }

  private void appended(SimNode node, Ledger ledger, List<Mutation> mutations, int required) {
    Mutation last = mutations.get(mutations.size() - 1);
    List<ClientWrite> writes = ClientWrite.of(oracle, ledger, mutations, required);

    int implied = writes.get(0).listed ? 0 : oracle.leases.impliedDeletes(ledger, writes);
    List<Mutation> own = mutations.subList(implied, mutations.size());
    if (last.attributes().expiry()) {
      requireListedOnlyIf(false, writes);
      own.forEach(delete -> expiries.appended(ledger, delete, required, implied > 0));
    } else {
      List<ClientRequest> attempts = matching(node, own, required);
      requireListedOnlyIf(oldest(attempts).isList, writes);
      writes.forEach(write -> write.attempts = attempts);
      appended(oldest(attempts), ledger, own, writes.subList(implied, writes.size()));
    }
    oracle.serial.appended(writes.get(writes.size() - 1));
    writes.forEach(ledger::add);
    world.trace(() -> node + ": appended " + writes);
    oracle.leases.appended(ledger, writes);
  }

  private void appended(
      ClientRequest request, Ledger ledger, List<Mutation> mutations, List<ClientWrite> writes) {
    ClientWrite last = writes.get(writes.size() - 1);
    Receipt receipt = mutations.get(mutations.size() - 1).attributes().receipt();
    request.changes.forEach(change -> conditions.appended(ledger, last, change));
    if (request.isList) {
      oracle.lists.appended(ledger, request.changes, last);
    } else {
      oracle.serial.requested(last, request.changes);
    }
    List<Change> changes =
        conditions.withTtlIfNew(ledger, request.writesOf(mutations.get(mutations.size() - 1)));
    oracle.waits.appended(ledger, request);
    last.batch.forEach(write -> write.skipsLog = request.skipsLog);
    expiries.appended(ledger, changes, writes);
    oracle.leases.requested(ledger, changes, writes);
    if (request.idempotency != null && request.idempotency.id() instanceof Sequence sequence) {
      oracle.sequences.appended(ledger, last, sequence, request.idempotency.timeMillis());
    }
    if (receipt != null) {
      oracle.idempotency.appended(ledger, last, receipt);
    } else {
      request.appended = last;
      request.node.pendingRequests.remove(request);
    }
    if (writes.size() > 1) {
      world.events.record(SimEvent.BATCH_APPENDED);
    }
  }

  /** The checks for a transaction do not apply to the items of a list. */
  private static void requireListedOnlyIf(boolean isList, List<ClientWrite> writes) {
    if (!isList && writes.stream().anyMatch(write -> write.listed)) {
      throw new InvariantViolation(Invariant.BATCH_ATOMICITY, writes + " is marked as a list");
    }
  }

  /** The requests that may have caused these mutations, oldest first; at least one. */
  private static List<ClientRequest> matching(
      SimNode node, List<Mutation> mutations, int required) {
    Receipt receipt = mutations.get(mutations.size() - 1).attributes().receipt();
    List<ClientRequest> matching =
        node.pendingRequests.stream()
            .filter(request -> request.matches(mutations, required, receipt))
            .toList();
    if (matching.isEmpty()) {
      throw new InvariantViolation(
          Invariant.ONLY_WHAT_WAS_WRITTEN, "no client requested " + mutations);
    }
    return matching;
  }

  /**
   * Of two equal requests, the older one counts as appended, unless its connection still holds it
   * up. A wrong choice shows in the revision of the response.
   */
  private ClientRequest oldest(List<ClientRequest> matching) {
    return matching.stream()
        .filter(request -> !oracle.waits.isOutdatedRevocation(request))
        .filter(request -> request.connection == 0 || request.proposed)
        .findFirst()
        .orElse(matching.get(0));
  }
}
