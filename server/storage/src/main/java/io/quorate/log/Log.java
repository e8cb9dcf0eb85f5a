package io.quorate.log;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.CheckpointEntries;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Store;
import io.quorate.log.directory.ClockRecord;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.directory.Quarantine;
import io.quorate.log.migration.RestoredSlots;
import io.quorate.log.record.RecordQueue;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.recovery.RecoverySummary;
import io.quorate.log.recovery.TailRepair;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.SnapshotScheduler;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's journal on its disk. Appending only adds a record to memory; {@link #drain} writes and
 * fsyncs. The log has no threads of its own, see {@link LogThreads}.
 *
 * <pre>
 *   thread             calls
 *   the event loop     the methods of {@link Disk}, beginSnapshot, snapshotDue, captureLogEnd
 *   the log thread     drain, await
 *   a snapshot thread  SnapshotTask.step
 *   any                counts, wake
 * </pre>
 */
public final class Log implements Disk {

  /** Is notified of progress and failure, on the thread that calls {@link #drain}. */
  public interface Listener {

    /** All records up to this position are persisted, as {@link Fsync} defines it. */
    void persisted(long position);

    /**
     * A write or an fsync failed. Nothing more is reported as persisted, even if later writes
     * succeed: the state of the disk is unknown, and the process should exit. Called once, on any
     * of the log's threads.
     */
    void failed(IOException cause);
  }

  private final DataDirectory directory;
  private final LogSettings settings;
  private final LongSupplier nanoTime;
  private final RecordQueue queue;
  private final SegmentWriter segments;
  private final LogSeal seal;
  private final GroupCommit commit;
  private final SnapshotScheduler plan;
  private final DiskSpace space;

  /** A file of the directory that something else has deleted; null while none is known. */
  private volatile @Nullable String deletedFile;

  private volatile long damagedDirectories;

  /** The size of the segments when {@link #drain} last measured the free space. */
  private long measuredLogBytes;

  private final AtomicLong snapshotBytesWritten = new AtomicLong();

  /** Creates a log without reading or writing anything. Call {@link #replay} next. */
  public Log(
      DataDirectory directory, LogSettings settings, LongSupplier nanoTime, Listener listener) {
    this.directory = directory;
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.queue = new RecordQueue((int) Math.min(settings.segmentBytes(), settings.queueBytes()));
    this.plan = new SnapshotScheduler(settings.snapshotBytes());
    this.segments = new SegmentWriter(directory, settings, nanoTime, plan::nextBytes);
    this.seal = new LogSeal(directory.storage(), directory.incarnation());
    this.commit = new GroupCommit(segments, seal, settings.fsync(), nanoTime, listener, queue);
    this.space =
        new DiskSpace(directory.storage(), settings, () -> segments.logBytes() + plan.bytes());
  }

  /**
   * Replays the stored state, truncates a torn end, and makes the log ready for new records. Must
   * be called once, before any other method. Afterwards {@link #position} is the end of the
   * replayed log, all of which is fsynced and persisted; on a full disk, that happens once space is
   * free.
   *
   * @param progress counts the bytes read
   * @throws CorruptionException when data that was on the disk is lost or damaged. No file is
   *     changed in that case
   */
  public RecoverySummary replay(Replay replay, ReadProgress progress)
      throws CorruptionException, IOException {
    StoredFiles files = progress.counting(storage());
    long sealed = LogSeal.read(storage(), directory.incarnation());
    Recovery.Result found = new Recovery(files, directory.incarnation(), replay).run(sealed);
    damagedDirectories = Quarantine.count(storage());
    queue.resume(found.position());
    found.full().forEach(segments.segments()::add);
    SnapshotFile.Summary snapshot = found.snapshot();
    if (snapshot != null) {
      plan.completed(snapshot);
    }
    commit.resume(new TailRepair(storage(), found));
    space.measure();
    return RecoverySummary.of(found);
  }

