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

/** One request for a write, as its client knows it. A repeat is a separate request. */
final class ClientRequest implements Waiter {

  final List<Change> changes;

  /** The idempotency key and payload; null if the request is never repeated. */
  final WriteRequest.@Nullable Once once;

  final int required;

  /** By the clock of the node that got the request. */
  final long deadlineNanos;

  final SimNode node;

  /** Which process of that node. */
  final int boot;

  /** By the timeline. */
  final long askedNanos;

  private final Oracle oracle;

  /**
   * The write that this request led to; null until it is seen in the log. For a request with an
   * idempotency key, the write it was answered with, which may come from another request.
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

  /** Whether these mutations of one write are what it asks for. */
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
  public void completed(Write write, Outcome newAnswer) {
    requireFirst(newAnswer);
    oracle.noticeAppended(node);
    answer = newAnswer;
    if (newAnswer == Outcome.CONFIRMED && write.acknowledgements() < write.required()) {
      throw new PromiseBroken(
          Promise.ANSWERS, this + " confirmed with " + write.acknowledgements());
    }
    Revision token = write.last().revision();
    ClientWrite known = appended;
    if (once != null) {
      node.asked.remove(this);
      appended = oracle.repeats.answered(this, token, newAnswer);
    } else if (known == null || !known.last().token.equals(token)) {
      throw new PromiseBroken(Promise.ANSWERS, this + " was answered with version " + token);
    }
    oracle.onAnswer(this, newAnswer);
  }

  @Override
  public void refused(Refusal newRefusal) {
    requireFirst(newRefusal);
    oracle.noticeAppended(node);
    refusal = newRefusal;
    node.asked.remove(this);
    oracle.onRefused(this, newRefusal);
  }

  private void requireFirst(Object next) {
    if (isOver()) {
      throw new PromiseBroken(Promise.ANSWERS, this + " was answered again: " + next);
    }
  }

  @Override
  public String toString() {
    String mark = once == null ? "" : " marked " + once.id() + "/" + once.payload().high();
    return changes.stream()
            .map(change -> (change.value() == null ? "-" : "+") + change.key())
            .toList()
        + " w="
        + required
        + mark
        + (appended == null ? "" : ", appended as " + appended);
  }
}
