package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The mutations of one request while they await their quorum: usually one, or a batch with
 * consecutive versions, which is always handled atomically. Owned by the leader's event loop.
 */
public final class Write {

  private List<Mutation> mutations;

  /** Version of the last mutation. */
  private final long version;

  /** Counts of nodes are bytes, because every request allocates one of these objects. */
  private final byte writeQuorum;

  private final long deadlineNanos;

  /**
   * Bit f is set once follower f has acknowledged the write. Updated until the write is confirmed.
   */
  private long acknowledgedBy;

  /** The links of the list and of the hash chain in {@link PendingWrites}. */
  @Nullable Write older;

  @Nullable Write newer;
  @Nullable Write nextInSlot;

  /** How many followers had the write at some time, even if they no longer do. */
  private int onceAcknowledged;

  /** The follower whose acknowledgement completed the quorum. */
  private byte decidingFollower;

  private Reads reads = Reads.NONE;

  /** The minimum write quorum, if the write has to satisfy it on top of its own; else 0. */
  byte minimum;

  private byte requiredZones = 1;

  /** Null unless the write requires several zones. */
  private @Nullable Zones zones;

  private boolean overdue;

  /** Whether the write is held back until the end of the step, to travel with a waiting write. */
  boolean isHandover;

  /**
   * The write is persisted on the leader once the leader's log is persisted through this position.
   * 0 if the write does not wait for the log.
   */
  private long diskPosition;

  private @Nullable Waiter waiter;

  /** The duplicate requests that also wait for this write. */
  private Set<DuplicateRequests.Duplicate> duplicates = Set.of();

  /**
   * @param mutations at least one, of the same epoch, in version order
   */
  public Write(List<Mutation> mutations, int writeQuorum, long deadlineNanos, Waiter waiter) {
    this.mutations = mutations;
    this.version = mutations.get(mutations.size() - 1).version();
    this.writeQuorum = (byte) writeQuorum;
    this.deadlineNanos = deadlineNanos;
    this.waiter = waiter;
  }

  /** At least one mutation, in version order. */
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

  /** The mutations from this version on, which must belong to this write. */
  List<Mutation> from(long version) {
    int before = (int) (version - firstVersion());
    return before == 0 ? mutations : mutations.subList(before, mutations.size());
  }

  /** Frees the values of a write that is no longer pending. */
  void dropValues() {
    reads = Reads.NONE;
    mutations =
        mutations.stream()
            .map(
                mutation ->
                    new Mutation(
                        mutation.key(),
                        null,
                        mutation.epoch(),
                        mutation.version(),
                        mutation.attributes()))
            .toList();
  }

  Reads reads() {
    return reads;
  }

  void setReads(Reads made) {
    reads = made;
  }

  /** Whether the write involves several keys, or returns what it has read. */
  boolean isTransaction() {
    if (mutations.size() > 1 || !reads.results().sums().isEmpty()) {
      return true;
    }
    for (int i = 0; i < reads.all().size(); i++) {
      Reads.Read read = reads.all().get(i);
      if (read.isQuery() || !read.key().equals(last().key())) {
        return true;
      }
    }
    return false;
  }

  /** The results of the request. A write that is known only from its receipt has just the sums. */
  public Results results() {
    Receipt receipt = last().attributes().receipt();
    return receipt != null && reads.all().isEmpty()
        ? new Results(List.of(), receipt.sums())
        : reads.results();
  }

  boolean isExpiry() {
    return last().attributes().expiry();
  }

  int sizeBytes() {
    int bytes = 0;
    for (Mutation mutation : mutations) {
      bytes += mutation.sizeBytes();
    }
    return bytes;
  }

  /** The write's quorum, in follower acknowledgements. */
  public int writeQuorum() {
    return writeQuorum;
  }

  /** How many followers have acknowledged the write, up to the time that it was confirmed. */
  public int acknowledgements() {
    return Math.max(Long.bitCount(acknowledgedBy), onceAcknowledged);
  }

  /** Whether the deadline passed before the quorum was reached. The write may yet be confirmed. */
  public boolean isOverdue() {
    return overdue;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Counts a follower's acknowledgement. Idempotent. */
  void acknowledge(int follower) {
    boolean hadQuorum = hasQuorum();
    acknowledgedBy |= 1L << follower;
    if (!hadQuorum && hasQuorum()) {
      decidingFollower = (byte) follower;
    }
  }

  /** Withdraws a follower's acknowledgement, because its process has changed. */
  void withdraw(int follower) {
    acknowledgedBy &= ~(1L << follower);
  }

  /**
   * Sets the known holders of a write that is not pending here.
   *
   * @param followers bit f is set if follower f has the write now
   * @param hadQuorum whether the write reached its quorum at some time
   */
  void setAckMask(long followers, boolean hadQuorum) {
    acknowledgedBy = followers;
    onceAcknowledged = hadQuorum ? writeQuorum : 0;
  }

  int decidingFollower() {
    return decidingFollower;
  }

  /** Makes this many of these zones a part of the write's quorum. */
  void requireZones(int count, Zones among) {
    requiredZones = (byte) count;
    zones = count > 1 ? among : null;
  }

  public int requiredZones() {
    return requiredZones;
  }

  /** In how many zones the write is, if it requires several; else 1. */
  public int reachedZones() {
    return zones == null ? 1 : zones.spannedBy(acknowledgedBy);
  }

  boolean hasQuorum() {
    return acknowledgements() >= writeQuorum && reachedZones() >= requiredZones;
  }

  boolean hasMinimum() {
    return acknowledgements() >= minimum;
  }

  void appendedAt(long position) {
    diskPosition = position;
  }

  boolean isPersisted(long position) {
    return diskPosition <= position;
  }

  void confirm() {
    complete(Waiter.Outcome.CONFIRMED);
  }

  void markOverdue() {
    overdue = true;
    complete(Waiter.Outcome.UNCONFIRMED);
  }

  /** Notifies the waiter, at most once. */
  void complete(Waiter.Outcome outcome) {
    Waiter waiting = waiter;
    waiter = null;
    if (waiting != null) {
      waiting.completed(this, outcome);
    }
  }

  /** A copy of the waiting duplicates, in order of arrival. */
  List<DuplicateRequests.Duplicate> duplicates() {
    return duplicates.isEmpty() ? List.of() : List.copyOf(duplicates);
  }

  void addDuplicate(DuplicateRequests.Duplicate duplicate) {
    if (duplicates.isEmpty()) {
      duplicates = new LinkedHashSet<>();
    }
    duplicates.add(duplicate);
  }

  void removeDuplicate(DuplicateRequests.Duplicate duplicate) {
    duplicates.remove(duplicate);
  }
}