  /**
   * Brings the directory of an earlier release, and the state that was replayed from it, to {@link
   * DataDirectory#FORMAT}. Call it after {@link #replay}, and before anything is appended.
   */
  public void migrate(NodeState state) throws IOException {
    if (RestoredSlots.drop(directory.format(), state)) {
      // A snapshot cannot describe a transfer that is under way. The leader starts that again.
      state.incoming().abandon();
      beginSnapshot(state.head(), state.store()).complete();
    }
    directory.raiseFormat();
  }

  /**
   * Writes and fsyncs all appended records, and reports them. One thread at a time.
   *
   * @return nanoseconds until the next call is due, unless more is appended; 0 means at once
   */
  public long drain() {
    long nextNanos = commit.drain();
    // Under load, several segments can fill between two periodic measurements.
    if (segments.logBytes() != measuredLogBytes) {
      measuredLogBytes = segments.logBytes();
      space.measure();
    }
    return nextNanos;
  }

  /**
   * Whether the log has grown so much that it should be replaced by a snapshot.
   *
   * @param uncountedBytes the part of the log that a snapshot would not free
   */
  public boolean snapshotDue(long uncountedBytes) {
    return deletedFile == null
        && plan.isDue(queue.position() - uncountedBytes, nanoTime.getAsLong());
  }

  /**
   * Begins a snapshot of the current state, at the end of the log. Called on the appending thread,
   * when no other snapshot is in progress and no leader's snapshot is being installed. The snapshot
   * may also include entries that are stored while it is written.
   */
  public SnapshotTask beginSnapshot(StateHead head, Store store) {
    return beginSnapshot(head, new CheckpointEntries(head, store));
  }

  SnapshotTask beginSnapshot(StateHead state, Iterator<Mutation> entries) {
    var head =
        new SnapshotFile.Head(
            directory.incarnation(),
            directory.minWriteQuorum(),
            queue.position(),
            state,
            List.of());
    plan.begun(segments.segments().bytes());
    return new SnapshotTask(this, head, entries);
  }

  /** The disk space for a snapshot of the store, with a margin for headers and the last block. */
  long snapshotFileBytes(Store store) {
    long entryBytes = store.encodedBytes();
    return entryBytes + SnapshotFile.chunkHeaderBytes(entryBytes) + settings.reserveBytes();
  }

  LogSettings settings() {
    return settings;
  }

  long nanoTime() {
    return nanoTime.getAsLong();
  }

  Storage storage() {
    return directory.storage();
  }

  RecordQueue queue() {
    return queue;
  }

  SegmentWriter segments() {
    return segments;
  }

  GroupCommit commit() {
    return commit;
  }

  SnapshotScheduler scheduler() {
    return plan;
  }

  /**
   * Looks for files that something else has deleted. From the first one on, the log has no
   * capacity, but still reports the records that it has. Any thread.
   *
   * @return {@link #deletedFile()}
   */
  public @Nullable String checkFiles() {
    if (damagedDirectories > 0) {
      recountDamaged();
    }
    if (deletedFile == null) {
      // A node starts without these two files.
      String missing = storage().missingFile(Set.of(ClockRecord.FILE, LogSeal.FILE));
      if (missing != null) {
        deletedFile = missing;
        directory.stopStoring();
      }
    }
    return deletedFile;
  }

  private void recountDamaged() {
    try {
      damagedDirectories = Quarantine.count(storage());
    } catch (IOException unknown) {
      // The last count stands until the next check.
    }
  }

  /** The name of a file that something else has deleted, or null. Any thread. */
  public @Nullable String deletedFile() {
    return deletedFile;
  }

  /** Fails the log, so that nothing more is reported as persisted. Any thread. */
  public void abandon() {
    commit.fail(new IOException("the log was abandoned"));
  }

  @Override
  public boolean isLost() {
    return deletedFile != null;
  }

