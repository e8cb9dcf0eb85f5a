package io.quorate.log;

import io.quorate.log.LogPromiseBroken.Promise;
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
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "      if (isForceDue(now)) {\n        segments.force();\n      }\n      reportPersisted();",
            "      if (segments.written() > persisted) {\n"
                + "        persisted = segments.written();\n"
                + "        listener.persisted(persisted);\n"
                + "      }\n"
                + "      if (isForceDue(now)) {\n"
                + "        segments.force();\n"
                + "      }"),
        Mutant.of(
            "the log continues after a failure",
            Promise.FAILURE_IS_FINAL,
            "GroupCommit.java",
            List.of(
                "if (failure.get() != null) {",
                "if (persisted < 0) {",
                "through > persisted && failure.get() == null",
                "through > persisted")),
        Mutant.of(
            "verify does not read the log",
            Promise.VERIFY,
            "Verify.java",
            "log(starts.newest(), identity)",
            "\"a clean end\""),
        Mutant.of(
            "FSYNC=always does not fsync",
            Promise.ROOM,
            "GroupCommit.java",
            "case ALWAYS -> true;",
            "case ALWAYS -> false;"),
        Mutant.of(
            "a promise to other nodes counts as persisted before its fsync",
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "if (segments.forced() < Math.max(wanted, promised)) {",
            "if (segments.forced() < wanted) {"),
        Mutant.of(
            "a vote does not require an fsync",
            Promise.PERSISTED_IS_KEPT,
            "Log.java",
            "    commit.promise(queue.position());\n"
                + "    queue.tell(records -> records.granted(leadership));",
            "    queue.tell(records -> records.granted(leadership));"),
        Mutant.of(
            "entering an epoch does not require an fsync",
            Promise.PERSISTED_IS_KEPT,
            "Log.java",
            "    commit.promise(queue.position());\n"
                + "    queue.tell(records -> records.entered(entered));",
            "    queue.tell(records -> records.entered(entered));"),
        Mutant.of(
            "the mutations of a write are records of their own",
            Promise.A_PREFIX,
            "RecordWriter.java",
            "    GrowingBytes record ="
                + " begin(RecordFormat.Type.STORED_TOGETHER).i32(write.size());\n"
                + "    write.forEach(record::mutation);\n"
                + "    end();\n",
            "    write.forEach(this::stored);\n"),
        Mutant.of(
            "a failed fsync is retried",
            Promise.ROOM,
            "GroupCommit.java",
            "    if (failure.compareAndSet(null, cause)) {\n      listener.failed(cause);\n    }",
            "    if (hasFailed()) {\n      listener.failed(cause);\n    }"),
        Mutant.of(
            "a failed fsync is treated as successful",
            Promise.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "    segment().file().force();\n",
            "    try {\n"
                + "      segment().file().force();\n"
                + "    } catch (IOException ignored) {\n"
                + "      // planted\n"
                + "    }\n"),
        Mutant.of(
            "groups are not rewritten after an fsync on a full disk",
            Promise.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "      writeAgain(segment());\n",
            ""),
        Mutant.of(
            "records count as persisted after an fsync failed on a full disk",
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "fsync.kind() == Fsync.Kind.ALWAYS || segments.isDoubtful()",
            "fsync.kind() == Fsync.Kind.ALWAYS && !segments.isDoubtful()"),
        Mutant.of(
            "an unrepaired tail counts as persisted",
            Promise.TAIL_IS_CUT,
            "GroupCommit.java",
            "    if (tryMend()) {\n      persisted = end.position();\n    }\n",
            "    tryMend();\n    persisted = end.position();\n"),
        Mutant.of(
            "a failed write is treated as successful",
            Promise.STARTS,
            "SegmentWriter.java",
            "    segment.file().write(group, segment.place());\n",
            "    try {\n"
                + "      segment.file().write(group, segment.place());\n"
                + "    } catch (IOException ignored) {\n"
                + "      // planted\n"
                + "    }\n"),
        Mutant.of(
            "the directory is not fsynced after a segment is created",
            Promise.PERSISTED_IS_KEPT,
            "Spare.java",
            "        storage.forceDirectory();\n",
            ""),
        Mutant.of(
            "the directory is not fsynced after a snapshot is renamed",
            Promise.STARTS,
            "SnapshotRun.java",
            "    storage.forceDirectory();\n",
            ""),
        Mutant.of(
            "the directory is not fsynced before obsolete files are deleted",
            Promise.STARTS,
            "Mending.java",
            "    storage.forceDirectory();\n",
            ""),
        Mutant.of(
            "the checksum of a group is not checked",
            Promise.A_PREFIX,
            "GroupFormat.java",
            "return group.getInt(at + CRC) == checksum(group, at, size, segment, place);",
            "return size > 0;"),
        Mutant.of(
            "a torn end is not truncated before the log resumes",
            Promise.TAIL_IS_CUT,
            "Mending.java",
            "      Zeros.write(file, last.place(), last.tornEnd());\n",
            ""),
        Mutant.of(
            "recovered data is not fsynced",
            Promise.PERSISTED_IS_KEPT,
            "Mending.java",
            "      file.force();\n",
            ""),
        Mutant.of(
            "recovery does not rewrite the pages of a failed fsync",
            Promise.STARTS,
            "Mending.java",
            "      rewrite(file, last.unforcedFrom(), last.place());\n",
            ""),
        Mutant.of(
            "a snapshot is renamed before it is fsynced",
            Promise.STARTS,
            "SnapshotRun.java",
            "    out.force();\n",
            ""),
        Mutant.of(
            "a snapshot does not wait for the log",
            Promise.STARTS,
            "SnapshotRun.java",
            "    return Phase.FORCING_LOG;",
            "    return Phase.NAMING;"),
        Mutant.of(
            "segments are deleted before their snapshot is verified",
            Promise.STARTS,
            "SnapshotRun.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    log.segments().segments().dropBefore(head.position());\n"),
        Mutant.of(
            "older snapshots are deleted before the new one is verified",
            Promise.STARTS,
            "SnapshotRun.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    for (String older : Snapshots.list(storage)) {\n"
                + "      storage.delete(older);\n"
                + "    }\n"),
        Mutant.of(
            "a segment that the snapshot needs is deleted",
            Promise.STARTS,
            "Segments.java",
            "full.getFirst().end() <= position",
            "full.getFirst().end() <= position + 300"),
        Mutant.of(
            "capacity is not checked",
            Promise.ROOM,
            "Log.java",
            "return Math.max(0, room.bytes() - (queue.position() - room.written()) - reserve);",
            "return room.bytes() < 0 ? reserve : Long.MAX_VALUE;"),
        Mutant.of(
            "queued records use no capacity",
            Promise.ROOM,
            "Log.java",
            "room.bytes() - (queue.position() - room.written()) - reserve",
            "room.bytes() - reserve"),
        Mutant.of(
            "preallocation is not retried after a full disk",
            Promise.ROOM_COMES_BACK,
            "Spare.java",
            "return full && nowNanos - retryAtNanos < 0;",
            "return full;"),
        Mutant.of(
            "a disk too full for the spare segment fails the log",
            Promise.FULL_IS_NO_FAILURE,
            "Spare.java",
            "discard(); full = true; retryAtNanos = nowNanos + RETRY_NANOS;", "discard(); throw noRoom;"),
        Mutant.of(
            "a full segment is not fsynced",
            Promise.STARTS,
            "SegmentWriter.java",
            "    forceWritten();\n    long least",
            "    long least"),
        Mutant.of(
            "a group does not record the fsynced position",
            Promise.ROT_IS_SEEN,
            "SegmentWriter.java",
            "segment.place(), written, forced);",
            "segment.place(), written, 0);"),
        Mutant.of(
            "the end of a full segment is not compared",
            Promise.A_PREFIX,
            "Recovery.java",
            "    if (next.first() == reader.position()) {",
            "    if (next.first() >= reader.position()) {"),
        Mutant.of(
            "the bytes after the last valid group are not scanned",
            Promise.ROT_IS_SEEN,
            "Recovery.java",
            "rest.laterForced() > reader.position()",
            "rest.laterForced() > Long.MAX_VALUE - 1"),
        Mutant.of(
            "a damaged header is mistaken for an unused segment",
            Promise.ROT_IS_SEEN,
            "Recovery.java",
            "if (headless != null) {",
            "if (headless != null && headers.isEmpty()) {"),
        Mutant.of(
            "the fsync interval is ignored",
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "case INTERVAL -> now - segments.unforcedSinceNanos() >= fsync.intervalNanos();",
            "case INTERVAL -> false;"),
        Mutant.of(
            "the newest snapshot is read unchecked",
            Promise.REPLAY_ORDER,
            "Recovery.java",
            "      try {\n"
                + "        readable = Snapshots.read(storage, file, incarnation,"
                + " Snapshots.NOBODY);",
            "      try {\n"
                + "        readable = Snapshots.read(storage, file, incarnation, new"
                + " SnapshotReplay(replay));"));
  }
}
