package io.quorate.log.recovery;

import io.quorate.core.data.Mutation;
import io.quorate.log.record.RecordFormat;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SealedSegments.Sealed;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.segment.SegmentReader;
import io.quorate.log.segment.SparseSegmentWriter;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Frees the space of abandoned {@link InstallAttempts} if the disk has too little left for the
 * snapshot that would replace the log. Each full segment is replaced atomically, and the log is
 * valid with any subset of them replaced.
 *
 * <p>Compaction must precede the replay. A state that still had the removed entries could
 * acknowledge a write on their account.
 */
public final class LogCompaction {

  /**
   * A segment with entries to remove.
   *
   * @param attempt the number of the attempt in which the segment begins
   */
  private record Candidate(Sealed segment, int attempt, long dispensableBytes) {}

  private final Storage storage;
  private final long incarnation;
  private final InstallAttempts attempts;

  /** The position of the snapshot. Records before it keep their places. */
  private final long from;

  /** The number of the attempt that the last record read belongs to. */
  private int attempt;

  private LogCompaction(Storage storage, long incarnation, InstallAttempts attempts, long from) {
    this.storage = storage;
    this.incarnation = incarnation;
    this.attempts = attempts;
    this.from = from;
  }

  /**
   * Compacts the log of a locked directory, if that is necessary.
   *
   * @param sealed a position that the log is known to have reached on the disk
   * @return how many bytes of records were removed
   * @throws CorruptionException if the log is damaged. No file is changed in that case
   */
  public static long run(Storage storage, long incarnation, long sealed, int segmentBytes)
      throws CorruptionException, IOException {
    long spaceForSnapshot = storage.usableBytes() - 2L * segmentBytes;
    if (spaceForSnapshot >= Recovery.fileBytes(storage)) {
      return 0;
    }
    var attempts = new InstallAttempts();
    Recovery.Result found = new Recovery(storage, incarnation, attempts).run(sealed);
    SnapshotFile.Summary snapshot = found.snapshot();
    if (spaceForSnapshot >= (snapshot == null ? 0 : snapshot.bytes()) + attempts.growthBytes()) {
      return 0;
    }
    long from = snapshot == null ? 0 : snapshot.head().position();
    return new LogCompaction(storage, incarnation, attempts, from).compact(found);
  }

  private long compact(Recovery.Result found) throws IOException {
    List<Candidate> candidates = candidates(found.full());
    if (candidates.isEmpty() || !deleteUnused(found)) {
      return 0;
    }
    // The segment that keeps the least needs the least space, and frees some for the next one.
    candidates.sort(Comparator.comparingLong(Candidate::dispensableBytes).reversed());
    long removedBytes = 0;
    for (Candidate candidate : candidates) {
      if (replace(candidate)) {
        removedBytes += candidate.dispensableBytes();
      }
    }
    return removedBytes;
  }

  private List<Candidate> candidates(List<Sealed> segments) throws IOException {
    List<Candidate> candidates = new ArrayList<>();
    for (Sealed segment : segments) {
      int first = attempt;
      long dispensableBytes = filter(segment, (records, index, position) -> {});
      if (dispensableBytes > 0) {
        candidates.add(new Candidate(segment, first, dispensableBytes));
      }
    }
    return candidates;
  }

  /** Records move within their segment, so no snapshot but the one in use may point into them. */
  private boolean deleteUnused(Recovery.Result found) throws IOException {
    try {
      storage.fsyncDirectory();
      for (List<String> files : List.of(found.empty(), found.obsolete())) {
        for (String file : files) {
          storage.delete(file);
        }
      }
      storage.fsyncDirectory();
      return true;
    } catch (NoSpaceException full) {
      return false;
    }
  }

  /** The new name becomes durable with the {@link TailRepair}, before any record is appended. */
  private boolean replace(Candidate candidate) throws IOException {
    Sealed segment = candidate.segment();
    String name = SegmentFormat.name(segment.number());
    String unfinished = name + Storage.UNFINISHED;
    try {
      try (StorageFile file = storage.create(unfinished)) {
        var writer = new SparseSegmentWriter(file, segment.number(), first(segment), incarnation);
        attempt = candidate.attempt();
        filter(segment, (records, index, position) -> writer.add(records, index));
        writer.finish(segment.end());
      }
      storage.rename(unfinished, name);
      return true;
    } catch (NoSpaceException full) {
      try {
        storage.delete(unfinished);
      } catch (NoSpaceException stillFull) {
        // The tail repair tries again.
      }
      return false;
    }
  }

  /** Passes on the records that must stay, and returns the size of the others. */
  private long filter(Sealed segment, SegmentReader.RecordVisitor kept) throws IOException {
    long[] dispensableBytes = {0};
    try (StorageFile file = storage.openToRead(SegmentFormat.name(segment.number()))) {
      var groups = new GroupFormat(incarnation);
      var reader =
          new SegmentReader(
              segment.number(), file, groups, first(segment), SegmentFormat.HEADER_BYTES);
      reader.visit(
          (records, index, position) -> {
            if (position >= from && RecordFormat.beginsInstall(records, index)) {
              attempt++;
            }
            Mutation entry = RecordFormat.snapshotMutation(records, index);
            if (entry != null && attempts.isDispensable(attempt, entry)) {
              dispensableBytes[0] += RecordFormat.sizeBytes(records, index);
            } else {
              kept.visit(records, index, position);
            }
          });
      // Padding must not hide records that have become unreadable since the recovery read them.
      if (reader.position() != segment.end()) {
        throw changed(segment);
      }
    }
    return dispensableBytes[0];
  }

  private long first(Sealed segment) throws IOException {
    try (StorageFile file = storage.openToRead(SegmentFormat.name(segment.number()))) {
      Long first = SegmentFormat.firstPosition(file, segment.number(), incarnation);
      if (first == null) {
        throw changed(segment);
      }
      return first;
    }
  }

  private static IOException changed(Sealed segment) {
    return new IOException(SegmentFormat.name(segment.number()) + " changed while it was read");
  }
}