  /** The free space of the disk. */
  public DiskSpace space() {
    return space;
  }

  /** Sizes and positions for the status. Any thread. */
  public LogCounts counts() {
    return new LogCounts(
        segments.logBytes(),
        plan.version(),
        plan.bytes(),
        queue.position(),
        commit.persisted(),
        segments.fsynced(),
        segments.fsyncs(),
        damagedDirectories);
  }

  /** Whether the {@link Quarantine} has files that nobody has deleted yet. */
  public boolean hasDamagedFiles() {
    return damagedDirectories > 0;
  }

  /**
   * Persists and seals all appended records, and closes the directory. Called on the log's thread.
   */
  public void close() throws IOException {
    commit.close();
    seal.close();
    segments.close();
    directory.close();
  }

  @Override
  public long persisted() {
    return commit.persisted();
  }

  @Override
  public long position() {
    return queue.position();
  }

  void onSnapshotWritten(int bytes) {
    snapshotBytesWritten.addAndGet(bytes);
  }

  /** Positions count bytes. */
  @Override
  public long unpersistedBytes() {
    return position() - persisted();
  }

  @Override
  public long backgroundBytesWritten() {
    return snapshotBytesWritten.get() + segments.preallocatedBytes();
  }

  /** The {@link #capacityBytes}, or 0 while the queue is full. One write may cross its limit. */
  @Override
  public long freeBytes() {
    return isQueueFull() ? 0 : capacityBytes();
  }

  private boolean isQueueFull() {
    long unpersistedBytes = queue.position() - commit.persisted();
    return Math.max(unpersistedBytes, queue.retainedBytes()) >= settings.queueBytes();
  }

  /**
   * Capacity of the segments for mutations, in bytes as counted by {@link Mutation#sizeBytes},
   * which overestimates their size in the log.
   */
  public long capacityBytes() {
    if (commit.hasFailed() || deletedFile != null) {
      return 0;
    }
    SegmentWriter.Capacity capacity = segments.capacity();
    long reserve = settings.reserveBytes();
    return Math.max(0, capacity.bytes() - (queue.position() - capacity.written()) - reserve);
  }

  @Override
  public boolean isFull() {
    return commit.hasFailed()
        || deletedFile != null
        || (segments.capacity().full() && !waitsOnlyForQueue());
  }

  /** Whether the rest of the capacity becomes free bytes again once the queue is persisted. */
  private boolean waitsOnlyForQueue() {
    return isQueueFull() && capacityBytes() > 0;
  }

  /** Appends a mutation, which must fit in {@link #freeBytes}. */
  @Override
  public void stored(Mutation mutation) {
    queue.append(records -> records.stored(mutation));
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    queue.append(records -> records.storedBatch(write));
  }

  @Override
  public void skipped(long version) {
    queue.append(records -> records.skipped(version));
  }

  @Override
  public void voted(Leadership leadership) {
    commit.requireFsync(queue.position());
    queue.append(records -> records.voted(leadership));
  }

  @Override
  public void tombstonesCollected(long tombstoneFloor) {
    queue.append(records -> records.tombstonesCollected(tombstoneFloor));
  }

  @Override
  public void installStarted(SnapshotHead head) {
    queue.append(records -> records.installStarted(head));
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    queue.append(records -> records.snapshotMutation(mutation));
  }

  @Override
  public void switchedToInPlace() {
    queue.append(records -> records.switchedToInPlace());
  }

  @Override
  public void chunkReceived(int number) {
    queue.append(records -> records.chunkReceived(number));
  }

  @Override
  public void installed() {
    queue.append(records -> records.installed());
  }

  @Override
  public void entered(EpochState entered) {
    commit.requireFsync(queue.position());
    queue.append(records -> records.entered(entered));
  }

  @Override
  public void membership(Membership membership) {
    commit.requireFsync(queue.position());
    queue.append(records -> records.membership(membership));
  }
}
