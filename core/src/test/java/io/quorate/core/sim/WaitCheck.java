package io.quorate.core.sim;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Followers;
import io.quorate.core.sim.InvariantViolation.Invariant;
import io.quorate.core.state.ServingState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks waiting writes. One that could be applied is overtaken neither by a later one nor by a
 * write that does not wait, and is applied in the step that frees its keys. A client that
 * disconnects leaves no key behind, and no other client loses one.
 */
final class WaitCheck {

  private final SimWorld world;

  /** The requests that are queued, reserved or without an outcome. */
  private final Set<WaitingClient> clients = new LinkedHashSet<>();

  /** The keys of the ordinary writes in the current step. */
  private final List<Key> written = new ArrayList<>();

  final Set<ClientRequest> revocations = new LinkedHashSet<>();

  WaitCheck(SimWorld world) {
    this.world = world;
  }

  void add(WaitingClient client) {
    clients.add(client);
  }

  boolean anyQueued() {
    return clients.stream().anyMatch(client -> client.queued && client.isProcessAlive());
  }

  private List<WaitingClient> at(SimNode node) {
    return clients.stream()
        .filter(each -> each.request.node == node && each.isProcessAlive())
        .toList();
  }

  void proposed(WaitingClient client, long nowNanos) {
    SimNode node = client.request.node;
    world.oracle.observeAppended(node);
    if (client.abandoned) {
      throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " proposed after it left");
    }
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger == null || !node.isServing() || client.options.endNanos() <= nowNanos) {
      return;
    }
    world.events.record(SimEvent.WAITER_SERVED);
    for (WaitingClient other : at(node)) {
      boolean reserved = other.reservedBy == ledger && nowNanos < other.reservedUntilNanos;
      if ((other.queued || reserved)
          && other.arrival < client.arrival
          && couldTake(other, keys(client.request), ledger)) {
        throw new InvariantViolation(Invariant.WAIT_ORDER, client + " overtakes " + other);
      }
    }
  }

  /** Checks a write before it is added to the ledger. */
  void appended(Ledger ledger, ClientRequest request) {
    if (!clients.isEmpty() && clients.stream().noneMatch(client -> client.request == request)) {
      requireNoneReady(ledger, keys(request), " is overtaken by " + request);
      written.addAll(keys(request));
    }
  }

  /** Called after each step of a node. */
  void observe(SimNode node) {
    if (clients.isEmpty()) {
      return;
    }
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger != null && !written.isEmpty()) {
      requireNoneReady(ledger, written, " still waits for free keys");
    }
    written.clear();
    if (places(node) > world.plan.limits().queuedWrites()) {
      throw new InvariantViolation(Invariant.LIMITS, places(node) + " places in the queue");
    }
    for (WaitingClient client : at(node)) {
      boolean granted = client.reservedUntilNanos == 0 && client.request.outcome != null;
      // Like a crashed node, a stopped one cannot delete. The time to live ends such a lock.
      if (granted
          && mustRevoke(client)
          && !client.revoked
          && node.node().servingState() != ServingState.Basic.STOPPING) {
        throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " leaves its keys behind");
      }
    }
    clients.removeIf(WaitCheck::hasEnded);
  }

  private static boolean hasEnded(WaitingClient client) {
    return !client.isProcessAlive()
        || client.request.isDone()
        || (client.reservedUntilNanos != 0 && client.reservedBy == null);
  }

  private int places(SimNode node) {
    return at(node).stream()
        .filter(client -> client.queued)
        .mapToInt(client -> client.request.changes.size())
        .sum();
  }

  /** Does not apply while a reserved place or a missing quorum may hold up the queue. */
  private void requireNoneReady(Ledger ledger, List<Key> keys, String otherwise) {
    SimNode node = ledger.leader;
    Followers followers = node.leader().followers();
    if (node.node().queuedWrites() != places(node)
        || followers.connected(node.nowNanos()) < followers.size()
        || node.node().view().reconfiguring()) {
      return;
    }
    for (WaitingClient client : at(node)) {
      if (client.queued && couldTake(client, keys, ledger)) {
        throw new InvariantViolation(Invariant.WAIT_ORDER, client + otherwise);
      }
    }
  }

  /** Whether the client waits for one of these keys, and all of its own are absent. */
  private boolean couldTake(WaitingClient client, List<Key> keys, Ledger ledger) {
    List<Key> wanted = keys(client.request);
    return !Collections.disjoint(wanted, keys)
        && wanted.stream()
            .allMatch(key -> ConditionCheck.newest(ledger, world.oracle.keys.indexOf(key)) == null);
  }

  private static List<Key> keys(ClientRequest request) {
    return request.changes.stream().map(Change::key).toList();
  }

  private static boolean mustRevoke(WaitingClient client) {
    return client.abandoned && client.request.idempotency == null;
  }

  void revoking(WaitingClient client) {
    world.oracle.observeAppended(client.request.node);
    if (!mustRevoke(client) || client.revoked) {
      throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " is wrongly revoked");
    }
    world.events.record(SimEvent.GRANT_REVOKED);
  }

  /** Such a request looks like a client's delete while it awaits its refusal. */
  boolean isOutdatedRevocation(ClientRequest request) {
    Ledger ledger = world.oracle.ledgerOf(request.node);
    return ledger != null
        && revocations.contains(request)
        && request.changes.stream()
            .anyMatch(
                delete ->
                    !ConditionCheck.holds(
                        delete.condition(),
                        ConditionCheck.newest(ledger, world.oracle.keys.indexOf(delete.key()))));
  }

  void refused(WaitingClient client, Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.CONDITION_UNMET
        && client.request.node.nowNanos() < client.options.endNanos()) {
      throw new InvariantViolation(Invariant.RESPONSES, client + " refused before its wait ended");
    }
  }
}
