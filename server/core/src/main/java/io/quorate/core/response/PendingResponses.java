package io.quorate.core.response;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.RequestBudget.Account;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Every response that a node cannot send yet, indexed by the {@link Evidence} that it waits for:
 * first attempts of writes, retries, held refusals, and reads. Owned by {@code Node}, so reads that
 * wait for a version outlast a change of role.
 */
public final class PendingResponses {

  private final int limit;
  private final RequestBudget budget;

  /** The oldest response of each ring. */
  private final EvidenceIndex oldestByEvidence;

  /** The revisions of all awaited {@link Evidence.Reached}. */
  private final TreeSet<Revision> awaitedRevisions = new TreeSet<>();

  /**
   * The responses that are {@linkplain PendingResponse#isStuck stuck}, in the order in which they
   * became so.
   */
  private final Set<PendingResponse> stuck = new LinkedHashSet<>();

  /** What they are charged for. */
  private long stuckBytes;

  /** How many {@link Evidence.Visible} are awaited. Saves hashing the key of every write. */
  private int awaitedKeys;

  private int writes;
  private int reads;

  /** A lower bound of all deadlines. */
  private long earliestDeadlineNanos = Long.MAX_VALUE;

  public PendingResponses(LeaderLimits limits) {
    this.limit = limits.waitingWrites();
    this.oldestByEvidence = new EvidenceIndex(limit);
    this.budget = new RequestBudget(limits.pendingBytes());
  }

  public RequestBudget budget() {
    return budget;
  }

  public boolean isEmpty() {
    return writes == 0 && reads == 0;
  }

  /** Whether no further write may wait for its response. */
  public boolean isFull() {
    return isFull(Account.RESPONSES);
  }

  private boolean isFull(Account account) {
    return (account == Account.RESPONSES && writes >= limit) || budget.isFull(account);
  }

  /** Whether a renewal or a delete may wait for its response, although the table is full. */
  public boolean hasReserve() {
    return writes < limit && budget.hasReserve();
  }

  public boolean isFullOfReads() {
    return reads >= limit || budget.isFull(Account.READS);
  }

  /** The refusal of a write while the table {@link #isFull}. */
  public Refusal fullRefusal() {
    return new Refusal(
        Refusal.Kind.TOO_MANY_WAITING,
        writes >= limit
            ? writes + " writes wait for their quorum, which is the limit"
            : budget.describeFull());
  }

  /**
   * Times out the responses that have been stuck longest, until there is capacity. They may wait
   * for as long as their clients have chosen, which must not keep other clients out.
   *
   * @param account {@link Account#RESPONSES} or {@link Account#HELD}
   * @return whether there is capacity
   */
  public boolean evictStuckFor(Account account) {
    // Under overload, a few writes are stuck for a moment. They are not what fills the queue, and
    // must not fail so that it can take one more write.
    long keptBytes = account == Account.HELD ? Math.min(stuckBytes, budget.reserveBytes()) : 0;
    if (budget.excessBytes(account) >= stuckBytes - keptBytes) {
      return false;
    }
    while (isFull(account)) {
      if (stuck.isEmpty()) {
        return false;
      }
      PendingResponse oldest = stuck.iterator().next();
      remove(oldest);
      if (oldest.missing(null) == null) {
        oldest.respond(); // its copies have come since they were last signalled
      } else {
        oldest.timeOut();
      }
    }
    return true;
  }

  /** How many responses wait for further copies of a visible write. */
  public int stuck() {
    return stuck.size();
  }

  /** Sends the response if nothing is missing, and else keeps it. The caller checks the limits. */
  public void add(PendingResponse response) {
    Evidence missing = response.missing(null);
    if (missing == null) {
      response.respond();
      return;
    }
    count(response, 1);
    link(response, missing);
    account(response, response.heapBytes(), response.isStuck());
    earliestDeadlineNanos = Math.min(earliestDeadlineNanos, response.deadlineNanos);
  }

  /** Drops the response without calling it. No effect if it is not in the table. */
  public void remove(PendingResponse response) {
    if (response.awaited != null) {
      count(response, -1);
      unlink(response);
      account(response, 0, false);
    }
  }

  /** The response that has waited longest for this evidence; null if none waits. */
  public @Nullable PendingResponse oldest(Evidence evidence) {
    return oldestByEvidence.get(evidence);
  }

  public boolean isAwaited(Evidence evidence) {
    return oldest(evidence) != null;
  }

  /** Lets each response that waits for this evidence go on. */
  public void signal(Evidence evidence) {
    signal(evidence, Long.MAX_VALUE);
  }

