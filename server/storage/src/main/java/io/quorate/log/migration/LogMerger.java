package io.quorate.log.migration;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.CheckpointEntries;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Entry;
import io.quorate.log.migration.LocalizedNames.LogView;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the logs that several starts left in one directory, see {@link LocalizedNames} and {@link
 * LogsByStart}. Each start began with an empty state. Of two logs with the same history, the longer
 * contains the shorter. If a node that led on its own began a new history, the older log's entries
 * are added to the newer state, except for keys that this state already has.
 */
public final class LogMerger {

  private static final Logger LOG = LoggerFactory.getLogger(LogMerger.class);

  /** The file with the complete merged state. Once it exists, the logs are no longer needed. */
  static final String JOINED = "joined";

  /** Where the log after the merged state begins, as after a restore. */
  private static final long POSITION = 1;

  /** The final name of {@link #JOINED}, once the merged logs are deleted. */
  static final String JOINED_NAME = Snapshots.name(POSITION);

  /** Prefix of unreadable files, which are kept but ignored. */
  private static final String SET_ASIDE = "unread-";

  /**
   * The logs whose file names use one digit script.
   *
   * @param logs oldest first, without those that a later one includes
   * @param alone whether there is only one log
   */
  private record LogGroup(List<LogView> logs, boolean alone, long changedMillis) {}

  private final Storage storage;
  private final DirectoryIdentity identity;

  private LogMerger(Storage storage, DirectoryIdentity identity) {
    this.storage = storage;
    this.identity = identity;
  }

  /**
   * Leaves the directory with one log, or with only a snapshot. A merge that is interrupted at any
   * point can be repeated.
   */
  public static void merge(Storage storage, DirectoryIdentity identity)
      throws RefusedException, CorruptionException, IOException {
    LogMerger directory = new LogMerger(storage, identity);
    if (!storage.list().contains(JOINED)) {
      List<LogGroup> found = new ArrayList<>();
      for (LogView log : LocalizedNames.logs(storage)) {
        found.add(directory.scan(log));
      }
      if (found.size() == 1 && found.get(0).alone()) {
        return;
      }
      found.sort(Comparator.comparing(LogGroup::changedMillis));
      List<LogView> logs = found.stream().flatMap(each -> each.logs().stream()).toList();
      directory.write(directory.mergeAll(logs));
      LOG.info("{}: merged the logs of several starts into one", storage.name());
    }
    for (String file : storage.list()) {
      String canonical = LocalizedNames.canonical(file);
      if (SegmentFormat.isName(canonical) || Snapshots.isName(canonical)) {
        storage.delete(file);
      }
    }
    storage.fsyncDirectory();
    storage.rename(JOINED, JOINED_NAME);
    storage.fsyncDirectory();
  }

  /**
   * Reads the log of the last start, then those of earlier ones. Earlier files that cannot be read
   * are set aside.
   */
  private LogGroup scan(LogView log) throws RefusedException, CorruptionException, IOException {
    LogsByStart starts = LogsByStart.of(log, identity.incarnation());
    long changedMillis = changedMillis(starts.newest());
    if (starts.earlier().isEmpty() && starts.broken().isEmpty()) {
      return new LogGroup(List.of(log), true, changedMillis);
    }
    NodeState newest = replayed(starts.newest());
    for (LogView broken : starts.broken()) {
      setAside(broken, "the beginning of this log is missing");
    }
    Deque<LogView> logs = new ArrayDeque<>(List.of(starts.newest()));
    List<StateHead> heads = new ArrayList<>(List.of(newest.head()));
    boolean alone = true;
    Deque<LogView> unread = new ArrayDeque<>(starts.earlier());
    while (!unread.isEmpty()) {
      LogView earlier = unread.removeFirst();
      try {
        if (newest.incoming().isInProgress()) {
          throw new RefusedException("a later start was receiving a snapshot");
        }
        StateHead head = read(earlier).head();
        alone = false;
        if (heads.stream().noneMatch(later -> subsumes(later, head))) {
          heads.add(head);
          logs.addFirst(earlier);
        }
      } catch (CorruptionException | RefusedException unreadable) {
        List<String> snapshots = Snapshots.list(earlier);
        if (snapshots.size() < earlier.list().size() && !snapshots.isEmpty()) {
          unread.addFirst(earlier.only(snapshots)); // without its log it may be complete
          earlier = earlier.only(earlier.list().stream().filter(SegmentFormat::isName).toList());
        }
        setAside(earlier, String.valueOf(unreadable.getMessage()));
      }
    }
    return new LogGroup(List.copyOf(logs), alone, changedMillis);
  }

  private static boolean subsumes(StateHead later, StateHead earlier) {
    return descendsFrom(later.epochState(), earlier.epochState())
        && later.appliedVersion() >= earlier.appliedVersion();
  }

  private void setAside(LogView log, String reason) throws IOException {
    for (Map.Entry<String, String> name : log.names().entrySet()) {
      String aside = SET_ASIDE + name.getKey();
      for (int suffix = 2; storage.list().contains(aside); suffix++) {
        aside = SET_ASIDE + suffix + "-" + name.getKey();
      }
      storage.rename(name.getValue(), aside);
      LOG.warn("{}: a file of an earlier start is kept as {}: {}", storage.name(), aside, reason);
    }
    storage.fsyncDirectory();
  }

