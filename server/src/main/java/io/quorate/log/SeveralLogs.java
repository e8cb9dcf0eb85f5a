package io.quorate.log;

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
import io.quorate.log.ForeignDigits.Named;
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
 * Merges the logs that several starts have left in one directory, see {@link ForeignDigits} and
 * {@link LogsByStart}. Each start began with an empty state. Of two logs with the same history, the
 * longer one has all of the other. Where a node that led on its own began a new history, the older
 * log's entries are added to the newer state, except for keys that it already has.
 */
final class SeveralLogs {

  private static final Logger LOG = LoggerFactory.getLogger(SeveralLogs.class);

  /** The merged state, complete: once this file is there, the logs are no longer needed. */
  static final String JOINED = "joined";

  /** Where the log after the merged state begins, as after a {@link Restore}. */
  private static final long POSITION = 1;

  /** The final name of {@link #JOINED}, once the merged logs are deleted. */
  static final String JOINED_NAME = Snapshots.name(POSITION);

  /** Files with this prefix are left alone. */
  private static final String SET_ASIDE = "unread-";

  /**
   * The logs whose names have the digits of one language.
   *
   * @param logs oldest first, without those that a later one includes
   * @param alone whether there is only one log
   */
  private record Found(List<Named> logs, boolean alone, long changedMillis) {}

  private final Storage storage;
  private final DataDirectory.Identity identity;

  private SeveralLogs(Storage storage, DataDirectory.Identity identity) {
    this.storage = storage;
    this.identity = identity;
  }

