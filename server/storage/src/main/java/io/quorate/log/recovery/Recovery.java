package io.quorate.log.recovery;

import io.quorate.core.data.Mutation;
import io.quorate.core.state.Replay;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SealedSegments;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.segment.SegmentReader;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a data directory without changing it: first the newest readable snapshot, then the log from
 * its position on.
 *
 * <p>A segment is full and fsynced before the next one gets a header, and each group records how
 * far the log was fsynced before it. So damage in a segment that has a successor, or before the
 * fsynced position of a later group or of the seal, affects data that was already on the disk: that
 * is corruption. Damage after that is a write that a crash interrupted, and is dropped.
 */
public final class Recovery {

  /**
   * The result of a recovery scan.
   *
   * @param snapshot null if there is none
   * @param full segments before the last, beginning with the one that has the snapshot's position
   * @param last null if the log has no segment yet
   * @param obsolete files that can be deleted once their replacements are on the disk
   * @param empty files without data: unfinished ones, and segments created ahead of time
   */
  public record Result(
      SnapshotFile.@Nullable Summary snapshot,
      List<SealedSegments.Sealed> full,
      @Nullable LastSegment last,
      long position,
      long records,
      List<String> obsolete,
      List<String> empty) {

    public long entries() {
      return snapshot == null ? 0 : snapshot.entries();
    }
  }

  /**
   * The last segment.
   *
   * @param offset offset after the segment's last valid group
   * @param unsyncedFrom offset from which the bytes may never have been fsynced
   * @param tornEnd offset after the last byte to drop; the end of the last valid group if there is
   *     none
   */
  public record LastSegment(long number, long offset, long unsyncedFrom, long tornEnd) {
    public long droppedBytes() {
      return tornEnd - offset;
    }

    /** The file and offset where the valid data ends. */
    String location() {
      return SegmentFormat.name(number) + ", byte " + offset;
    }
  }

  private record Header(long number, long first) {}

  private final StoredFiles storage;
  private final long incarnation;
  private final Replay replay;
  private final GroupFormat groups;
  private final List<String> obsolete = new ArrayList<>();
  private final List<String> empty = new ArrayList<>();
  private final List<SealedSegments.Sealed> full = new ArrayList<>();
  private long records;

  public Recovery(StoredFiles storage, long incarnation, Replay replay) {
    this.storage = storage;
    this.incarnation = incarnation;
    this.replay = replay;
    this.groups = new GroupFormat(incarnation);
  }

  /** The size of all segments and snapshots in a directory. */
  public static long fileBytes(Storage storage) throws IOException {
    long bytes = 0;
    for (String name : storage.list()) {
      if (SegmentFormat.isName(name) || Snapshots.isName(name)) {
        try (StorageFile file = storage.openToRead(name)) {
          bytes += file.sizeBytes();
        }
      }
    }
    return bytes;
  }

  /**
   * Replays the snapshot and the log.
   *
   * @param sealed a position that the log is known to have reached on the disk
   */
  public Result run(long sealed) throws CorruptionException, IOException {
    for (String file : storage.list()) {
      if (file.endsWith(Storage.UNFINISHED)) {
        empty.add(file);
      }
    }
    SnapshotFile.@Nullable Summary snapshot = snapshot();
    long from = snapshot == null ? 0 : snapshot.head().position();
    List<Header> headers = headers(from);
    if (headers.isEmpty()) {
      if (from < sealed || (snapshot != null && snapshot.through() > 0)) {
        throw missing(from);
      }
      return new Result(snapshot, full, null, from, 0, obsolete, empty);
    }
    LastSegment last = null;
    long position = headers.get(0).first();
    for (int i = 0; i < headers.size(); i++) {
      Header header = headers.get(i);
      Header next = i + 1 < headers.size() ? headers.get(i + 1) : null;
      try (StorageFile file = storage.openToRead(SegmentFormat.name(header.number()))) {
        SegmentReader reader =
            new SegmentReader(
                header.number(), file, groups, header.first(), SegmentFormat.HEADER_BYTES);
        reader.replay(from, replay);
        records += reader.records();
        position = reader.position();
        if (next == null) {
          last = last(header, reader);
        } else {
          checkNext(header, reader, next);
          full.add(new SealedSegments.Sealed(header.number(), position, reader.fileBytes()));
        }
      }
    }
    if (snapshot != null && position < snapshot.through()) {
      throw new CorruptionException(
          SegmentFormat.name(headers.get(headers.size() - 1).number()),
          last == null ? 0 : last.offset(),
          "the log ends before records that the snapshot includes");
    }
    if (last != null && position < sealed) {
      throw new CorruptionException(
          SegmentFormat.name(last.number()),
          last.offset(),
          "the data is damaged or missing, and the log was sealed after it");
    }
    return new Result(snapshot, full, last, position, records, obsolete, empty);
  }

