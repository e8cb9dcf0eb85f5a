package io.quorate.admin.importer;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a spool against the cluster, and then writes it. */
public final class Importer {
  /** Which of the cluster's values an entry may replace. */
  public enum Overwrite {
    NONE,
    /** All but those that were written after the entry of a rollback file. */
    OLDER,
    ALL
  }

  /** Counts entries, and finds those that the cluster is most likely to refuse. */
  private static final class Survey implements Spool.Visitor<RuntimeException> {
    @Nullable DumpEntry first;
    @Nullable DumpEntry last;
    @Nullable DumpEntry largest;
    @Nullable DumpEntry leased;
    @Nullable DumpEntry withGrace;
    long keys;
    boolean hasEmptyValue;
    boolean hasLostWrite;

    @Override
    public void visit(DumpEntry entry) {
      keys++;
      hasEmptyValue |= entry.hasEmptyValue();
      hasLostWrite |= entry.lostRevision() != null;
      if (first == null) {
        first = entry;
      }
      last = entry;
      if (largest == null || entry.value().length > largest.value().length) {
        largest = entry;
      }
      if (entry.isLeased()) {
        leased = entry;
      }
      if (entry.hasGrace()) {
        withGrace = entry;
      }
    }

    /** Common to all keys, and so within the prefix of a token that may write them. */
    String prefix() {
      String firstKey = Objects.requireNonNull(first).keyText();
      int[] codePoints = firstKey.codePoints().toArray();
      int[] lastCodePoints = Objects.requireNonNull(last).keyText().codePoints().toArray();
      int common = Arrays.mismatch(codePoints, lastCodePoints);
      return common < 0 ? firstKey : new String(codePoints, 0, common);
    }

    List<DumpEntry> samples() {
      return Stream.of(first, last, largest, leased, withGrace)
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    }
  }

  private final QuorateClient client;
  private final Cluster cluster;
  private final Overwrite overwrite;
  private final boolean dryRun;
  private final Tally tally;
  private final ReplacedValues replaced;
  private final BatchWriter writer;
  private final NewerWrites newer = new NewerWrites();
  private long processed;

  public Importer(
      QuorateClient client,
      Cluster cluster,
      Quorum quorum,
      Overwrite overwrite,
      boolean dryRun,
      Tally tally) {
    this.client = client;
    this.cluster = cluster;
    this.overwrite = overwrite;
    this.dryRun = dryRun;
    this.tally = tally;
    this.replaced = new ReplacedValues(client, quorum, overwrite == Overwrite.NONE, dryRun, tally);
    this.writer = new BatchWriter(client, quorum, replaced, tally);
  }

  /** Fails if the cluster would refuse the entries. Writes nothing. */
  void check(Spool spool) throws CommandException {
    probe(survey(spool));
  }

  private Survey survey(Spool spool) {
    Survey survey = new Survey();
    spool.forEach(survey);
    tally.add(Tally.Count.REPEATED, spool.added() - survey.keys);
    return survey;
  }

  private void probe(Survey survey) throws CommandException {
    for (DumpEntry sample : survey.samples()) {
      writer.probe(sample);
    }
  }

  public void run(Spool spool) throws CommandException, InterruptedException {
    Survey survey = survey(spool);
    if (survey.keys == 0) {
      return;
    }
    probe(survey);
    if (survey.hasLostWrite && overwrite != Overwrite.ALL) {
      newer.read(spool, survey.prefix(), client, cluster);
    }
    if (survey.hasEmptyValue && overwrite != Overwrite.NONE) {
      warnOfErasedValues(spool, survey);
    }
    try {
      // A lease has to exist before its keys.
      write(spool, survey, entry -> !entry.isLeased());
      if (survey.leased != null) {
        write(spool, survey, DumpEntry::isLeased);
      }
    } catch (CommandException | QuorateException | UncheckedIOException failed) {
      writer.abandon();
      long imported = tally.get(Tally.Count.IMPORTED) + tally.get(Tally.Count.DELETED);
      if (dryRun || imported == 0) {
        throw failed;
      }
      throw new CommandException(
          ExitStatus.UNKNOWN_OUTCOME,
          "stopped after "
              + Tally.keys(imported)
              + ": "
              + failed.getMessage()
              + "; the import can be repeated",
          codeOf(failed));
    }
  }

  private static @Nullable String codeOf(Exception failure) {
    if (failure instanceof CommandException refused) {
      return refused.code();
    }
    return failure instanceof QuorateException call ? call.code().orElse(null) : null;
  }

  /** An export that has left out the values can look like one of empty values. */
  private void warnOfErasedValues(Spool spool, Survey survey) {
    ExistingKeys withValue = new ExistingKeys(client, survey.prefix(), /* onlyWithValue= */ true);
    long now = System.currentTimeMillis();
    Survey erasing = new Survey();
    spool.forEach(
        entry -> {
          if (entry.hasEmptyValue()
              && entry.lostRevision() == null
              && entry.millisLeft(now) > 0
              && withValue.contains(entry)) {
            erasing.visit(entry);
          }
        });
    if (erasing.first != null) {
      tally.warnOfErasedValues(erasing.keys, erasing.first);
    }
  }

  private void write(Spool spool, Survey survey, Predicate<DumpEntry> selected)
      throws CommandException {
    ExistingKeys existing = new ExistingKeys(client, survey.prefix(), /* onlyWithValue= */ false);
    spool.forEach(
        entry -> {
          if (!selected.test(entry)) {
            return;
          }
          if (entry.millisLeft(System.currentTimeMillis()) <= 0) {
            tally.add(Tally.Count.EXPIRED, 1);
            if (entry.lostRevision() != null && existing.contains(entry)) {
              if (newer.contains(entry)) {
                tally.onNewerWriteKept(entry);
              } else {
                replaced.onEnded(entry);
              }
            }
          } else if (overwrite == Overwrite.NONE && entry.deleted()) {
            tally.add(Tally.Count.SKIPPED_DELETES, 1);
          } else if (overwrite != Overwrite.ALL && entry.lostRevision() != null) {
            writeUnlessSuperseded(entry, entry.lostRevision(), existing.revisionOf(entry));
          } else if (overwrite == Overwrite.NONE && existing.contains(entry)) {
            tally.add(Tally.Count.EXISTING, 1);
          } else {
            write(entry, overwrite == Overwrite.NONE ? Revision.NONE : null);
          }
          tally.onProcessed(++processed, survey.keys);
        });
    writer.flush();
  }

  /**
   * The write's condition also keeps what a client writes during the import.
   *
   * @param present the key's revision in the cluster; null if it is absent
   */
  private void writeUnlessSuperseded(DumpEntry entry, Revision lost, @Nullable Revision present)
      throws CommandException {
    if (present != null && overwrite == Overwrite.NONE) {
      tally.add(Tally.Count.EXISTING, 1);
    } else if (newer.contains(entry) || (present != null && present.isAfter(lost))) {
      replaced.onSuperseded(entry);
    } else if (present != null) {
      write(entry, present);
    } else if (entry.deleted()) {
      tally.add(Tally.Count.EXISTING, 1);
    } else if (newer.isComplete() || overwrite == Overwrite.NONE) {
      write(entry, Revision.NONE);
    } else {
      tally.onUndecided(entry);
    }
  }

  private void write(DumpEntry entry, @Nullable Revision expected) throws CommandException {
    if (dryRun) {
      tally.onWritten(entry);
    } else {
      writer.add(entry, expected);
    }
  }
}
