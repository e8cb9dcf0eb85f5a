package io.quorate.core.sim.clients;

import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.WaitCheck;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.store.EntityTags;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request of a client that waits to write keys. Each poll is a separate request. */
public final class WaitingClient implements Waiter, WaitingWrite.Listener {

  public final ClientRequest request;
  public final WaitingWrite.Options options;
  final WaitingWrite write;

  private final WaitCheck check;
  private final Consumer<WaitingClient> pollAgain;

  long ticket;
  public boolean queued;
  public boolean abandoned;
  public boolean revoked;

  /** Whether an earlier waiter was ready during this client's last attempt. */
  public boolean mayYield;

  /** The node's latest tick when this client last had a reason to stay queued although ready. */
  public long excusedAtTickNanos = Long.MIN_VALUE;

  /** The leadership that keeps this place until {@link #reservedUntilNanos}; null if none does. */
  public @Nullable Ledger reservedBy;

  public long reservedUntilNanos;

  WaitingClient(
      ClientRequest request, WaitingWrite.Options options, Consumer<WaitingClient> pollAgain) {
    this.request = request;
    this.options = options;
    this.pollAgain = pollAgain;
    this.check = request.node.world().oracle.waits;
    this.write = new WaitingWrite(request.toWriteRequest().withWaiter(this, 0), options, this);
  }

  public boolean isProcessAlive() {
    return request.isProcessAlive();
  }

  @Override
  public void onQueued(long assigned) {
    ticket = assigned;
    queued = true;
    check.add(this);
  }

  @Override
  public void onProposed(long nowNanos) {
    queued = false;
    check.proposed(this, nowNanos);
    request.onProposed(nowNanos);
    request.node.pendingRequests.add(request);
  }

  @Override
  public void onPollEnded() {
    queued = false;
    reservedBy = request.node.world().oracle.ledgerOf(request.node);
    reservedUntilNanos = request.node.nowNanos() + options.reserveNanos();
    pollAgain.accept(this);
  }

  /** Announces the deletes that the oracle will accept. */
  @Override
  public Waiter onRevoking(int writeQuorum) {
    check.revoking(this);
    revoked = true;
    SimNode node = request.node;
    List<Change> deletes = new ArrayList<>();
    for (ClientWrite put : Objects.requireNonNull(request.appended).batch) {
      var unchanged = new Condition(new EntityTags(false, List.of(put.revision)), null);
      deletes.add(new Change(node.world().oracle.keys.get(put.key), null, unchanged, 0));
    }
    var revocation =
        new ClientRequest(node.world(), node, deletes, null, writeQuorum, node.nowNanos());
    node.pendingRequests.add(revocation);
    check.revocations.add(revocation);
    return revocation;
  }

  @Override
  public void onDuplicate() {
    request.onDuplicate();
  }

  @Override
  public void completed(WriteResult applied, Outcome outcome) {
    request.completed(applied, outcome);
  }

  @Override
  public void refused(Refusal refusal) {
    queued = false;
    check.refused(this, refusal);
    request.refused(refusal);
  }

  @Override
  public String toString() {
    return "waiter " + request.number + " " + request;
  }
}
