package io.quorate.core.sim.clients;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.Copies;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.ListCheck;
import io.quorate.core.sim.checks.Oracle;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A write request, as its client sees it. A retry is a separate request. */
public final class ClientRequest implements Waiter {

  /** Orders the requests by arrival. All polls of a waiting write share one number. */
  public final long number;

  public final List<Change> changes;

  /** The changes that write. */
  public final List<Change> writes;

  /** Whether the changes are the items of a list. Such a request has an idempotency key. */
  public boolean isList;

  /** The connection on which the request is pipelined; 0 if it has one to itself. */
  public int connection;

  /** Whether the request has left the queue for the leader. */
  public boolean proposed;

  public boolean replayed;

  /** Whether the request has been behind a waiter whose turn it was. */
  public boolean joinedLine;

  /** Whether the client has stopped waiting. The node does not know, and still responds. */
  boolean hungUp;

  /** The write whose checks and gets this retry must return; null if it may omit them. */
  public @Nullable ClientWrite owedReads;

  /** The idempotency key and payload hash; null if the request is never retried. */
  public final WriteRequest.@Nullable Idempotency idempotency;

  public final int required;

  /** In how many zones the write must be. A retry may request other zones than the original. */
  public int zones = 1;

  /**
   * Whether the client says w=0. Otherwise a quorum of 0 is the default, or all of no followers.
   */
  public final boolean skipsLog;

  /** The deadline, on the clock of the node that received the request. */
  public final long deadlineNanos;

  public final SimNode node;

  /** The boot number of the process that received the request. */
  final int boot;

  /** When the request was sent, in simulated time. */
  public final long sentNanos;

  private final Oracle oracle;

  /**
   * The resulting write; null until it appears in the log. With an idempotency key, this is the
   * write named in the response, which may come from another request.
   */
  public @Nullable ClientWrite appended;

  public @Nullable Outcome outcome;
  public @Nullable Refusal refusal;

  ClientRequest(
      SimWorld world,
      SimNode node,
      List<Change> changes,
      WriteRequest.@Nullable Idempotency once,
      int required,
      long deadlineNanos) {
    this.oracle = world.oracle;
    this.number = world.nextRequestNumber();
    this.node = node;
    this.boot = node.boot();
    this.changes = changes;
    this.writes = changes.stream().filter(Change::writes).toList();
    this.idempotency = once;
    this.required = required;
    this.skipsLog =
        required == 0 && (once == null ? deadlineNanos : once.id().toString().hashCode()) % 2 == 0;
    this.deadlineNanos = deadlineNanos;
    this.sentNanos = world.timeline.nowNanos();
  }

  WriteRequest toWriteRequest() {
    var request =
        new WriteRequest(
            changes, idempotency, required, skipsLog, deadlineNanos, this, zones, null);
    return isList ? request.asList() : request;
  }

  public boolean isDone() {
    return outcome != null || refusal != null;
  }

  /** Whether the process that received the request still runs. */
  boolean isProcessAlive() {
    return node.isRunning() && node.boot() == boot;
  }

  /** The changes that resulted in the mutations of a write with this last one. */
  public List<Change> writesOf(Mutation last) {
    Receipt receipt = last.attributes().receipt();
    return isList && receipt != null ? ListCheck.applied(changes, receipt) : writes;
  }

  /** Whether the mutations of one write match this request. */
  public boolean matches(List<Mutation> mutations, int quorum, @Nullable Receipt receipt) {
    boolean sameId =
        (idempotency == null || receipt == null)
            ? idempotency == null && receipt == null
            : receipt.id().equals(idempotency.id())
                && receipt.fingerprint().equals(idempotency.fingerprint());
    return sameId
        && quorum == required
        && matches(writesOf(mutations.get(mutations.size() - 1)), mutations);
  }

  private static boolean matches(List<Change> writes, List<Mutation> mutations) {
    if (mutations.size() != writes.size()) {
      return false;
    }
    for (int i = 0; i < writes.size(); i++) {
      Change change = writes.get(i);
      Mutation mutation = mutations.get(i);
      boolean derivesValue = change.hasSum() || (change.value() == null && change.ttlMillis() > 0);
      if (!change.key().equals(mutation.key())
          || (!derivesValue && !Arrays.equals(change.value(), mutation.value()))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int connection() {
    return connection;
  }

  @Override
  public void onProposed(long nowNanos) {
    oracle.observePolicy(node);
    oracle.observeAppended(node); // a write that is held for a successor has not reached a link yet
    proposed = true;
    Ledger ledger = oracle.ledgerOf(node);
    if (ledger != null) {
      Copies.onProposed(this, ledger);
    }
    if (isList) {
      oracle.lists.proposed(node, this);
    }
  }

  @Override
  public void onDuplicate() {
    replayed = true;
    oracle.observeAppended(node);
    oracle.serial.retried(this);
  }

  @Override
  public void completed(WriteResult write, Outcome newOutcome) {
    requireNotDone(newOutcome);
    oracle.observeAppended(node);
    outcome = newOutcome;
    if (newOutcome == Outcome.CONFIRMED && write.acknowledgements() < write.writeQuorum()) {
      throw new InvariantViolation(
          Invariant.RESPONSES, this + " confirmed with " + write.acknowledgements());
    }
    Revision revision = write.revision();
    ClientWrite known = appended;
    if (idempotency != null) {
      node.pendingRequests.remove(this);
      appended = oracle.idempotency.completed(this, revision, newOutcome, write.acknowledgements());
    } else if (known == null || !known.last().revision.equals(revision)) {
      throw new InvariantViolation(
          Invariant.RESPONSES, this + " completed with the wrong revision " + revision);
    }
    oracle.onCompleted(this, newOutcome);
    node.world().tell(observer -> observer.onCompleted(this, write));
    if (newOutcome == Outcome.CONFIRMED && isList) {
      ListCheck.responded(Objects.requireNonNull(appended), write.results());
    } else if (newOutcome == Outcome.CONFIRMED) {
      oracle.serial.responded(this, Objects.requireNonNull(appended), write.results());
    }
  }

  @Override
  public void refused(Refusal newRefusal) {
    requireNotDone(newRefusal);
    oracle.observeAppended(node);
    refusal = newRefusal;
    node.pendingRequests.remove(this);
    oracle.onRefused(this, newRefusal);
    node.world().tell(observer -> observer.onRefused(this, newRefusal));
  }

  private void requireNotDone(Object next) {
    if (isDone()) {
      throw new InvariantViolation(Invariant.RESPONSES, this + " completed twice: " + next);
    }
  }

  @Override
  public String toString() {
    String idempotencyKey =
        idempotency == null
            ? ""
            : " id=" + idempotency.id() + "/" + idempotency.fingerprint().high();
    return changes.stream()
            .map(change -> (change.value() == null ? "-" : "+") + change.key())
            .toList()
        + " w="
        + required
        + idempotencyKey
        + (connection == 0 ? "" : " on connection " + connection)
        + (appended == null ? "" : ", appended as " + appended);
  }
}
