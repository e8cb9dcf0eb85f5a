package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.clients.WaitingClient;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks waiting writes. A waiter is ready while all its conditions hold. No later write overtakes
 * a ready waiter that is queued or has a reserved place, and a ready waiter stays queued only for
 * the reasons in {@link #requireServed}. A client that disconnects leaves no key behind, and no
 * other client loses one.
 */
public final class WaitCheck {

  private final SimWorld world;

  /** The requests that are queued, reserved or without an outcome. */
  private final Set<WaitingClient> clients = new LinkedHashSet<>();

  public final Set<ClientRequest> revocations = new LinkedHashSet<>();

  /** The nodes whose disk the simulator has ever filled. */
  private final Set<SimNode> filled = new HashSet<>();

  /** Whether the operator has ever begun a switchover or a membership change. */
  private boolean operatorActed;

  WaitCheck(SimWorld world) {
    this.world = world;
  }

  public void add(WaitingClient client) {
    clients.add(client);
  }

  /** Whether a client that has not disconnected waits for its turn or for its response. */
  public boolean anyWaiting(List<SimNode> voters) {
    return clients.stream()
        .filter(client -> !isStranded(client, voters))
        .anyMatch(
            client ->
                !hasEnded(client)
                    && (client.queued || (!client.abandoned && client.reservedUntilNanos == 0)));
  }

  private List<WaitingClient> at(SimNode node) {
    return clients.stream()
        .filter(each -> each.request.node == node && each.isProcessAlive())
        .toList();
  }

  /** The requests that are queued at the node. */
  List<ClientRequest> queuedAt(SimNode node) {
    return at(node).stream().filter(client -> client.queued).map(client -> client.request).toList();
  }

  /** The requests that are queued at the node, or whose place may still be reserved. */
  List<ClientRequest> inLineAt(SimNode node) {
    return clientsInLine(node).stream().map(client -> client.request).toList();
  }

  private List<WaitingClient> clientsInLine(SimNode node) {
    return at(node).stream().filter(client -> client.queued || mayBeReserved(client)).toList();
  }

  public void proposed(WaitingClient client, long nowNanos) {
    SimNode node = client.request.node;
    world.oracle.observeAppended(node);
    if (client.abandoned) {
      throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " proposed after it left");
    }
    if (node.isServing() && nowNanos < client.options.endNanos()) {
      world.events.record(SimEvent.WAITER_SERVED);
      if (awaitsValue(client) && world.timeline.nowNanos() > client.request.sentNanos) {
        world.events.record(SimEvent.VALUE_WAITER_SERVED);
      }
    }
    observeLastAttempt(client);
  }

  /** Checks a write before it is added to the ledger. */
  void appended(Ledger ledger, ClientRequest request) {
    if (clients.isEmpty()) {
      return;
    }
    long nowNanos = ledger.leader.nowNanos();
    for (WaitingClient other : at(ledger.leader)) {
      boolean reserved = other.reservedBy == ledger && nowNanos < other.reservedUntilNanos;
      if ((other.queued || reserved) && isAhead(other, request, ledger)) {
        throw new InvariantViolation(
            Invariant.WAIT_ORDER,
            (reserved ? "the reserved place of " : "the queued ")
                + other
                + " is overtaken by "
                + request);
      }
    }
  }

  /** Called after each step of a node. */
  void observe(SimNode node) {
    operatorActed |= node.clusterChanges > 0;
    SimDisk disk = node.disk();
    if (disk != null && disk.isFull()) {
      filled.add(node);
    }
    if (clients.isEmpty()) {
      return;
    }
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger != null && node.isServing()) {
      requireServed(ledger);
      observeLines(ledger);
    }
    if (places(node) > world.plan.limits().queuedWrites()) {
      throw new InvariantViolation(Invariant.LIMITS, places(node) + " places in the queue");
    }
    for (WaitingClient client : at(node)) {
      observeLastAttempt(client);
      boolean completed = client.reservedUntilNanos == 0 && client.request.outcome != null;
      if (completed && mustRevoke(client) && !client.revoked) {
        throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " leaves its keys behind");
      }
    }
    clients.removeIf(WaitCheck::hasEnded);
  }

  /** Not promised: "A node may not learn that it was removed". */
  private static boolean isStranded(WaitingClient client, List<SimNode> voters) {
    return client.isProcessAlive()
        && client.options.timeoutNanos() == Plan.LONG_TIMEOUT_NANOS
        && Clients.isUnawareOfRemoval(client.request.node, voters);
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

  /**
   * A ready waiter may stay queued while the node hands over its leadership or its log is busy,
   * while its quorum is in doubt, or behind an earlier request that is held up and shares a key or
   * a connection. Such a chain begins at a ready reserved place or at a quorum in doubt. A reason
   * that has ended counts until the next tick.
   */
  private void requireServed(Ledger ledger) {
    SimNode node = ledger.leader;
    List<WaitingClient> ready =
        at(node).stream()
            .filter(client -> (client.queued || mayBeReserved(client)) && isReady(client, ledger))
            .sorted(Comparator.comparingLong(client -> client.request.number))
            .toList();
    Set<Key> heldUp = new HashSet<>();
    Set<Integer> heldUpConnections = new HashSet<>();
    for (WaitingClient client : ready) {
      for (ClientRequest earlier : node.pendingRequests) {
        if (earlier.number < client.request.number
            && (isHeldUp(earlier, heldUp, ledger)
                || heldUpConnections.contains(earlier.connection))) {
          heldUp.addAll(keys(earlier));
          if (earlier.connection != 0) {
            heldUpConnections.add(earlier.connection);
          }
        }
      }
      if (!client.queued
          || isHandingOver(ledger)
          || isLogBusy(node)
          || isHeldUp(client.request, heldUp, ledger)) {
        client.excusedAtTickNanos = node.tickedNanos;
      }
      if (client.excusedAtTickNanos != node.tickedNanos) {
        throw new InvariantViolation(
            Invariant.WAIT_ORDER, client + " still waits, although its conditions hold");
      }
      heldUp.addAll(keys(client.request));
    }
  }

  private static boolean isHeldUp(ClientRequest request, Set<Key> heldUp, Ledger ledger) {
    return !Collections.disjoint(keys(request), heldUp) || isQuorumInDoubt(request, ledger);
  }

  /**
   * Whether the leader may not know yet if the write's followers are there. A new leader has a link
   * timeout to find out. Any other gives up on a silent follower in its next tick.
   */
  private static boolean isQuorumInDoubt(ClientRequest request, Ledger ledger) {
    boolean isNew = ledger.millis() - ledger.beganMillis() <= Plan.LINK_TIMEOUT_NANOS / Plan.MILLI;
    return (request.required > 0 || request.zones > 1)
        && (isNew || ledger.leader.tickedNanos < ledger.leader.nowNanos());
  }

  private static boolean isLogBusy(SimNode node) {
    SimDisk disk = node.disk();
    return disk != null && disk.freeBytes() < Long.MAX_VALUE && !disk.isFull();
  }

  /**
   * A leader also continues an operator's change by itself, and starts a switchover to reach its
   * zone or to leave a full or slow disk. Its word for that counts only if the simulator gave it
   * the cause.
   */
  private boolean isHandingOver(Ledger ledger) {
    SimNode node = ledger.leader;
    Membership members = node.node().state().membership();
    boolean reconfigures =
        node.node().view().reconfiguring() || (members != null && members.config().isChanging());
    SimDisk disk = node.disk();
    boolean mayMove =
        !world.zones.settings().leaderZone().isEmpty()
            || filled.contains(node)
            || (disk != null && (disk.wasSlow() || disk.wasBusy()));
    return node.clusterChanges > 0
        || (operatorActed && reconfigures)
        || (mayMove && node.tickedNanos < node.movesUntilNanos);
  }

  /** A reservation ends in the first tick after its deadline, and may outlast a leadership. */
  private static boolean mayBeReserved(WaitingClient client) {
    return client.reservedBy != null && client.request.node.tickedNanos < client.reservedUntilNanos;
  }

  /**
   * Whether the client is ready, arrived before the request, and waits for a key that it writes.
   */
  private boolean isAhead(WaitingClient client, ClientRequest request, Ledger ledger) {
    return client.request.number < request.number
        && request.writes.stream().map(Change::key).anyMatch(keys(client.request)::contains)
        && isReady(client, ledger);
  }

  private boolean isReady(WaitingClient client, Ledger ledger) {
    return ConditionCheck.holdNow(world.oracle, ledger, client.request.changes);
  }

  private static List<Key> keys(ClientRequest request) {
    return request.changes.stream().map(Change::key).toList();
  }

  private static boolean awaitsValue(WaitingClient client) {
    return client.request.changes.stream().anyMatch(change -> change.condition().value() != null);
  }

  /** A write that has replaced a value cannot be undone by a delete. */
  private static boolean mustRevoke(WaitingClient client) {
    return client.abandoned && client.request.idempotency == null && !awaitsValue(client);
  }

  public void revoking(WaitingClient client) {
    world.oracle.observeAppended(client.request.node);
    if (!mustRevoke(client) || client.revoked) {
      throw new InvariantViolation(Invariant.ABANDONED_WAITS, client + " is wrongly revoked");
    }
    world.events.record(SimEvent.LOCK_REVOKED);
  }

  /** Such a request looks like a client's delete while it awaits its refusal. */
  boolean isOutdatedRevocation(ClientRequest request) {
    Ledger ledger = world.oracle.ledgerOf(request.node);
    return ledger != null
        && revocations.contains(request)
        && !ConditionCheck.holdNow(world.oracle, ledger, request.changes);
  }

  /** A refusal may be decided some steps before it is sent, so its reason is recorded. */
  private void observeLastAttempt(WaitingClient client) {
    SimNode node = client.request.node;
    if (client.mayYield || node.nowNanos() < client.options.endNanos()) {
      return;
    }
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger == null) {
      return;
    }
    observeLines(ledger);
    client.mayYield =
        isBehindWaiter(client.request, clientsInLine(node), ledger)
            || endedBehindReservation(client, ledger)
            || isBehindWriteInLine(client.request, node);
  }

  /**
   * A write without a wait joins the line if it is behind a waiter or another such write. It keeps
   * its place until it is proposed, even if the waiter's condition no longer holds.
   */
  private void observeLines(Ledger ledger) {
    List<WaitingClient> inLine = clientsInLine(ledger.leader);
    for (ClientRequest request : ledger.leader.pendingRequests) {
      boolean waits = clients.stream().anyMatch(client -> client.request == request);
      request.joinedLine =
          (request.joinedLine && !waits)
              || isBehindWaiter(request, inLine, ledger)
              || isBehindWriteInLine(request, ledger.leader);
    }
  }

  /** One tick may end a wait, and then a reservation that lasted a little longer. */
  private boolean endedBehindReservation(WaitingClient client, Ledger ledger) {
    return at(ledger.leader).stream()
        .anyMatch(
            other ->
                other.reservedBy == ledger
                    && other.reservedUntilNanos >= client.options.endNanos()
                    && isAhead(other, client.request, ledger));
  }

  private boolean isBehindWaiter(ClientRequest request, List<WaitingClient> inLine, Ledger ledger) {
    return inLine.stream().anyMatch(other -> isAhead(other, request, ledger));
  }

  private static boolean isBehindWriteInLine(ClientRequest request, SimNode node) {
    return node.pendingRequests.stream()
        .anyMatch(
            earlier ->
                earlier.joinedLine
                    && earlier.number < request.number
                    && sharesKeyOrConnection(earlier, request));
  }

  private static boolean sharesKeyOrConnection(ClientRequest one, ClientRequest other) {
    return !Collections.disjoint(keys(one), keys(other))
        || (one.connection != 0 && one.connection == other.connection);
  }

  /** Whether the request is a last attempt that may be refused although its conditions hold. */
  boolean mayYield(ClientRequest request) {
    return clients.stream().anyMatch(client -> client.request == request && client.mayYield);
  }

  public void refused(WaitingClient client, Refusal refusal) {
    world.oracle.observeAppended(client.request.node);
    observeLastAttempt(client);
    Ledger ledger = world.oracle.ledgerOf(client.request.node);
    if (refusal.kind() == Refusal.Kind.CONDITION_UNMET
        && client.mayYield
        && ledger != null
        && isReady(client, ledger)) {
      world.events.record(SimEvent.LAST_ATTEMPT_YIELDED);
    }
    if (refusal.kind() == Refusal.Kind.CONDITION_UNMET
        && client.request.node.nowNanos() < client.options.endNanos()) {
      throw new InvariantViolation(Invariant.RESPONSES, client + " refused before its wait ended");
    }
  }
}
