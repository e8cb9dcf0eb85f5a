package io.quorate.admin.backup.past;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.Marks;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WritesFile;
import io.quorate.command.Progress;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Checks the folder of a continuous backup, and finds the moments that it covers. */
public final class FolderCheck {

  /**
   * Moments without a gap.
   *
   * @param gap why they do not continue the previous ones; empty for the first
   */
  private record Covered(String gap, Revision from, long fromMillis, Revision to, long toMillis) {}

  private final Catalog catalog;
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<Covered> covered = new ArrayList<>();
  private final long nowMillis = System.currentTimeMillis();

  /** Why the writes after the last covered moment have no base; empty if there are none. */
  private String lastGap = "";

  /** Checks what the catalog shows. */
  public FolderCheck(Catalog catalog) {
    this.catalog = catalog;
    problems.addAll(catalog.problems());
    for (RecordedRun run : catalog.runs()) {
      if (!covered.isEmpty() && lastGap.isEmpty()) {
        lastGap = run.gap();
      }
      if (!run.bases().isEmpty()) {
        cover(run);
      }
    }
    // A file that cannot be read is no sign that the backup has failed.
    if (covered.isEmpty() && (problems.isEmpty() || !catalog.hasUnreadable())) {
      problems.add(catalog.folder() + " has no usable base; check that its backup runs");
    }
  }

  private void cover(RecordedRun run) {
    BaseFile first = run.bases().get(0);
    long fromMillis = first.millis();
    try {
      Mark mark = new Marks(run).around(first.version()).after();
      if (mark != null) {
        fromMillis = mark.receivedMillis();
      }
    } catch (DamagedFileException damaged) {
      problems.add(damaged.line());
    }
    long toMillis = run.lastMark().receivedMillis();
    covered.add(new Covered(lastGap, first.base().revision(), fromMillis, run.end(), toMillis));
    lastGap = "";
  }

  /** Also reads every byte. */
  public void readAll(Progress progress) {
    problems.addAll(catalog.replacedBases());
    long total = 0;
    for (RecordedRun run : catalog.runs()) {
      total += run.files().stream().mapToLong(WritesFile::end).sum();
      total += run.bases().stream().mapToLong(base -> base.base().bytes()).sum();
    }
    LongConsumer bytes = progress.ofBytes(total);
    for (RecordedRun run : catalog.runs()) {
      for (int i = 0; i < run.files().size(); i++) {
        DamagedFileException damage = run.damageOf(i);
        if (damage != null) {
          report(damage, run.files().get(i).header().number());
        }
        bytes.accept(run.files().get(i).end());
      }
      for (BaseFile base : run.bases()) {
        try {
          base.verify(bytes);
        } catch (DamagedFileException damaged) {
          report(damaged, base.base().firstFile());
        }
      }
    }
  }

  /** A running backup may delete an expired file while it is checked. */
  private void report(DamagedFileException damage, long number) {
    boolean expired = number < catalog.keptFrom() && damage.isMissing();
    if (!expired) {
      problems.add(damage.line());
    }
  }

  /** Also requires that a restore without a moment would work, which needs a base after a gap. */
  public void requireRestorableEnd() {
    RecordedRun last = catalog.lastRun();
    if (last != null && last.bases().isEmpty() && !covered.isEmpty()) {
      problems.add(
          catalog.folder()
              + " has no usable base for the writes after "
              + last.start()
              + "; check that its backup runs, and see its messages");
    }
  }

  /** Also requires that the latest covered moment is at most this old. False if it is older. */
  public boolean requireMaxAge(Duration maxAge) {
    Long ageMillis = ageMillis();
    if (ageMillis != null && Math.abs(ageMillis) > maxAge.toMillis()) {
      problems.add(
          ageMillis > 0
              ? catalog.folder()
                  + " is "
                  + Times.span(ageMillis)
                  + " behind; check that its backup runs, and reaches the cluster"
              : catalog.folder() + " ends in the future; check the clocks");
      return false;
    }
    return true;
  }

  private @Nullable Long ageMillis() {
    return covered.isEmpty() ? null : nowMillis - covered.get(covered.size() - 1).toMillis();
  }

  /** One line for each problem; none if the folder is sound. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** The covered moments and the gaps between them, one on each line. */
  public List<String> lines(ZoneId zone) {
    List<String> lines = new ArrayList<>();
    for (Covered each : covered) {
      if (!each.gap().isEmpty()) {
        lines.add("gap: " + each.gap());
      }
      lines.add(
          "covers "
              + Times.format(each.fromMillis(), zone)
              + " to "
              + Times.format(each.toMillis(), zone)
              + ", revisions "
              + each.from()
              + " to "
              + each.to());
    }
    if (!lastGap.isEmpty()) {
      lines.add("gap: " + lastGap + "; the writes since then have no base yet");
    }
    return lines;
  }

  public void writeFields(JsonGenerator out) throws IOException {
    Long ageMillis = ageMillis();
    out.writeFieldName("age_ms");
    if (ageMillis == null) {
      out.writeNull();
    } else {
      out.writeNumber(ageMillis);
    }
    out.writeArrayFieldStart("covered");
    for (Covered each : covered) {
      out.writeStartObject();
      out.writeStringField("from", each.from().toString());
      out.writeNumberField("from_ms", each.fromMillis());
      out.writeStringField("to", each.to().toString());
      out.writeNumberField("to_ms", each.toMillis());
      out.writeEndObject();
    }
    out.writeEndArray();
    out.writeArrayFieldStart("gaps");
    for (int i = 0; i < covered.size(); i++) {
      String gap = i + 1 < covered.size() ? covered.get(i + 1).gap() : lastGap;
      if (!gap.isEmpty()) {
        out.writeStartObject();
        out.writeStringField("after", covered.get(i).to().toString());
        out.writeStringField("reason", gap);
        out.writeEndObject();
      }
    }
    out.writeEndArray();
    out.writeFieldName("problems");
    out.writeArray(problems.toArray(String[]::new), 0, problems.size());
  }
}