  private void signal(Evidence evidence, long version) {
    PendingResponse oldest = oldestByEvidence.get(evidence);
    if (oldest == null || oldest.fromVersion() > version) {
      return;
    }
    if (oldest.next.equals(oldest)) {
      advance(oldest, evidence);
      return;
    }
    List<PendingResponse> due = new ArrayList<>();
    PendingResponse next = oldest;
    do {
      due.add(next);
      next = next.next;
    } while (!next.equals(oldest) && next.fromVersion() <= version);
    due.forEach(response -> advance(response, evidence));
  }

  private void advance(PendingResponse response, Evidence arrived) {
    if (response.awaited == null) {
      return; // an earlier callback has cancelled it
    }
    Evidence missing = response.missing(arrived);
    if (missing == null) {
      remove(response);
      response.respond();
      return;
    }
    if (!missing.equals(arrived)) {
      unlink(response);
      link(response, missing);
    }
    account(response, response.heapBytes(), response.isStuck());
  }

  /** A leader has made this mutation visible. */
  public void signalVisible(Mutation mutation) {
    if (awaitedKeys > 0) {
      signal(new Evidence.Visible(mutation.key()), mutation.version());
    }
    if (awaitsRevisions()) {
      signal(new Evidence.Reached(mutation.revision()));
    }
  }

  public boolean awaitsRevisions() {
    return !awaitedRevisions.isEmpty();
  }

  /** This node has all revisions through this one. */
  public void signalReached(Revision through) {
    while (awaitsRevisions() && awaitedRevisions.first().compareTo(through) <= 0) {
      signal(new Evidence.Reached(awaitedRevisions.first()));
    }
  }

  /** Times out the responses whose deadline has passed; {@link Long#MAX_VALUE} times out all. */
  public void expire(long nowNanos) {
    if (nowNanos < earliestDeadlineNanos) {
      return;
    }
    earliestDeadlineNanos = Long.MAX_VALUE;
    end(response -> isDue(response, nowNanos), PendingResponse::timeOut);
  }

  /** Also restores the lower bound of the deadlines. */
  private boolean isDue(PendingResponse response, long nowNanos) {
    if (response.deadlineNanos > nowNanos) {
      earliestDeadlineNanos = Math.min(earliestDeadlineNanos, response.deadlineNanos);
      return false;
    }
    return true;
  }

  /** Ends the responses whose evidence only the current leadership could provide. */
  public void onLeadershipEnded() {
    end(
        response -> !(response.awaited instanceof Evidence.Reached),
        PendingResponse::onLeadershipEnded);
  }

  private void end(Predicate<PendingResponse> test, Consumer<PendingResponse> action) {
    List<PendingResponse> ended = new ArrayList<>();
    for (PendingResponse oldest : oldestByEvidence.all()) {
      PendingResponse response = oldest;
      do {
        if (test.test(response)) {
          ended.add(response);
        }
        response = response.next;
      } while (!response.equals(oldest));
    }
    for (PendingResponse response : ended) {
      if (response.awaited != null) {
        remove(response);
        action.accept(response);
      }
    }
  }

  private void count(PendingResponse response, int change) {
    if (response.isRead()) {
      reads += change;
    } else {
      writes += change;
    }
  }

  private void account(PendingResponse response, long heapBytes, boolean isStuck) {
    budget.add(
        response.isRead() ? Account.READS : Account.RESPONSES, heapBytes - response.chargedBytes);
    stuckBytes += (isStuck ? heapBytes : 0) - (response.listedAsStuck ? response.chargedBytes : 0);
    response.chargedBytes = heapBytes;
    if (isStuck && !response.listedAsStuck) {
      stuck.add(response);
    } else if (!isStuck && response.listedAsStuck) {
      stuck.remove(response);
    }
    response.listedAsStuck = isStuck;
  }

  private void link(PendingResponse response, Evidence evidence) {
    PendingResponse oldest = oldestByEvidence.get(evidence);
    response.awaited = evidence;
    if (oldest != null) {
      response.ringNumber = oldest.ringNumber;
      response.previous = oldest.previous;
      response.next = oldest;
      oldest.previous.next = response;
      oldest.previous = response;
      return;
    }
    oldestByEvidence.add(evidence, response);
    if (evidence instanceof Evidence.Reached reached) {
      awaitedRevisions.add(reached.revision());
    } else if (evidence instanceof Evidence.Visible) {
      awaitedKeys++;
    }
  }

  private void unlink(PendingResponse response) {
    Evidence evidence = Objects.requireNonNull(response.awaited);
    response.awaited = null;
    if (response.next.equals(response)) {
      oldestByEvidence.replace(evidence, response, null);
      if (evidence instanceof Evidence.Reached reached) {
        awaitedRevisions.remove(reached.revision());
      } else if (evidence instanceof Evidence.Visible) {
        awaitedKeys--;
      }
      return;
    }
    oldestByEvidence.replace(evidence, response, response.next);
    response.previous.next = response.next;
    response.next.previous = response.previous;
    response.previous = response;
    response.next = response;
  }
}
