package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.audit.AuditedWrite.Operation;
import io.quorate.audit.AuditedWrite.Outcome;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Logs the writes of the audited keys, and keeps the recent ones. Renewals get only the memory that
 * other writes leave. Deletes can always use half of the memory, so that a busy key does not erase
 * who has deleted another. The keys of a delete by prefix are the first deletes to be dropped,
 * because {@link PrefixDeletions} still covers them. Thread-safe.
 */
public final class WriteAudit {
  /** A write with its revision, key object, client and place in a map. */
  private static final int WRITE_BYTES = 176 + Client.HEAP_BYTES;

  private final AuditPrefixes prefixes;
  private final long maxBytes;
  private final Recent deletes = new Recent();
  private final Recent byPrefix = new Recent();
  private final Recent renewals = new Recent();
  private final Recent others = new Recent();
  private final List<Recent> kinds = List.of(deletes, byPrefix, renewals, others);

  private final PrefixDeletions prefixDeletions = new PrefixDeletions();

  private long sequence;
  private long forgottenMillis;

  /** The newest write that was dropped from {@link #byPrefix}. */
  private Revision forgottenByPrefix = new Revision(0, 0);

  /** The writes of one kind, oldest first. */
  private static final class Recent {
    final Map<Revision, AuditedWrite> writes = new LinkedHashMap<>();
    long bytes;

    void add(AuditedWrite write) {
      writes.put(write.revision(), write);
      bytes += heapBytes(write);
    }

    AuditedWrite removeOldest() {
      Iterator<AuditedWrite> all = writes.values().iterator();
      AuditedWrite oldest = all.next();
      all.remove();
      bytes -= heapBytes(oldest);
      return oldest;
    }

    private static long heapBytes(AuditedWrite write) {
      return WRITE_BYTES + (long) write.key().bytes().length;
    }
  }

  public WriteAudit(AuditPrefixes prefixes, long maxBytes) {
    this.prefixes = prefixes;
    this.maxBytes = maxBytes;
  }

  public boolean isEnabled() {
    return !prefixes.prefixes().isEmpty();
  }

  public boolean covers(Key key) {
    return prefixes.covers(key);
  }

  /** Records a mutation of a covered key. */
  synchronized void add(@Nullable Client client, Operation operation, Mutation mutation) {
    if (operation == Operation.DELETE_PREFIX) {
      addTo(byPrefix, client, operation, mutation);
    } else {
      addTo(operation.deletes() ? deletes : others, client, operation, mutation);
    }
  }

  /** As {@link #add}, for a PATCH or a put that renews its key. */
  synchronized void addRenewal(Client client, Operation operation, Mutation mutation) {
    addTo(renewals, client, operation, mutation);
  }

  private void addTo(Recent kind, @Nullable Client client, Operation operation, Mutation mutation) {
    var write =
        new AuditedWrite(
            ++sequence,
            System.currentTimeMillis(),
            System.nanoTime(),
            client,
            operation,
            mutation.key(),
            mutation.revision(),
            Outcome.UNCONFIRMED);
    AuditLines.appended(write);
    kind.add(write);
    while (deletes.bytes + byPrefix.bytes + renewals.bytes + others.bytes > maxBytes) {
      AuditedWrite evicted = nextToEvict().removeOldest();
      if (evicted.operation() == Operation.DELETE_PREFIX) {
        forgottenByPrefix = evicted.revision();
      } else {
        forgottenMillis = Math.max(forgottenMillis, evicted.timeMillis());
      }
    }
  }

  private Recent nextToEvict() {
    if (!renewals.writes.isEmpty()) {
      return renewals;
    }
    if (deletes.bytes + byPrefix.bytes <= others.bytes) {
      return others;
    }
    return byPrefix.writes.isEmpty() ? deletes : byPrefix;
  }

  /** Records the final outcome of a mutation that was added. */
  synchronized void settle(Mutation mutation, Outcome outcome) {
    if (outcome == Outcome.UNKNOWN) {
      AuditLines.abandoned(mutation.key(), mutation.revision());
    }
    for (Recent kind : kinds) {
      kind.writes.computeIfPresent(mutation.revision(), (revision, write) -> write.with(outcome));
    }
  }

  /** Returns the newest writes of these keys, oldest first. */
  public synchronized List<AuditedWrite> recent(Predicate<Key> keys, int limit) {
    List<AuditedWrite> found =
        kinds.stream()
            .flatMap(kind -> kind.writes.values().stream())
            .filter(write -> keys.test(write.key()))
            .sorted(Comparator.comparingLong(AuditedWrite::sequence))
            .toList();
    return List.copyOf(found.subList(Math.max(0, found.size() - limit), found.size()));
  }

  public PrefixDeletions prefixDeletions() {
    return prefixDeletions;
  }

  /** Whether every audited key that this delete has removed is still in memory. */
  public synchronized boolean remembersKeysOf(PrefixDeletion deletion) {
    return forgottenByPrefix.compareTo(deletion.first()) < 0;
  }

  /** The time of the newest write of which nothing is left in memory; 0 if there is none. */
  public synchronized long forgottenMillis() {
    return Math.max(forgottenMillis, prefixDeletions.forgottenMillis());
  }

  /** How many audited writes are no longer in memory. */
  public synchronized long forgotten() {
    return sequence - kinds.stream().mapToLong(kind -> kind.writes.size()).sum();
  }
}
