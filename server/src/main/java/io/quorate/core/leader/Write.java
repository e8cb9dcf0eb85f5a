package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one request has put and deleted, on its way to its quorum: usually one mutation, or several
 * with consecutive versions, which are always handled as one. Owned by the leader's event loop.
 */
public final class Write {

  private final List<Mutation> mutations;

  /** Version of the last mutation. */
  private final long version;

  private final int required;
  private final long deadlineNanos;

  /** Bit f is set when follower f has acknowledged it. Kept while the write is not confirmed. */
  private long acknowledgedBy;

  /** Its neighbours in {@link PendingWrites}, and the next of its slot there. */
  @Nullable Write older;

  @Nullable Write newer;
  @Nullable Write nextInSlot;

  /** How many had acknowledged it at some time, whoever has it now. */
  private int onceAcknowledged;

  /** Whose acknowledgement completed its quorum, once it has it. */
  private int completedBy;

  private boolean overdue;

  /** The leader itself has persisted it once its log is persisted through this position. */
  private long diskPosition;

  private @Nullable Waiter waiter;

  /** Who else waits for it: requests that repeat the one that asked for it. */
  private Set<RepeatedWrites.Repeat> repeats = Set.of();

  /**
   * @param mutations at least one, of the same epoch, in the order of their versions
   */
  public Write(List<Mutation> mutations, int required, long deadlineNanos, Waiter waiter) {
    this.mutations = mutations;
    this.version = mutations.get(mutations.size() - 1).version();
    this.required = required;
    this.deadlineNanos = deadlineNanos;
    this.waiter = waiter;
  }

  /** In the order of their versions; at least one. */
  public List<Mutation> mutations() {
    return mutations;
  }

  /** The last mutation: a follower that has acknowledged it has acknowledged all. */
  public Mutation last() {
    return mutations.get(mutations.size() - 1);
  }

  /** Version of the last mutation. */
  public long version() {
    return version;
  }

  long firstVersion() {
    return version + 1 - mutations.size();
  }

  /** The mutations from this version on, which must be one of them. */
  List<Mutation> from(long version) {
    int before = (int) (version - firstVersion());
    return before == 0 ? mutations : mutations.subList(before, mutations.size());
  }

  int sizeBytes() {
    int bytes = 0;
    for (Mutation mutation : mutations) {
      bytes += mutation.sizeBytes();
    }
    return bytes;
  }

  /** Follower acknowledgements that confirm it. */
  public int required() {
    return required;
  }

  /**
   * How many followers had acknowledged it when it was confirmed, or have so far when it is not.
   */
  public int acknowledgements() {
    return Math.max(Long.bitCount(acknowledgedBy), onceAcknowledged);
  }

  /** Whether its deadline passed before its quorum confirmed it. It may yet be confirmed. */
  public boolean isOverdue() {
    return overdue;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Counts a follower's acknowledgement, once however often it comes. */
  void acknowledge(int follower) {
    boolean hadQuorum = hasQuorum();
    acknowledgedBy |= 1L << follower;
    if (!hadQuorum && hasQuorum()) {
      completedBy = follower;
    }
  }

  /** Takes a follower's acknowledgement back, because its process has changed. */
  void withdraw(int follower) {
    acknowledgedBy &= ~(1L << follower);
  }

  /**
   * Sets who is known to have a write that is not pending here.
   *
   * @param followers bit f is set where follower f has it now
   * @param hadQuorum whether its quorum has had it at some time
   */
  void heldBy(long followers, boolean hadQuorum) {
    acknowledgedBy = followers;
    onceAcknowledged = hadQuorum ? required : 0;
  }

  int completedBy() {
    return completedBy;
  }

  boolean hasQuorum() {
    return acknowledgements() >= required;
  }

  void appendedAt(long position) {
    diskPosition = position;
  }

  /** With w=0 nobody needs to have it. */
  boolean isPersisted(long position) {
    return diskPosition <= position || required == 0;
  }

  void confirm() {
    answer(Waiter.Outcome.CONFIRMED);
  }

  void markOverdue() {
    overdue = true;
    answer(Waiter.Outcome.UNCONFIRMED);
  }

  /** Answers whoever still waits for it, once. */
  void answer(Waiter.Outcome answer) {
    Waiter waiting = waiter;
    waiter = null;
    if (waiting != null) {
      waiting.completed(this, answer);
    }
  }

  /** The repeats that wait for it, in the order in which they arrived; a new list. */
  List<RepeatedWrites.Repeat> repeats() {
    return List.copyOf(repeats);
  }

  void join(RepeatedWrites.Repeat repeat) {
    if (repeats.isEmpty()) {
      repeats = new LinkedHashSet<>();
    }
    repeats.add(repeat);
  }

  void leave(RepeatedWrites.Repeat repeat) {
    repeats.remove(repeat);
  }
}
