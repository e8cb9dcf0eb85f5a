package io.quorate.admin.importer;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import java.util.Optional;

/** Handles the lost writes of a rollback file that cannot be written as they are. */
final class ReplacedValues {
  private final QuorateClient client;
  private final Quorum quorum;
  private final boolean ifAbsent;
  private final boolean dryRun;
  private final Tally tally;

  ReplacedValues(
      QuorateClient client, Quorum quorum, boolean ifAbsent, boolean dryRun, Tally tally) {
    this.client = client;
    this.quorum = quorum;
    this.ifAbsent = ifAbsent;
    this.dryRun = dryRun;
    this.tally = tally;
  }

  /** Reports a lost write that yields to a newer one, such as that of an earlier import. */
  void onSuperseded(DumpEntry entry) {
    KeyValue stored = client.get(entry.keyText()).orElse(null);
    if (entry.matches(stored)) {
      tally.add(Tally.Count.EXISTING, 1);
    } else if (stored == null && entry.isLeased() && client.get(entry.lease()).isEmpty()) {
      tally.add(Tally.Count.ORPHANED, 1);
    } else {
      tally.onNewerWriteKept(entry);
    }
  }

  /**
   * Handles a value that has ended since, by its time to live or with its lease. Its write had
   * replaced the cluster's older value, which would otherwise stay for ever, and so is deleted. A
   * value that was written after it, such as a new holder's lock, stays. Does nothing for an entry
   * of an export.
   */
  void onEnded(DumpEntry entry) {
    Revision lost = entry.lostRevision();
    if (lost == null) {
      return;
    }
    Optional<KeyValue> present = client.get(entry.keyText());
    if (present.isEmpty()) {
      return;
    }
    if (present.get().revision().isAfter(lost)) {
      tally.onNewerWriteKept(entry);
    } else if (ifAbsent) {
      tally.add(Tally.Count.SKIPPED_DELETES, 1);
    } else if (dryRun) {
      tally.add(Tally.Count.DELETED, 1);
    } else {
      delete(entry, present.get().revision());
    }
  }

  private void delete(DumpEntry entry, Revision replaced) {
    try {
      client.write(Operation.delete(entry.keyText()).ifMatch(replaced), quorum);
      tally.add(Tally.Count.DELETED, 1);
    } catch (ConditionFailedException changedMeanwhile) {
      onEnded(entry);
    }
  }
}
