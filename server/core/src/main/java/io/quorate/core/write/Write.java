package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Reads;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.replicate.Zones;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.store.Store;
import io.quorate.core.store.UnconfirmedBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The mutations of one request, and which followers hold them: usually one mutation, or a batch
 * with consecutive versions, which is always handled atomically. A write knows neither its client
 * nor a deadline; those are in {@link PendingResponses}.
 *
 * <pre>
 * PENDING ---- has its quorum ------------------------------------&gt; CONFIRMED
 *    |                                                                  ^
 *    +-- has the minimum quorum, and needs --&gt; STUCK -- has its quorum -+
 *        followers that are lost, or is in
 *        the way of a default write
 * </pre>
 */
final class Write {

  enum State {
    /** Not visible yet. */
    PENDING,
    /** Visible without its quorum. */
    STUCK,
    CONFIRMED
  }

  /** This object and its places in the leader's lists. */
  private static final long BYTES = 150;

  /** What a mutation takes beyond its {@link Mutation#sizeBytes}, the store's entry included. */
  private static final long MUTATION_BYTES = 150;

  /** A key's place in {@link VisibilityOrder}. */
  private static final long ORDERED_KEY_BYTES = 170;

  /** An element of {@link #earlierLists}. */
  private static final long EARLIER_LIST_BYTES = 28;

  /** Empty once the write is stuck, as are {@link #reads}. */
  private List<Mutation> mutations;

  private Reads reads = Reads.NONE;
  private State state = State.PENDING;

  /** Of the last mutation, as is {@link #expiresAtMillis}. */
  private final long version;

  private final long epoch;
  private final long expiresAtMillis;
  private final int mutationCount;
  private final int sizeBytes;

  /** Counts of nodes are bytes, because every request allocates one of these objects. */
  private final byte writeQuorum;

  /** Bit f is set if follower f has acknowledged the write. Updated until it is confirmed. */
  private long acknowledgedBy;

  /** The follower whose acknowledgement completed the quorum. */
  private byte decidingFollower;

  /** The minimum write quorum, if the write has to satisfy it on top of its own; else 0. */
  byte minimum;

  private byte requiredZones = 1;

  /** Null unless the write requires several zones. */
  private @Nullable Zones zones;

  /** Whether the response to the first attempt has timed out while the write was pending. */
  boolean overdue;

  /** Whether a request that needs no more than the default quorum has waited for this write. */
  boolean delaysDefaultWrite;

  /** Whether the write is held back until the end of the step, to travel with a waiting write. */
  boolean awaitsSuccessor;

  /**
   * The write is persisted on the leader once the leader's log is persisted through this position.
   * 0 if the write does not wait for the log.
   */
  long diskPosition;

  /**
   * The last versions of the lists that {@link VisibilityOrder} makes visible before this write.
   */
  List<Long> earlierLists = List.of();

  /** Null unless the write is a pending batch. */
  @Nullable UnconfirmedBatch batch;

  /** What the budget was charged for the pending write. */
  long chargedBytes;

  /** The links of the list and of the hash chain in {@link PendingWrites}. */
  @Nullable Write older;

  @Nullable Write newer;
  @Nullable Write nextInSlot;

  /**
   * @param mutations at least one, of the same epoch, in version order
   */
  Write(List<Mutation> mutations, int writeQuorum) {
    Mutation last = mutations.get(mutations.size() - 1);
    this.mutations = mutations;
    this.version = last.version();
    this.epoch = last.epoch();
    this.expiresAtMillis = last.attributes().expiresAtMillis();
    this.mutationCount = mutations.size();
    this.sizeBytes = (int) Mutation.sizeBytes(mutations);
    this.writeQuorum = (byte) writeQuorum;
  }

  /** In version order. */
  List<Mutation> mutations() {
    return mutations;
  }

  /** The last mutation: a follower that has acknowledged it has acknowledged all. */
  Mutation last() {
    return mutations.get(mutations.size() - 1);
  }

  /** Version of the last mutation. */
  long version() {
    return version;
  }

  long firstVersion() {
    return version + 1 - mutationCount;
  }

  /** The mutations from this version on, which must belong to this write. */
  List<Mutation> from(long version) {
    int before = (int) (version - firstVersion());
    return before == 0 ? mutations : mutations.subList(before, mutations.size());
  }

  Reads reads() {
    return reads;
  }

  void setReads(Reads made) {
    reads = made;
  }

  State state() {
    return state;
  }

  /** Frees the keys and values, because the write may stay stuck for long. */
  void markStuck() {
    Invariants.check(state == State.PENDING, "only a pending write becomes stuck");
    state = State.STUCK;
    earlierLists = List.of();
    mutations = List.of();
    reads = Reads.NONE;
  }

  void markConfirmed() {
    Invariants.check(state != State.CONFIRMED, "a write is confirmed once");
    state = State.CONFIRMED;
  }

  /** Whether the write changes several keys at once, or returns what it has read. */
  boolean isTransaction() {
    if (Mutation.areBatch(mutations) || reads.results().hasNumbers()) {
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

  /** Whether the pending write is a list with several applied items. */
  boolean isList() {
    return mutations.get(0).attributes().listed();
  }

  boolean isExpiry() {
    return last().attributes().expiry();
  }

  int sizeBytes() {
    return sizeBytes;
  }

  /** The heap that the write retains while it is pending. */
  long heapBytes(Store store) {
    long bytes = BYTES + sizeBytes + reads.heapBytes() + EARLIER_LIST_BYTES * earlierLists.size();
    for (int i = 0; i < mutations.size(); i++) {
      bytes += MUTATION_BYTES + store.paddingBytes(mutations.get(i).value());
    }
    return isTransaction()
        ? bytes + ORDERED_KEY_BYTES * (mutations.size() + reads.all().size())
        : bytes;
  }

  /** The write's quorum, in follower acknowledgements. */
  int writeQuorum() {
    return writeQuorum;
  }

  /** How many followers have acknowledged the write, up to the time that it was confirmed. */
  int acknowledgements() {
    return Long.bitCount(acknowledgedBy);
  }

  /** The followers that have acknowledged the write: bit f is follower f. */
  long acknowledgedBy() {
    return acknowledgedBy;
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

  int decidingFollower() {
    return decidingFollower;
  }

  /** Makes this many of these zones a part of the write's quorum. */
  void requireZones(int count, Zones among) {
    requiredZones = (byte) count;
    zones = count > 1 ? among : null;
  }

  int requiredZones() {
    return requiredZones;
  }

  private int zonesOf(long holders) {
    return zones == null ? 1 : zones.spannedBy(holders);
  }

  boolean hasQuorum() {
    return hasQuorumWith(0);
  }

  /** Whether the write would have its quorum if these followers acknowledged it too. */
  boolean hasQuorumWith(long followers) {
    long holders = acknowledgedBy | followers;
    return Long.bitCount(holders) >= writeQuorum && zonesOf(holders) >= requiredZones;
  }

  boolean hasMinimum() {
    return acknowledgements() >= minimum;
  }

  /** The current state of the write, with what its response has kept. */
  WriteResult result(Key lastKey, Results results) {
    return new WriteResult(
        lastKey,
        new Revision(epoch, version),
        expiresAtMillis,
        mutationCount,
        writeQuorum,
        acknowledgements(),
        requiredZones,
        zonesOf(acknowledgedBy),
        results);
  }
}