  private NodeState mergeAll(List<LogView> oldestFirst)
      throws RefusedException, CorruptionException, IOException {
    NodeState merged = read(oldestFirst.get(0));
    for (LogView next : oldestFirst.subList(1, oldestFirst.size())) {
      merged = mergeStates(merged, read(next));
    }
    merged.attach(Disk.NONE); // only this drops the tombstones that were collected
    return merged;
  }

  private static long changedMillis(StoredFiles log) throws IOException {
    long newest = 0;
    for (String file : log.list()) {
      newest = Math.max(newest, log.modifiedMillis(file));
    }
    return newest;
  }

  private NodeState read(LogView log) throws RefusedException, CorruptionException, IOException {
    NodeState state = replayed(log);
    if (state.incoming().isInProgress()) {
      throw new RefusedException(
          storage.name() + " has logs of several starts, and one of them was receiving a snapshot");
    }
    return state;
  }

  private NodeState replayed(LogView log) throws CorruptionException, IOException {
    NodeState state = new NodeState(1);
    if (log.localized() && log.list().stream().noneMatch(SegmentFormat::isName)) {
      replaySnapshot(log, state);
    } else {
      new Recovery(log, identity.incarnation(), state.replay()).run(/* sealed= */ 0);
    }
    return state;
  }

  /**
   * Replays a snapshot that has no log. Its newest version may be that of an entry, not of its
   * head.
   */
  private void replaySnapshot(LogView log, NodeState state)
      throws CorruptionException, IOException {
    Replay replay = state.replay();
    for (String file : Snapshots.list(log)) {
      Snapshots.read(log, file, identity.incarnation(), new Recovery.SnapshotReplay(replay));
    }
    if (state.epochState().ledBySelf()) {
      long newest = state.head().lastVersion();
      for (Map.Entry<Key, Entry> entry : state.store().entries()) {
        if (entry.getValue().epoch() == state.epochState().leadership().epoch()) {
          newest = Math.max(newest, entry.getValue().version());
        }
      }
      for (long version = state.head().lastVersion() + 1; version <= newest; version++) {
        replay.skipped(version);
      }
    }
  }

  private NodeState mergeStates(NodeState older, NodeState newer) {
    Leadership votedFor =
        older.votedFor().epoch() > newer.votedFor().epoch() ? older.votedFor() : newer.votedFor();
    boolean newerIsAhead = newer.appliedVersion() >= older.appliedVersion();
    NodeState state = newer;
    if (newer.isUninitialised()
        || (descendsFrom(older.epochState(), newer.epochState()) && !newerIsAhead)) {
      state = older;
    } else if (newer.epochState().ledBySelf()
        && (older.epochState().ledBySelf() || isRestored(older))
        && !descendsFrom(newer.epochState(), older.epochState())) {
      addOlderEntries(older, newer, votedFor);
    }
    if (votedFor.epoch() > state.votedFor().epoch()) {
      state.replay().voted(votedFor);
    }
    return state;
  }

  /**
   * Whether the state was restored from a snapshot file and its node has not led or followed since.
   */
  private static boolean isRestored(NodeState state) {
    return !state.isUninitialised() && state.membership() == null;
  }

  /** Whether the history of {@code epochState} includes the leadership of {@code other}. */
  private static boolean descendsFrom(EpochState epochState, EpochState other) {
    return epochState.leadership().equals(other.leadership())
        || epochState.ancestors().stream()
            .anyMatch(ancestor -> ancestor.leadership().equals(other.leadership()));
  }

  /**
   * Adds the older entries as writes of a new leadership, so that no other node assumes that it
   * already has them.
   */
  private void addOlderEntries(NodeState older, NodeState newer, Leadership votedFor) {
    long version = newer.head().lastVersion();
    long epoch = votedFor.epoch() + 1;
    Replay replay = newer.replay();
    replay.entered(
        new EpochState(
            new Leadership(epoch, identity.incarnation()), version, true, true, List.of()));
    for (Map.Entry<Key, Entry> entry : older.store().entries()) {
      Key key = entry.getKey();
      if (!entry.getValue().isTombstone() && newer.store().newest(key) == null) {
        version++;
        Mutation write = entry.getValue().toMutation(key);
        replay.stored(new Mutation(key, write.value(), epoch, version, write.attributes()));
      }
    }
  }

  private void write(NodeState state) throws CorruptionException, IOException {
    var head =
        new SnapshotFile.Head(
            identity.incarnation(), identity.minWriteQuorum(), POSITION, state.head(), List.of());
    var writer = new SnapshotFile.Writer(head);
    String unfinished = JOINED + Storage.UNFINISHED;
    try (StorageFile out = storage.create(unfinished)) {
      long offset = append(out, writer, 0);
      Iterator<Mutation> entries = new CheckpointEntries(state.head(), state.store());
      while (entries.hasNext()) {
        if (writer.add(entries.next())) {
          offset = append(out, writer, offset);
        }
      }
      out.write(writer.end(0), offset);
      out.fsync();
    }
    Snapshots.read(storage, unfinished, identity.incarnation(), Snapshots.VERIFY_ONLY);
    storage.rename(unfinished, JOINED);
    storage.fsyncDirectory();
  }

  private static long append(StorageFile out, SnapshotFile.Writer writer, long offset)
      throws IOException {
    int bytes = writer.bytes().remaining();
    out.write(writer.bytes(), offset);
    return offset + bytes;
  }
}
