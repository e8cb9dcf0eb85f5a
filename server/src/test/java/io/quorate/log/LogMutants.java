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
            "persisted before the force",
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
            "persisted without a force",
            Promise.ROOM,
            "GroupCommit.java",
            "case ALWAYS -> true;",
            "case ALWAYS -> false;"),
        Mutant.of(
            "a promise to other nodes is persisted before the force",
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "if (segments.forced() < Math.max(wanted, promised)) {",
            "if (segments.forced() < wanted) {"),
        Mutant.of(
            "a grant is no promise",
            Promise.PERSISTED_IS_KEPT,
            "Log.java",
            "    commit.promise(queue.position());\n"
                + "    queue.tell(records -> records.granted(leadership));",
            "    queue.tell(records -> records.granted(leadership));"),
        Mutant.of(
            "an epoch entered is no promise",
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
            "a failed force is tried again",
            Promise.ROOM,
            "GroupCommit.java",
            "    if (failure.compareAndSet(null, cause)) {\n      listener.failed(cause);\n    }",
            "    if (hasFailed()) {\n      listener.failed(cause);\n    }"),
        Mutant.of(
            "a failed force is taken for done",
            Promise.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "    segment().file().force();\n",
            "    try {\n"
                + "      segment().file().force();\n"
                + "    } catch (IOException ignored) {\n"
                + "      // planted\n"
                + "    }\n"),
        Mutant.of(
            "what a force found no room for is not written again",
            Promise.PERSISTED_IS_KEPT,
            "SegmentWriter.java",
            "      writeAgain(segment());\n",
            ""),
        Mutant.of(
            "what a force found no room for is persisted",
            Promise.PERSISTED_IS_KEPT,
            "GroupCommit.java",
            "fsync.kind() == Fsync.Kind.ALWAYS || segments.isDoubtful()",
            "fsync.kind() == Fsync.Kind.ALWAYS && !segments.isDoubtful()"),
        Mutant.of(
            "what could not be mended is persisted",
            Promise.TAIL_IS_CUT,
            "GroupCommit.java",
            "    if (tryMend()) {\n      persisted = end.position();\n    }\n",
            "    tryMend();\n    persisted = end.position();\n"),
        Mutant.of(
            "a failed write is taken for done",
            Promise.STARTS,
            "SegmentWriter.java",
            "    segment.file().write(group, segment.place());\n",
            "    try {\n"
                + "      segment.file().write(group, segment.place());\n"
                + "    } catch (IOException ignored) {\n"
                + "      // planted\n"
                + "    }\n"),
        Mutant.of(
            "the directory is not forced after a segment is made",
            Promise.PERSISTED_IS_KEPT,
            "Spare.java",
            "        storage.forceDirectory();\n",
            ""),
        Mutant.of(
            "the directory is not forced after a snapshot got its name",
            Promise.STARTS,
            "SnapshotRun.java",
            "    storage.forceDirectory();\n",
            ""),
        Mutant.of(
            "the directory is not forced before what is left over goes",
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
            "a torn end is not cut before the log goes on",
            Promise.TAIL_IS_CUT,
            "Mending.java",
            "      Zeros.write(file, last.place(), last.tornEnd());\n",
            ""),
        Mutant.of(
            "what was read at the start is not forced",
            Promise.PERSISTED_IS_KEPT,
            "Mending.java",
            "      file.force();\n",
            ""),
        Mutant.of(
            "what a failed force left is not written again",
            Promise.STARTS,
            "Mending.java",
            "      rewrite(file, last.unforcedFrom(), last.place());\n",
            ""),
        Mutant.of(
            "a snapshot gets its name before it is forced",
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
            "segments go before their snapshot is proven",
            Promise.STARTS,
            "SnapshotRun.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    log.segments().segments().dropBefore(head.position());\n"),
        Mutant.of(
            "older snapshots go before the new one is proven",
            Promise.STARTS,
            "SnapshotRun.java",
            "    append(out, writer.end(through));\n",
            "    append(out, writer.end(through));\n"
                + "    for (String older : Snapshots.list(storage)) {\n"
                + "      storage.delete(older);\n"
                + "    }\n"),
        Mutant.of(
            "a segment goes that the snapshot needs",
            Promise.STARTS,
            "Segments.java",
            "full.getFirst().end() <= position",
            "full.getFirst().end() <= position + 300"),
        Mutant.of(
            "room is not checked",
            Promise.ROOM,
            "Log.java",
            "return Math.max(0, room.bytes() - (queue.position() - room.written()) - reserve);",
            "return room.bytes() < 0 ? reserve : Long.MAX_VALUE;"),
        Mutant.of(
            "what is queued takes no room",
            Promise.ROOM,
            "Log.java",
            "room.bytes() - (queue.position() - room.written()) - reserve",
            "room.bytes() - reserve"),
        Mutant.of(
            "room for the spare is not looked for again",
            Promise.ROOM_COMES_BACK,
            "Spare.java",
            "return full && nowNanos - retryAtNanos < 0;",
            "return full;"),
        Mutant.of(
            "no room for the spare is a failure",
            Promise.FULL_IS_NO_FAILURE,
            "Spare.java",
            "discard(); full = true; retryAtNanos = nowNanos + RETRY_NANOS;", "discard(); throw noRoom;"),
        Mutant.of(
            "a full segment is not forced",
            Promise.STARTS,
            "SegmentWriter.java",
            "    forceWritten();\n    long least",
            "    long least"),
        Mutant.of(
            "a group does not tell what was forced",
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
            "what is behind the last sound group is not looked at",
            Promise.ROT_IS_SEEN,
            "Recovery.java",
            "rest.laterForced() > reader.position()",
            "rest.laterForced() > Long.MAX_VALUE - 1"),
        Mutant.of(
            "a broken header is taken for an unused segment",
            Promise.ROT_IS_SEEN,
            "Recovery.java",
            "if (headless != null) {",
            "if (headless != null && headers.isEmpty()) {"),
        Mutant.of(
            "the interval is forgotten",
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