  /**
   * Leaves the directory with one log, or with only a snapshot. If it is interrupted at any point,
   * it can be repeated.
   */
  static void join(Storage storage, DataDirectory.Identity identity)
      throws RefusedException, CorruptionException, IOException {
    SeveralLogs directory = new SeveralLogs(storage, identity);
    if (!storage.list().contains(JOINED)) {
      List<Found> found = new ArrayList<>();
      for (Named log : ForeignDigits.logs(storage)) {
        found.add(directory.found(log));
      }
      if (found.size() == 1 && found.get(0).alone()) {
        return;
      }
      found.sort(Comparator.comparing(Found::changedMillis));
      List<Named> logs = found.stream().flatMap(each -> each.logs().stream()).toList();
      directory.write(directory.state(logs));
      LOG.info("{}: merged the logs of several starts into one", storage.name());
    }
    for (String file : storage.list()) {
      String proper = ForeignDigits.proper(file);
      if (SegmentFormat.isName(proper) || Snapshots.isName(proper)) {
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
  private Found found(Named log) throws RefusedException, CorruptionException, IOException {
    LogsByStart starts = LogsByStart.of(log, identity.incarnation());
    long changedMillis = changedMillis(starts.newest());
    if (starts.earlier().isEmpty() && starts.broken().isEmpty()) {
      return new Found(List.of(log), true, changedMillis);
    }
    NodeState newest = replayed(starts.newest());
    for (Named broken : starts.broken()) {
      setAside(broken, "the beginning of this log is gone");
    }
    Deque<Named> logs = new ArrayDeque<>(List.of(starts.newest()));
    List<StateHead> heads = new ArrayList<>(List.of(newest.head()));
    boolean alone = true;
    Deque<Named> unread = new ArrayDeque<>(starts.earlier());
    while (!unread.isEmpty()) {
      Named earlier = unread.removeFirst();
      try {
        if (newest.incoming().isArriving()) {
          throw new RefusedException("a later start was being sent a snapshot");
        }
        StateHead head = read(earlier).head();
        alone = false;
        if (heads.stream().noneMatch(later -> hasAllOf(later, head))) {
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
    return new Found(List.copyOf(logs), alone, changedMillis);
  }

  private static boolean hasAllOf(StateHead later, StateHead earlier) {
    return tells(later.epochState(), earlier.epochState())
        && later.appliedVersion() >= earlier.appliedVersion();
  }

  private void setAside(Named log, String why) throws IOException {
    for (Map.Entry<String, String> name : log.names().entrySet()) {
      String aside = SET_ASIDE + name.getKey();
      for (int more = 2; storage.list().contains(aside); more++) {
        aside = SET_ASIDE + more + "-" + name.getKey();
      }
      storage.rename(name.getValue(), aside);
      LOG.warn("{}: a file of an earlier start is kept as {}: {}", storage.name(), aside, why);
    }
    storage.fsyncDirectory();
  }

  private NodeState state(List<Named> oldestFirst)
      throws RefusedException, CorruptionException, IOException {
    NodeState joined = read(oldestFirst.get(0));
    for (Named next : oldestFirst.subList(1, oldestFirst.size())) {
      joined = joined(joined, read(next));
    }
    joined.attach(Disk.NONE); // only this drops the tombstones that were collected
    return joined;
  }

  private static long changedMillis(StoredFiles log) throws IOException {
    long newest = 0;
    for (String file : log.list()) {
      newest = Math.max(newest, log.changedMillis(file));
    }
    return newest;
  }

  private NodeState read(Named log) throws RefusedException, CorruptionException, IOException {
    NodeState state = replayed(log);
    if (state.incoming().isArriving()) {
      throw new RefusedException(
          storage.name() + " has logs of several starts, and one was being sent a snapshot");
    }
    return state;
  }

  private NodeState replayed(Named log) throws CorruptionException, IOException {
    NodeState state = new NodeState(1);
    if (log.inOwnDigits() && log.list().stream().noneMatch(SegmentFormat::isName)) {
      tellSnapshot(log, state);
    } else {
      new Recovery(log, identity.incarnation(), state.replay()).run();
    }
    return state;
  }

  /**
   * Replays a snapshot that has no log. Its newest version may be that of an entry, not of its
   * head.
   */
  private void tellSnapshot(Named log, NodeState state) throws CorruptionException, IOException {
    Replay replay = state.replay();
    for (String file : Snapshots.list(log)) {
      Snapshots.read(log, file, identity.incarnation(), new Recovery.SnapshotReplay(replay));
    }
    if (state.epochState().own()) {
      long newest = state.head().lastVersion();
      for (Map.Entry<Key, Entry> held : state.store().entries()) {
        if (held.getValue().epoch() == state.epochState().leadership().epoch()) {
          newest = Math.max(newest, held.getValue().version());
        }
      }
      for (long version = state.head().lastVersion() + 1; version <= newest; version++) {
        replay.skipped(version);
      }
    }
  }

  private NodeState joined(NodeState older, NodeState newer) {
    Leadership granted =
        older.votedFor().epoch() > newer.votedFor().epoch() ? older.votedFor() : newer.votedFor();
    boolean further = newer.appliedVersion() >= older.appliedVersion();
    NodeState state = newer;
    if (newer.isUninitialised() || (tells(older.epochState(), newer.epochState()) && !further)) {
      state = older;
    } else if (newer.epochState().own()
        && (older.epochState().own() || isRestored(older))
        && !tells(newer.epochState(), older.epochState())) {
      add(older, newer, granted);
    }
    if (granted.epoch() > state.votedFor().epoch()) {
      state.replay().voted(granted);
    }
    return state;
  }

  /** Whether it was restored from a snapshot file and has not led or followed since. */
  private static boolean isRestored(NodeState state) {
    return !state.isUninitialised() && state.membership() == null;
  }

  /** Whether the other's epoch is in this one's history. */
  private static boolean tells(EpochState epochState, EpochState other) {
    return epochState.leadership().equals(other.leadership())
        || epochState.ancestors().stream()
            .anyMatch(ancestor -> ancestor.leadership().equals(other.leadership()));
  }

  /**
   * Adds the older entries as writes of a new leadership, so that no other node believes it has
   * them already.
   */
  private void add(NodeState older, NodeState newer, Leadership granted) {
    long version = newer.head().lastVersion();
    long epoch = granted.epoch() + 1;
    Replay replay = newer.replay();
    replay.entered(
        new EpochState(
            new Leadership(epoch, identity.incarnation()), version, true, true, List.of()));
    for (Map.Entry<Key, Entry> held : older.store().entries()) {
      Key key = held.getKey();
      if (!held.getValue().isTombstone() && newer.store().newest(key) == null) {
        version++;
        Mutation write = held.getValue().toMutation(key);
        replay.stored(new Mutation(key, write.value(), epoch, version, write.attributes()));
      }
    }
  }

  private void write(NodeState state) throws CorruptionException, IOException {
    var head =
        new SnapshotFile.Head(identity.incarnation(), identity.floor(), POSITION, state.head());
    var writer = new SnapshotFile.Writer(head);
    String unfinished = JOINED + DataDirectory.UNFINISHED;
    try (StorageFile out = storage.create(unfinished)) {
      long place = append(out, writer, 0);
      Iterator<Mutation> entries = new CheckpointEntries(state.head(), state.store());
      while (entries.hasNext()) {
        if (writer.add(entries.next())) {
          place = append(out, writer, place);
        }
      }
      out.write(writer.end(0), place);
      out.fsync();
    }
    Snapshots.read(storage, unfinished, identity.incarnation(), Snapshots.NOBODY);
    storage.rename(unfinished, JOINED);
    storage.fsyncDirectory();
  }

  private static long append(StorageFile out, SnapshotFile.Writer writer, long place)
      throws IOException {
    int bytes = writer.bytes().remaining();
    out.write(writer.bytes(), place);
    return place + bytes;
  }
}
