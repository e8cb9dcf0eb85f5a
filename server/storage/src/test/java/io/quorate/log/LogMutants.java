package io.quorate.log;

import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults planted in the log. */
final class LogMutants {

  private LogMutants() {}

  /** Each fault breaks a promise of the log, and only the check of a promise can catch it. */
  @SuppressWarnings("StringConcatToTextBlock") // each line as in the source
  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "records count as persisted before the fsync",
            Invariant.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "if (isFsyncDue(now)) { segments.fsync(); } reportPersisted();",
            "if (segments.written() > persisted) { persisted = segments.written(); "
                + "listener.persisted(persisted); } if (isFsyncDue(now)) { segments.fsync(); }"),
        Mutant.of(
            "the log continues after a failure",
            Invariant.FAILURE_IS_FINAL,
            "GroupCommit.java",
            List.of(
                "if (failure.get() != null) {",
                "if (persisted < 0) {",
                "through > persisted && failure.get() == null",
                "through > persisted")),
        Mutant.of(
            "verify does not read the log",
            Invariant.VERIFY,
            "Verify.java",
            "log(starts.newest(), identity, sealed)",
            "\"a clean end\""),
        Mutant.of(
            "report: verify takes a torn end for a clean one",
            Invariant.VERIFY,
            "Verify.java",
            "found.droppedBytes() == 0",
            "found.droppedBytes() >= 0"),
        Mutant.of(
            "report: a healthy log fails",
            Invariant.FAILS_ONLY_AFTER_A_FAULT,
            "GroupCommit.java",
            "closing = true;",
            "fail(new IOException(\"planted\"));"),
        Mutant.of(
            "report: a log with queued records is full",
            Invariant.FULL_ONLY_WITHOUT_SPACE,
            "Log.java",
            "return commit.hasFailed() || deletedFile",
            "return queue.position() > commit.persisted() || commit.hasFailed() || deletedFile"),
        Mutant.of(
            "report: a snapshot is aborted if the log has grown meanwhile",
            Invariant.SNAPSHOTS_COMPLETE,
            "SnapshotTask.java",
            "through = log.position();",
            "through = log.position(); if (through > head.position()) { abort(); }"),
        new Mutant(
            "report: neither the groups nor the status record the fsynced position",
            Invariant.BIT_ROT_IS_DETECTED.name(),
            List.of(
                new Mutant.Edit("Log.java", "segments.fsynced(),", "0,"),
                new Mutant.Edit(
                    "SegmentWriter.java",
                    "segment.offset(), written, fsynced);",
                    "segment.offset(), written, 0);"))),
        Mutant.of(
            "FSYNC=always does not fsync",
            Invariant.ACCEPTED_RECORDS_FIT,
            "GroupCommit.java",
            "case ALWAYS -> true;",
            "case ALWAYS -> false;"),
        Mutant.of(
            "a promise to other nodes counts as persisted before its fsync",
            Invariant.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "if (segments.fsynced() < Math.max(fsyncRequestedThrough, fsyncBarrier)) {",
            "if (segments.fsynced() < fsyncRequestedThrough) {"),
        Mutant.of(
            "a vote does not require an fsync",
            Invariant.PERSISTED_IS_KEPT,
            "Log.java",
            "commit.requireFsync(queue.position()); queue.append(records -> "
                + "records.voted(leadership));",
            "queue.append(records -> records.voted(leadership));"),
        Mutant.of(
            "entering an epoch does not require an fsync",
            Invariant.PERSISTED_IS_KEPT,
            "Log.java",
            "commit.requireFsync(queue.position()); queue.append(records -> "
                + "records.entered(entered));",
            "queue.append(records -> records.entered(entered));"),
        Mutant.of(
            "the mutations of a write are records of their own",
            Invariant.A_PREFIX,
            "RecordWriter.java",
            "    GrowableBuffer record ="
                + " begin(RecordFormat.Type.STORED_TOGETHER).i32(write.size());\n"
                + "    write.forEach(record::mutation);\n"
                + "    end();\n",
            "    write.forEach(this::stored);\n"),
        Mutant.of(
            "a failed fsync is retried",
            Invariant.ACCEPTED_RECORDS_FIT,
            "GroupCommit.java",
            "    if (failure.compareAndSet(null, cause)) {\n      listener.failed(cause);\n    }",
            "    if (hasFailed()) {\n      listener.failed(cause);\n    }"),
        Mutant.of(
            "a failed fsync is treated as successful",
            Invariant.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "segment().file().fsync();",
            "try { segment().file().fsync(); } catch (IOException ignored) { // planted\n }"),
        Mutant.of(
            "groups are not rewritten after an fsync on a full disk",
            Invariant.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "rewriteUnsynced(segment());",
            ""),
        Mutant.of(
            "records count as persisted after an fsync failed on a full disk",
            Invariant.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "fsync.kind() == Fsync.Kind.ALWAYS || segments.hasFailedFsync()",
            "fsync.kind() == Fsync.Kind.ALWAYS && !segments.hasFailedFsync()"),
        Mutant.of(
            "an unrepaired tail counts as persisted",
            Invariant.TAIL_IS_CUT,
            "GroupCommit.java",
            "if (tryRepair()) { persisted = repair.position(); }",
            "tryRepair(); persisted = repair.position();"),
        Mutant.of(
            "a failed write is treated as successful",
            Invariant.STARTS,
            "SegmentWriter.java",
            "output.write(segment, group);",
            "try { output.write(segment, group); } catch (IOException "
                + "ignored) { // planted\n }"),
        Mutant.of(
            "a direct write does not read the start of its first block",
            Invariant.STARTS,
            "GroupWriter.java",
            "tailEnd != segment.offset()",
            "tailEnd < NONE"),
        Mutant.of(
            "a direct write repeats the wrong tail",
            Invariant.STARTS,
            "GroupWriter.java",
            "buffer.put(0, buffer, end - nextTailBytes, nextTailBytes);",
            ""),
        Mutant.of(
            "a direct write ends within a block",
            Invariant.FAILS_ONLY_AFTER_A_FAULT,
            "GroupWriter.java",
            "buffer.slice(0, end + padding)",
            "buffer.slice(0, end)"),
        Mutant.of(
            "the directory is not fsynced after a segment is created",
            Invariant.PERSISTED_IS_KEPT,
            "PreallocatedSegment.java",
            "storage.fsyncDirectory();",
            ""),
        Mutant.of(
            "the directory is not fsynced after a snapshot is renamed",
            Invariant.STARTS,
            "SnapshotTask.java",
            "storage.fsyncDirectory();",
            ""),
        Mutant.of(
            "the directory is not fsynced before obsolete files are deleted",
            Invariant.STARTS,
            "TailRepair.java",
            "storage.fsyncDirectory();",
            ""),
        Mutant.of(
            "the checksum of a group is not checked",
            Invariant.A_PREFIX,
            "GroupFormat.java",
            "return group.getInt(index + CRC) == checksum(group, index, size, segment, "
                + "offset);",
            "return size > 0;"),
        Mutant.of(
            "a torn end is not truncated before the log resumes",
            Invariant.TAIL_IS_CUT,
            "TailRepair.java",
            "Zeros.write(file, last.offset(), last.tornEnd());",
            ""),
        Mutant.of(
            "recovered data is not fsynced",
            Invariant.PERSISTED_IS_KEPT,
            "TailRepair.java",
            "file.fsync();",
            ""),
        Mutant.of(
            "recovery does not rewrite the pages of a failed fsync",
            Invariant.STARTS,
            "TailRepair.java",
            "rewrite(file, last.unsyncedFrom(), last.offset());",
            ""),
        Mutant.of(
            "a snapshot is renamed before it is fsynced",
            Invariant.STARTS,
            "SnapshotTask.java",
            "out.fsync();\n    out.close();",
            "out.close();"),
        Mutant.of(
            "a snapshot does not wait for the log",
            Invariant.STARTS,
            "SnapshotTask.java",
            "return Phase.FSYNCING_LOG;",
            "    return Phase.NAMING;"),
        Mutant.of(
            "segments are deleted before their snapshot is verified",
            Invariant.STARTS,
            "SnapshotTask.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    log.segments().segments().dropBefore(head.position(), () -> true);\n"),
        Mutant.of(
            "older snapshots are deleted before the new one is verified",
            Invariant.STARTS,
            "SnapshotTask.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    for (String older : Snapshots.list(storage)) {\n"
                + "      storage.delete(older);\n"
                + "    }\n"),
        Mutant.of(
            "a segment that the snapshot needs is deleted",
            Invariant.STARTS,
            "SealedSegments.java",
            "full.getFirst().end() <= position",
            "full.getFirst().end() <= position + 300"),
        Mutant.of(
            "capacity is not checked",
            Invariant.ACCEPTED_RECORDS_FIT,
            "Log.java",
            "return Math.max(0, capacity.bytes() - (queue.position() - capacity.written()) "
                + "- reserve);",
            "return capacity.bytes() < 0 ? reserve : Long.MAX_VALUE;"),
        Mutant.of(
            "queued records use no capacity",
            Invariant.ACCEPTED_RECORDS_FIT,
            "Log.java",
            "capacity.bytes() - (queue.position() - capacity.written()) - reserve",
            "capacity.bytes() - reserve"),
        Mutant.of(
            "preallocation is not retried after a full disk",
            Invariant.RESUMES_AFTER_FULL_DISK,
            "PreallocatedSegment.java",
            "return full && nowNanos - retryAtNanos < 0;",
            "return full;"),
        Mutant.of(
            "a log that was refused its spare segment is only busy",
            Invariant.BUSY_LOG_GAINS_CAPACITY,
            "SegmentWriter.java",
            "!writable || spare.wasRefused()",
            "!writable"),
        Mutant.of(
            "a log that is full although it has a spare segment is not polled",
            Invariant.RESUMES_AFTER_FULL_DISK,
            "GroupCommit.java",
            "next = Math.min(next, DISK_FULL_RETRY_NANOS);",
            ""),
        Mutant.of(
            "a log stays full after its spare segment is allocated",
            Invariant.FULL_ONLY_WITHOUT_SPACE,
            "PreallocatedSegment.java",
            "full = false;",
            ""),
        Mutant.of(
            "a disk too full for the spare segment fails the log",
            Invariant.FULL_IS_NO_FAILURE,
            "PreallocatedSegment.java",
            "discard(); full = true; retryAtNanos = nowNanos + RETRY_NANOS;",
            "discard(); throw noSpace;"),
        Mutant.of(
            "a full segment is not fsynced",
            Invariant.STARTS,
            "SegmentWriter.java",
            "fsyncWritten(); long minBytes",
            "long minBytes"),
        Mutant.of(
            "a group does not record the fsynced position",
            Invariant.BIT_ROT_IS_DETECTED,
            "SegmentWriter.java",
            "segment.offset(), written, fsynced);",
            "segment.offset(), written, 0);"),
        Mutant.of(
            "the end of a full segment is not compared",
            Invariant.A_PREFIX,
            "Recovery.java",
            "    if (next.first() == reader.position()) {",
            "    if (next.first() >= reader.position()) {"),
        Mutant.of(
            "the bytes after the last valid group are not scanned",
            Invariant.BIT_ROT_IS_DETECTED,
            "Recovery.java",
            "rest.laterFsynced() > reader.position()",
            "rest.laterFsynced() > Long.MAX_VALUE - 1"),
        Mutant.of(
            "a damaged header is mistaken for an unused segment",
            Invariant.BIT_ROT_IS_DETECTED,
            "Recovery.java",
            "if (headless != null) {",
            "if (headless != null && headers.isEmpty()) {"),
        Mutant.of(
            "recovery ignores the seal",
            Invariant.SEALED_IS_KEPT,
            "Recovery.java",
            "last != null && position < sealed",
            "last != null && sealed < 0"),
        Mutant.of(
            "a clean stop does not seal the log",
            Invariant.SEALED_IS_KEPT,
            "GroupCommit.java",
            "closing = true;",
            "requestFsync(Long.MAX_VALUE);"),
        Mutant.of(
            "the log thread does not wake up to seal",
            Invariant.SEALED_IS_KEPT,
            "GroupCommit.java",
            "nextNanos(now), nanosUntilSeal(now)",
            "nextNanos(now), NOTHING_TO_DO"),
        Mutant.of(
            "the seal is not fsynced",
            Invariant.SEALED_IS_KEPT,
            "LogSeal.java",
            "out.fsync();",
            ""),
        Mutant.of(
            "the seal is written before the log is fsynced",
            Invariant.STARTS,
            "GroupCommit.java",
            "segments.fsync(); seal.advance(segments.fsynced());",
            "seal.advance(segments.written()); segments.fsync();"),
        Mutant.of(
            "an idle log is sealed again and again",
            Invariant.IDLE_LOG_RESTS,
            "LogSeal.java",
            "position >= end",
            "position > end"),
        Mutant.of(
            "the fsync interval is ignored",
            Invariant.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "case INTERVAL -> now - segments.unsyncedSinceNanos() >= fsync.intervalNanos();",
            "case INTERVAL -> false;"),
        Mutant.of(
            "the newest snapshot is read unchecked",
            Invariant.REPLAY_ORDER,
            "Recovery.java",
            "try { readable = Snapshots.read(storage, file, incarnation, "
                + "Snapshots.VERIFY_ONLY);",
            "      try {\n"
                + "        readable = Snapshots.read(storage, file, incarnation, new"
                + " SnapshotReplay(replay));"));
  }
}
