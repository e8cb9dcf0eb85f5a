package io.quorate.cli.importer;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Quorum;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a spool against the cluster, and then writes it. */
public final class Importer {
  /** Counts entries, and finds those that the cluster is most likely to refuse. */
  private static final class Survey implements Spool.Visitor {
    @Nullable DumpEntry first;
    @Nullable DumpEntry last;
    @Nullable DumpEntry largest;
    @Nullable DumpEntry leased;
    @Nullable DumpEntry withGrace;
    long keys;
    boolean hasEmptyValue;

    @Override
    public void visit(DumpEntry entry) {
      keys++;
      hasEmptyValue |= entry.hasEmptyValue();
      first = first == null ? entry : first;
      last = entry;
      largest = largest == null || entry.value().length > largest.value().length ? entry : largest;
      leased = entry.isLeased() ? entry : leased;
      withGrace = entry.hasGrace() ? entry : withGrace;
    }

    List<DumpEntry> samples() {
      return Stream.of(first, last, largest, leased, withGrace)
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    }
  }

  private final QuorateClient client;
  private final boolean ifAbsent;
  private final boolean dryRun;
  private final Tally tally;
  private final ReplacedValues replaced;
  private final BatchWriter writer;
  private long processed;

  public Importer(
      QuorateClient client, Quorum quorum, boolean ifAbsent, boolean dryRun, Tally tally) {
    this.client = client;
    this.ifAbsent = ifAbsent;
    this.dryRun = dryRun;
    this.tally = tally;
    this.replaced = new ReplacedValues(client, quorum, ifAbsent, dryRun, tally);
    this.writer = new BatchWriter(client, quorum, ifAbsent, replaced, tally);
  }

  public void run(Spool spool) throws CommandException {
    Survey survey = new Survey();
    spool.forEach(survey);
    tally.add(Tally.Count.REPEATED, spool.added() - survey.keys);
    if (survey.keys == 0) {
      return;
    }
    for (DumpEntry sample : survey.samples()) {
      writer.probe(sample);
    }
    if (survey.hasEmptyValue && !ifAbsent) {
      warnOfErasedValues(spool, survey);
    }
    try {
      // A lease has to exist before its keys.
      write(spool, survey, entry -> !entry.isLeased());
      if (survey.leased != null) {
        write(spool, survey, DumpEntry::isLeased);
      }
    } catch (CommandException | QuorateException | UncheckedIOException failed) {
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

  private ExistingKeys existingKeys(Survey survey, boolean onlyWithValue) {
    String first = Objects.requireNonNull(survey.first).keyText();
    String last = Objects.requireNonNull(survey.last).keyText();
    return new ExistingKeys(client, first, last, onlyWithValue);
  }

  /** An export that has left out the values can look like one of empty values. */
  private void warnOfErasedValues(Spool spool, Survey survey) throws CommandException {
    ExistingKeys withValue = existingKeys(survey, /* onlyWithValue= */ true);
    long now = System.currentTimeMillis();
    Survey erasing = new Survey();
    spool.forEach(
        entry -> {
          if (entry.hasEmptyValue() && entry.millisLeft(now) > 0 && withValue.contains(entry)) {
            erasing.visit(entry);
          }
        });
    if (erasing.first != null) {
      tally.warnOfErasedValues(erasing.keys, erasing.first);
    }
  }

  private void write(Spool spool, Survey survey, Predicate<DumpEntry> selected)
      throws CommandException {
    ExistingKeys existing = existingKeys(survey, /* onlyWithValue= */ false);
    spool.forEach(
        entry -> {
          if (!selected.test(entry)) {
            return;
          }
          if (entry.millisLeft(System.currentTimeMillis()) <= 0) {
            tally.add(Tally.Count.EXPIRED, 1);
            if (entry.lostRevision() != null && existing.contains(entry)) {
              replaced.onEnded(entry);
            }
          } else if (ifAbsent && entry.deleted()) {
            tally.add(Tally.Count.SKIPPED_DELETES, 1);
          } else if (ifAbsent && existing.contains(entry)) {
            tally.add(Tally.Count.EXISTING, 1);
          } else if (dryRun) {
            tally.onWritten(entry);
          } else {
            writer.add(entry);
          }
          tally.onProcessed(++processed, survey.keys);
        });
    writer.flush();
  }
}
