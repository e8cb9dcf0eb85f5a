package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One mutation that a leader has appended. */
public final class ClientWrite {

  public final int key;
  final byte @Nullable [] value;
  public final int required;
  public final Revision revision;
  final int sizeBytes;

  /** The expiry time in cluster time; 0 if the value does not expire. */
  final long expiresAtMillis;

  final long graceMillis;

  final @Nullable Key lease;

  /** The expected expiry time in simulated time; 0 if the value does not expire. */
  long expectedExpiryMillis;

  /** Whether the leader generated this delete for an expired value. */
  public final boolean isExpiry;

  /** Whether the next mutation is a further item of the same list. */
  final boolean listed;

  /** The leadership that appended the mutation. */
  public final Ledger ledger;

  /** All mutations of the same write, including this one, in version order. */
  public final List<ClientWrite> batch;

  /** Whether the stores of a quorum of followers ever held the complete write. */
  boolean hadQuorum;

  /** The largest number of followers that were seen to hold the complete write. */
  int maxHolders;

  /** Whether the client said w=0. */
  boolean skipsLog;

  /** Whether the write was allowed to become visible without its quorum. */
  boolean released;

  /** Whether a later request with a smaller quorum or fewer zones has reached the leader. */
  boolean precedesSmallerRequest;

  /**
   * The requests that matched the write when it was appended. One of them is its first attempt.
   * Empty for an expiry.
   */
  public List<ClientRequest> attempts = List.of();

  /** When the leader appended the write, on its own clock. */
  public final long appendedNanos;

  /** The same in simulated time. */
  public final long appendedAtNanos;

  /** The minimum write quorum at that time, which default writes had to meet, too. */
  final int minimumAtAppend;

  /** Whether the write was reported to a client as confirmed. */
  boolean reportedConfirmed;

  /** Whether the write was reported to its client as unconfirmed. */
  boolean reportedUnconfirmed;

  // These describe the complete write, and are set on its last mutation.
  public final List<SerializabilityCheck.Read> reads = new ArrayList<>();
  boolean hasResults;
  public boolean executed;

  public final @Nullable Receipt receipt;

  private ClientWrite(
      Ledger ledger, int key, Mutation mutation, int required, List<ClientWrite> together) {
    this.ledger = ledger;
    this.key = key;
    this.value = mutation.value();
    this.required = required;
    this.revision = mutation.revision();
    this.sizeBytes = mutation.sizeBytes();
    this.expiresAtMillis = mutation.attributes().expiresAtMillis();
    this.graceMillis = mutation.attributes().graceMillis();
    this.lease = mutation.attributes().lease();
    this.isExpiry = mutation.attributes().expiry();
    this.listed = mutation.attributes().listed();
    this.batch = together;
    this.receipt = mutation.attributes().receipt();
    this.minimumAtAppend = ledger.leader.world().oracle.minimum.usableMinimum(ledger);
    this.appendedNanos = ledger.leader.nowNanos();
    this.appendedAtNanos = ledger.leader.world().timeline.nowNanos();
  }

  /** The mutations of one write. */
  static List<ClientWrite> of(
      Oracle oracle, Ledger ledger, List<Mutation> mutations, int required) {
    List<ClientWrite> together = new ArrayList<>();
    for (Mutation mutation : mutations) {
      int key = oracle.keys.indexOf(mutation.key());
      together.add(new ClientWrite(ledger, key, mutation, required, together));
    }
    return together;
  }

  static ClientWrite newer(@Nullable ClientWrite before, ClientWrite write) {
    return before == null || before.revision.compareTo(write.revision) < 0 ? write : before;
  }

  /** The last mutation, whose version identifies the complete write in responses. */
  public ClientWrite last() {
    return batch.get(batch.size() - 1);
  }

  /** Whether the write must survive every election with a quorum once it is confirmed. */
  boolean isPromised() {
    return required > 0 || (!skipsLog && ledger.members.config().size() == 1);
  }

  /** The most zones that the first attempt may have requested. */
  int zones() {
    int zones = 1;
    for (int i = 0; i < attempts.size(); i++) {
      zones = Math.max(zones, attempts.get(i).zones);
    }
    return zones;
  }

  /** Whether the first attempt certainly has no response yet. */
  boolean isAwaitedByFirstAttempt() {
    return attempts.stream().noneMatch(request -> request.isDone() && !request.replayed);
  }

  /** Whether the write has effects that an overwrite of one key does not hide, as a list has. */
  boolean isTransaction() {
    return batch.size() > 1 || last().hasResults;
  }

  boolean involves(int other) {
    return key == other || reads.stream().anyMatch(read -> read.key() == other);
  }

  public boolean isDelete() {
    return value == null;
  }

  /** Whether this write created the entry. */
  boolean matches(Entry entry) {
    return entry.revision().equals(revision)
        && Arrays.equals(entry.value(), value)
        && entry.expiresAtMillis() == expiresAtMillis
        && entry.graceMillis() == graceMillis
        && Objects.equals(entry.lease(), lease);
  }

  /** Whether the entry is this write or newer. */
  public boolean isCoveredBy(Entry entry) {
    return entry.revision().compareTo(revision) >= 0;
  }

  @Override
  public String toString() {
    return (isExpiry ? "expiry of" : isDelete() ? "delete" : "put")
        + " key"
        + key
        + " @"
        + revision
        + " w="
        + required
        + (expiresAtMillis == 0 ? "" : " until " + expiresAtMillis)
        + (graceMillis == 0 ? "" : " with grace " + graceMillis)
        + (lease == null ? "" : " attached to " + lease)
        + (batch.size() == 1 ? "" : " in the batch ending at " + last().revision);
  }
}