  private SnapshotFile.@Nullable Summary snapshot() throws CorruptionException, IOException {
    CorruptionException unreadable = null;
    SnapshotFile.@Nullable Summary readable = null;
    for (String file : Snapshots.list(storage)) {
      if (readable != null) {
        obsolete.add(file);
        continue;
      }
      try {
        readable = Snapshots.read(storage, file, incarnation, Snapshots.VERIFY_ONLY);
      } catch (CorruptionException error) {
        if (unreadable == null) {
          unreadable = error;
        }
        obsolete.add(file);
      }
    }
    if (unreadable != null && !reachesBack(readable)) {
      throw unreadable;
    }
    if (readable != null) {
      String file = Snapshots.name(readable.head().position());
      Snapshots.read(storage, file, incarnation, new SnapshotReplay(replay));
    }
    return readable;
  }

  /**
   * Whether the log reaches back to the snapshot, or to the beginning if there is no snapshot. In
   * the latter case an unreadable snapshot at position 0 makes it incomplete, as the state did not
   * begin empty.
   */
  private boolean reachesBack(SnapshotFile.@Nullable Summary snapshot) throws IOException {
    if (snapshot == null && obsolete.contains(Snapshots.name(0))) {
      return false;
    }
    long from = snapshot == null ? 0 : snapshot.head().position();
    for (String file : storage.list()) {
      if (SegmentFormat.isName(file)) {
        try (StorageFile segment = storage.openToRead(file)) {
          Long first =
              SegmentFormat.firstPosition(segment, SegmentFormat.number(file), incarnation);
          if (first != null && first <= from) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** The headers of the segments in use, beginning with the one that has the position. */
  private List<Header> headers(long from) throws CorruptionException, IOException {
    List<Header> headers = new ArrayList<>();
    String headless = null;
    for (String name : storage.list().stream().filter(SegmentFormat::isName).sorted().toList()) {
      long number = SegmentFormat.number(name);
      try (StorageFile file = storage.openToRead(name)) {
        Long first = SegmentFormat.firstPosition(file, number, incarnation);
        if (first != null && first <= from) {
          headers.forEach(older -> obsolete.add(SegmentFormat.name(older.number())));
          headers.clear();
        }
        if (first != null) {
          headers.add(new Header(number, first));
        } else if (new SegmentReader(number, file, groups, 0, SegmentFormat.HEADER_BYTES)
                .scanTail()
                .laterGroup()
            >= 0) {
          if (headless == null) {
            headless = name;
          }
        } else {
          empty.add(name);
        }
      }
    }
    if (headless != null) {
      throw new CorruptionException(
          headless, 0, "the header is damaged, and valid records follow it");
    }
    if (!headers.isEmpty() && headers.get(0).first() > from) {
      throw missing(from);
    }
    return headers;
  }

  private static CorruptionException missing(long from) {
    return new CorruptionException("segment-*", 0, "no segment has the log's position " + from);
  }

  private static void checkNext(Header header, SegmentReader reader, Header next)
      throws CorruptionException {
    if (next.first() == reader.position()) {
      return;
    }
    if (next.number() != header.number() + 1) {
      throw new CorruptionException(
          SegmentFormat.name(header.number() + 1),
          0,
          "the segment is missing, although later segments exist");
    }
    throw damaged(header.number(), reader.offset());
  }

  private static CorruptionException damaged(long segment, long offset) {
    return new CorruptionException(
        SegmentFormat.name(segment), offset, "the data is damaged, and valid records follow it");
  }

  private LastSegment last(Header header, SegmentReader reader)
      throws CorruptionException, IOException {
    SegmentReader.Tail rest = reader.scanTail();
    if (rest.laterFsynced() > reader.position()) {
      throw damaged(header.number(), reader.offset());
    }
    return new LastSegment(header.number(), reader.offset(), reader.unsyncedFrom(), rest.end());
  }

  /** Replays a snapshot. */
  public record SnapshotReplay(Replay replay) implements SnapshotFile.Visitor {

    @Override
    public void head(SnapshotFile.Head head) {
      replay.head(head.state());
    }

    @Override
    public void entry(Mutation mutation) {
      replay.checkpointEntry(mutation);
    }
  }
}
