package io.quorate.core.story;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Mutation;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.state.CheckpointEntries;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node's disk, which records the calls that it receives and replays them at a restart. */
final class StoryDisk {

  private interface Call {
    void replayTo(Replay replay) throws ReflectiveOperationException;
  }

  private final List<Call> calls = new ArrayList<>();
  private int persisted;

  /** A snapshot on this disk, which replaces the calls before its position. */
  private record Checkpoint(StateHead head, int position, List<Mutation> entries) {}

  private @Nullable Checkpoint checkpoint;

  /** Whether the disk currently persists nothing. */
  boolean stalled;

  /** How long each fsync of a slow disk takes; 0 if the disk is not slow. */
  long fsyncNanos;

  /** The position that the running slow fsync covers, and when that ends. */
  private int fsyncThrough;

  private long fsyncEndNanos;

  /** Whether the log has no capacity, although the disk is not full. */
  boolean busy;

  /** Whether the disk takes no more mutations. */
  boolean full;

  /** Whether the disk has refused space, although the log still has capacity. */
  boolean nearlyFull;

  /** Whether the files were deleted under the running node. */
  boolean lost;

  /** Whether the disk is too full for the cluster identity file. */
  boolean refusesIdentity;

  ClusterIdentity cluster = ClusterIdentity.NONE;

  final long incarnation;

  StoryDisk(long incarnation) {
    this.incarnation = incarnation;
  }

  /** A disk with a backup of the state, as a restore makes it. */
  static StoryDisk restoredFrom(NodeState state, long incarnation) {
    StoryDisk restored = new StoryDisk(incarnation);
    List<Mutation> entries = new ArrayList<>();
    state.store().copy(Long.MAX_VALUE).forEachRemaining(entries::add);
    restored.checkpoint = new Checkpoint(state.head().ofBackup(), 0, entries);
    return restored;
  }

  /** A copy of what is persisted, with this incarnation. */
  StoryDisk copy(long newIncarnation) {
    StoryDisk copy = new StoryDisk(newIncarnation);
    copy.calls.addAll(calls.subList(0, persisted));
    copy.persisted = persisted;
    copy.checkpoint = checkpoint;
    copy.cluster = cluster;
    return copy;
  }

  private boolean storeCluster(ClusterIdentity next) {
    if (!refusesIdentity) {
      cluster = next;
    }
    return !refusesIdentity;
  }

  /** Restores the state of a node from what is persisted, and forgets the rest. */
  NodeState load(long historyBytes) throws ReflectiveOperationException {
    calls.subList(persisted, calls.size()).clear();
    fsyncThrough = persisted;
    NodeState state = new NodeState(historyBytes);
    Replay replay = state.replay();
    int first = 0;
    if (checkpoint != null) {
      replay.head(checkpoint.head());
      checkpoint.entries().forEach(replay::checkpointEntry);
      first = checkpoint.position();
    }
    for (Call call : calls.subList(first, calls.size())) {
      call.replayTo(replay);
    }
    Class<?>[] type = {Disk.class};
    state.attach((Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), type, this::called));
    state.clusterIdentity().attach(cluster, this::storeCluster);
    return state;
  }

  /** Begins a snapshot of the state. The returned task reads the entries and completes it. */
  Runnable beginCheckpoint(NodeState state) {
    Checkpoint begun = new Checkpoint(state.head(), calls.size(), new ArrayList<>());
    CheckpointEntries entries = new CheckpointEntries(begun.head(), state.store());
    return () -> {
      entries.forEachRemaining(begun.entries()::add);
      checkpoint = begun;
    };
  }

  private @Nullable Object called(Object disk, Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "position" -> (long) calls.size();
      case "persisted" -> persisted();
      case "unpersistedBytes", "backgroundBytesWritten" -> 0L;
      case "freeBytes" -> lost || busy || full ? 0L : Long.MAX_VALUE;
      case "isFull" -> lost || full || nearlyFull;
      case "isLost" -> lost;

      default -> {
        calls.add(replay -> method.invoke(replay, arguments));
        yield null;
      }
    };
  }

  long persisted() {
    return persisted;
  }

  int position() {
    return calls.size();
  }

  /** Completes a slow fsync of a stalled disk. */
  void persistThrough(int position) {
    persisted = position;
  }

  /** Runs the fsyncs of a slow disk, and returns whether one has ended. */
  boolean advanceSlowFsync(long nowNanos) {
    boolean ended = fsyncThrough > persisted && nowNanos >= fsyncEndNanos;
    if (ended) {
      persisted = fsyncThrough;
    }
    if (fsyncThrough <= persisted) {
      fsyncThrough = calls.size();
      fsyncEndNanos = nowNanos + fsyncNanos;
    }
    return ended;
  }

  /** Persists all calls unless the disk is stalled, and returns whether any were pending. */
  boolean persist() {
    boolean more = !stalled && persisted < calls.size();
    if (more) {
      persisted = calls.size();
    }
    return more;
  }
}
