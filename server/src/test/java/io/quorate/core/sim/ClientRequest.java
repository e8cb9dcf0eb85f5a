package io.quorate.core.sim;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.sim.PromiseBroken.Promise;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A write request, as its client sees it. A retry is a separate request. */
final class ClientRequest implements Waiter {

  final List<Change> changes;

  /** The idempotency key and payload hash; null if the request is never retried. */
  final WriteRequest.@Nullable Once once;

  final int required;

  /** The deadline, on the clock of the node that received the request. */
  final long deadlineNanos;

  final SimNode node;

  /** The boot number of the process that received the request. */
  final int boot;

  /** When the request was sent, in simulated time. */
  final long askedNanos;

  private final Oracle oracle;

  /**
   * The resulting write; null until it appears in the log. With an idempotency key, this is the
   * write named in the response, which may come from another request.
   */
  @Nullable ClientWrite appended;

  @Nullable Outcome answer;
  @Nullable Refusal refusal;

  ClientRequest(
      SimWorld world,
      SimNode node,
      List<Change> changes,
      WriteRequest.@Nullable Once once,
      int required,
      long deadlineNanos) {
    this.oracle = world.oracle;
    this.node = node;
    this.boot = node.boot();
    this.changes = changes;
    this.once = once;
    this.required = required;
    this.deadlineNanos = deadlineNanos;
    this.askedNanos = world.timeline.nowNanos();
  }

  WriteRequest asked() {
    return new WriteRequest(changes, once, required, deadlineNanos, this);
  }

  boolean isOver() {
    return answer != null || refusal != null;
  }

  /** Whether the mutations of one write match this request. */
  boolean asksFor(List<Mutation> mutations, int quorum, @Nullable Receipt receipt) {
    if (quorum != required || mutations.size() != changes.size()) {
      return false;
    }
    if (once == null || receipt == null) {
      return once == null && receipt == null && asksFor(mutations);
    }
    return receipt.id().equals(once.id())
        && receipt.payload().equals(once.payload())
        && asksFor(mutations);
  }

  private boolean asksFor(List<Mutation> mutations) {
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      Mutation mutation = mutations.get(i);
      if (!change.key().equals(mutation.key())
          || !Arrays.equals(change.value(), mutation.value())) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void completed(Write write, Outcome newOutcome) {
    requireNotDone(newOutcome);
    oracle.noticeAppended(node);
    answer = newOutcome;
    if (newOutcome == Outcome.CONFIRMED && write.acknowledgements() < write.required()) {
      throw new PromiseBroken(
          Promise.ANSWERS, this + " confirmed with " + write.acknowledgements());
    }
    Revision revision = write.last().revision();
    ClientWrite known = appended;
    if (once != null) {
      node.asked.remove(this);
      appended = oracle.repeats.answered(this, revision, newOutcome);
    } else if (known == null || !known.last().token.equals(revision)) {
      throw new PromiseBroken(Promise.ANSWERS, this + " completed with the wrong revision " + revision);
    }
    oracle.onAnswer(this, newOutcome);
  }

  @Override
  public void refused(Refusal newRefusal) {
    requireNotDone(newRefusal);
    oracle.noticeAppended(node);
    refusal = newRefusal;
    node.asked.remove(this);
    oracle.onRefused(this, newRefusal);
  }

  private void requireNotDone(Object next) {
    if (isOver()) {
      throw new PromiseBroken(Promise.ANSWERS, this + " completed twice: " + next);
    }
  }

  @Override
  public String toString() {
    String idempotencyKey = once == null ? "" : " id=" + once.id() + "/" + once.payload().high();
    return changes.stream()
            .map(change -> (change.value() == null ? "-" : "+") + change.key())
            .toList()
        + " w="
        + required
        + idempotencyKey
        + (appended == null ? "" : ", appended as " + appended);
  }
}
