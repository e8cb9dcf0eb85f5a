package io.quorate.log;

import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults in the log's bookkeeping that its own assertions stop, before any promise is broken. */
final class AssertionMutants {

  private AssertionMutants() {}

  static List<Mutant> all() {
    return List.of(
        stoppedBy(
            "only written records are persisted",
            "assertion: a resumed log reports more than it has",
            new Mutant.Edit(
                "GroupCommit.java",
                "persisted = repair.position();",
                "persisted = repair.position() + 1_000_000;")),
        stoppedBy(
            "only written records are fsynced",
            "assertion: an fsync covers more than is written",
            new Mutant.Edit("SegmentWriter.java", "fsynced = written;", "fsynced = written + 1;")),
        stoppedBy(
            "only appended records are written",
            "assertion: group headers count as records",
            new Mutant.Edit("SegmentWriter.java", "written += bytes;", "written += size;")),
        stoppedBy(
            "a taken record is written once, or waits",
            "assertion: records that wait for space are dropped",
            new Mutant.Edit(
                "GroupCommit.java",
                "if (!unwritten.hasRemaining()) { unwritten = NO_RECORDS;",
                "{ unwritten = NO_RECORDS;")),
        stoppedBy(
            "taken records are released before the next",
            "assertion: written records keep their memory",
            new Mutant.Edit("RecordQueue.java", "retainedFrom += draining.size();", "")),
        stoppedBy(
            "a group ends within its segment",
            "assertion: a group is sized without its header",
            new Mutant.Edit(
                "SegmentWriter.java",
                "fittingBytes(records, segment.freeBytes() - GroupFormat.HEADER_BYTES)",
                "fittingBytes(records, segment.freeBytes())")),
        stoppedBy(
            "the fsynced offset is in this segment",
            "assertion: a new segment keeps the fsynced offset of the last",
            new Mutant.Edit(
                "SegmentWriter.java", "fsyncedOffset = SegmentFormat.HEADER_BYTES;", "")),
        stoppedBy(
            "zeros end with the segment",
            "assertion: preallocation overshoots",
            new Mutant.Edit(
                "PreallocatedSegment.java",
                "Math.min(sizeBytes, filledBytes + maxBytes)",
                "filledBytes + maxBytes")),
        stoppedBy(
            "only remaining segments count towards the size",
            "assertion: a deleted segment still counts",
            new Mutant.Edit("SealedSegments.java", "bytes -= segment.sizeBytes();", "")));
  }

  private static Mutant stoppedBy(String invariant, String name, Mutant.Edit edit) {
    return new Mutant(
        name,
        IllegalStateException.class.getName() + ": invariant violated: " + invariant,
        List.of(edit));
  }
}
