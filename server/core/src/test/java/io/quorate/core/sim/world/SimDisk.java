package io.quorate.core.sim.world;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.LimitCheck;
import io.quorate.core.state.CheckpointEntries;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one incarnation: a log in which everything through {@link #persisted} survives a
 * crash. A shadow state, built only from persisted records, is what the node would recover now.
 */
public final class SimDisk implements Disk {

  /** The stored state is the same under any limits of the process that reads it. */
  private static final long OTHER_LIMIT = 1;

  /** A checkpoint: the state's head, and its entries as they were read somewhat later. */
  private record Checkpoint(StateHead head, long position, List<Mutation> held) {}

  private final SimWorld world;
  private final SimNode node;
  private final NodeState shadow;
  private final Replay toShadow;

  private @Nullable Checkpoint checkpoint;
  private ClusterIdentity cluster = ClusterIdentity.NONE;

  /** The log after {@link #before}. */
  private final List<Consumer<Replay>> records = new ArrayList<>();

  /** The size of each record that is not persisted, oldest first. */
  private final ArrayDeque<Long> unpersistedSizes = new ArrayDeque<>();

  private long unpersistedBytes;
  private long before;
  private long persisted;

  /** Grows with each crash. Whatever was in progress before a crash never completes. */
  private int crashes;

  private boolean fsyncRunning;
  private boolean nextFsyncFails;

  /** How long a slow fsync takes; 0 if the disk is healthy. */
  private long slowNanos;

  private int slowEvery;
  private int fsyncsUntilSlow;
  private boolean wasSlow;
  private boolean wasBusy;

  /** What a full disk has left; unlimited otherwise. */
  private long freeBytes = Long.MAX_VALUE;

  /** The capacity while the log is busy; unlimited otherwise. */
  private long busyBytes = Long.MAX_VALUE;

  private @Nullable Checkpoint pendingCheckpoint;

  /** A complete checkpoint becomes valid once the log is persisted through this position. */
  private long checkpointValidAt;

  SimDisk(SimWorld world, SimNode node) {
    this.world = world;
    this.node = node;
    this.shadow = new NodeState(OTHER_LIMIT);
    this.toShadow = shadow.replay();
  }

  /** The node's state if it crashed now. */
  public NodeState shadow() {
    return shadow;
  }

  @Override
  public long position() {
    return before + records.size();
  }

  @Override
  public long persisted() {
    return persisted;
  }

  @Override
  public long unpersistedBytes() {
    return unpersistedBytes;
  }

  @Override
  public long backgroundBytesWritten() {
    return 0;
  }

  @Override
  public boolean isLost() {
    return false;
  }

  @Override
  public long freeBytes() {
    if (world.load != null && unpersistedBytes >= 2 * world.load.capacity().diskStepBytes()) {
      return 0;
    }
    return Math.min(freeBytes, busyBytes);
  }

  @Override
  public boolean isFull() {
    return freeBytes != Long.MAX_VALUE;
  }

  public void setFreeBytes(long bytes) {
    freeBytes = bytes;
  }

  /** Limits the capacity for this long without making the disk full, unless the log is busy now. */
  public void beBusy(long bytes, long nanos) {
    if (busyBytes == Long.MAX_VALUE) {
      busyBytes = bytes;
      wasBusy = true;
      later(nanos, () -> busyBytes = Long.MAX_VALUE);
    }
  }

  /** From the next fsync on, one in so many takes this long. With 0 ns, none does. */
  public void slowDown(long nanos, int every) {
    slowNanos = nanos;
    slowEvery = every;
    fsyncsUntilSlow = 0;
  }

  /** Whether any fsync was ever made slow. */
  public boolean wasSlow() {
    return wasSlow;
  }

  /** Whether the log was ever made busy. */
  public boolean wasBusy() {
    return wasBusy;
  }

  /** Repairs all faults of the disk. */
  public void repair() {
    slowNanos = 0;
    nextFsyncFails = false;
    freeBytes = Long.MAX_VALUE;
    busyBytes = Long.MAX_VALUE;
  }

  /** Makes the next fsync fail, which crashes the process. */
  public void failNextFsync() {
    nextFsyncFails = true;
  }

  /** Loses everything that is not persisted, or all but the first part of it. */
  void crash() {
    crashes++;
    busyBytes = Long.MAX_VALUE;
    fsyncRunning = false;
    nextFsyncFails = false;
    pendingCheckpoint = null;
    long unpersisted = position() - persisted;
    long survives =
        persisted + (node.random.nextBoolean() ? 0 : node.random.nextLong(unpersisted + 1));
    if (survives > persisted) {
      world.events.record(SimEvent.TORN);
    }
    if (survives < position()) {
      world.events.record(SimEvent.UNPERSISTED_LOST);
      records.subList((int) (survives - before), records.size()).clear();
    }
    persist(survives);
    unpersistedSizes.clear();
    unpersistedBytes = 0;
  }

  /** Replays all that is stored into the state of a new process. */
  NodeState load() {
    NodeState state =
        world.sequenceClients.configure(new NodeState(world.plan.limits().backlogBytes()));
    if (checkpoint != null) {
      world.events.record(SimEvent.RECOVERED_FROM_CHECKPOINT);
    }
    replayInto(state);
    LimitCheck.recovered(world, state.store());
    state.attach(this);
    state.incoming().setBeginListener(() -> beforeInstall(state));
    state.clusterIdentity().attach(cluster, this::storeCluster);
    return state;
  }

  /** What a process would recover if the node crashed now. */
  public NodeState recoverable() {
    var state = new NodeState(world.plan.limits().backlogBytes());
    replayInto(state);
    state.attach(Disk.NONE);
    return state;
  }

  private void replayInto(NodeState state) {
    Replay replay = state.replay(world.plan.limits());
    Checkpoint base = checkpoint;
    if (base != null) {
      replay.head(base.head());
      base.held().forEach(replay::checkpointEntry);
    }
    records.subList(0, (int) (persisted - before)).forEach(each -> each.accept(replay));
  }

  private void beforeInstall(NodeState state) {
    if (state.incoming().wasInterrupted()) {
      beginCheckpoint(state);
    }
  }

  private boolean storeCluster(ClusterIdentity next) {
    if (next.backup() != null || (cluster.isBinding() && !next.equals(cluster))) {
      throw new InvariantViolation(
          InvariantViolation.Invariant.RECOVERY, node + " replaces " + cluster + " by " + next);
    }
    boolean fits = freeBytes == Long.MAX_VALUE;
    if (fits) {
      cluster = next;
    }
    return fits;
  }

  /** Writes a checkpoint in two parts while changes continue. */
  @SuppressWarnings("ReferenceEquality")
  public // compares checkpoints by identity
  void beginCheckpoint(NodeState state) {
    if (state.incoming().isInProgress() || pendingCheckpoint != null) {
      return;
    }
    Checkpoint begun = new Checkpoint(state.head(), position(), new ArrayList<>());
    Iterator<Mutation> entries = new CheckpointEntries(begun.head(), state.store());
    pendingCheckpoint = begun;
    int crashesAtStart = crashes;
    world.timeline.after(
        node.random.nextLong(10 * Plan.MILLI),
        () -> {
          read(entries, begun, world.plan.keys() / 2);
          world.timeline.after(
              node.random.nextLong(10 * Plan.MILLI),
              () -> {
                if (pendingCheckpoint == begun && crashesAtStart == crashes) {
                  read(entries, begun, Long.MAX_VALUE);
                  checkpointValidAt = position();
                  publish();
                }
              });
        });
    checkpointValidAt = Long.MAX_VALUE;
  }

  private static void read(Iterator<Mutation> entries, Checkpoint begun, long maxEntries) {
    while (entries.hasNext() && begun.held().size() < maxEntries) {
      begun.held().add(entries.next());
    }
  }

  private void publish() {
    Checkpoint completed = pendingCheckpoint;
    if (completed != null && persisted >= checkpointValidAt) {
      checkpoint = completed;
      pendingCheckpoint = null;
      records.subList(0, (int) (completed.position() - before)).clear();
      before = completed.position();
      world.tell(observer -> observer.onCheckpoint(node, this));
    }
  }

  private void append(Consumer<Replay> record) {
    append(record, 0);
  }

  private void append(Consumer<Replay> record, long bytes) {
    records.add(record);
    unpersistedSizes.add(bytes);
    unpersistedBytes += bytes;
    if (!fsyncRunning) {
      fsyncRunning = true;
      later(node.random.nextLong(100 * Plan.MICRO), this::fsync);
    }
  }

  /** Appends a record that may remove data held until then. */
  private void appendRemoving(Consumer<Replay> record) {
    append(
        replay -> {
          world.oracle.recordQuorums();
          record.accept(replay);
        });
  }

  private void later(long nanos, Runnable action) {
    int crashesAtStart = crashes;
    world.timeline.after(
        nanos,
        () -> {
          if (crashesAtStart == crashes) {
            action.run();
          }
        });
  }

  private void fsync() {
    if (world.load != null) {
      fsyncStep(world.load.capacity());
      return;
    }
    long through = position();
    later(drawFsyncNanos(), () -> onFsyncDone(through));
  }

  /** A disk of limited bandwidth persists a long queue in steps, as the log does. */
  private void fsyncStep(Capacity capacity) {
    long bytes = 0;
    int count = 0;
    Iterator<Long> sizes = unpersistedSizes.iterator();
    while (sizes.hasNext() && bytes < capacity.diskStepBytes()) {
      bytes += sizes.next();
      count++;
    }
    long through = persisted + count;
    long writeNanos = bytes * Plan.LINK_TIMEOUT_NANOS / capacity.diskBytes();
    later(writeNanos + drawFsyncNanos(), () -> onFsyncDone(through));
  }

  private long drawFsyncNanos() {
    if (slowNanos > 0 && fsyncsUntilSlow == 0) {
      world.events.record(SimEvent.FSYNC_SLOW);
      wasSlow = true;
      fsyncsUntilSlow = slowEvery - 1;
      return slowNanos;
    }
    fsyncsUntilSlow = Math.max(0, fsyncsUntilSlow - 1);
    return 1 + node.random.nextLong(world.plan.persistNanos());
  }

  private void onFsyncDone(long through) {
    if (nextFsyncFails) {
      world.events.record(SimEvent.FSYNC_FAILED);
      world.trace(() -> "n" + node.index + ": fsync failed");
      node.crashAndRestart();
      return;
    }
    persist(through);
    node.run(() -> node.node().onPersisted(through, node.nowNanos()));
    if (position() > through) {
      fsync();
    } else {
      fsyncRunning = false;
    }
  }

  private void persist(long through) {
    while (persisted < through) {
      records.get((int) (persisted - before)).accept(toShadow);
      persisted++;
      unpersistedBytes -= unpersistedSizes.remove();
      world.tell(observer -> observer.onPersisted(node, this));
    }
    publish();
  }

  @Override
  public void stored(Mutation mutation) {
    append(replay -> replay.stored(mutation), mutation.sizeBytes());
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    append(replay -> replay.storedBatch(write), Mutation.sizeBytes(write));
  }

  @Override
  public void skipped(long version) {
    append(replay -> replay.skipped(version));
  }

  @Override
  public void voted(Leadership leadership) {
    append(replay -> replay.voted(leadership));
  }

  @Override
  public void tombstonesCollected(long tombstoneFloor) {
    append(replay -> replay.tombstonesCollected(tombstoneFloor));
  }

  @Override
  public void installStarted(SnapshotHead head) {
    appendRemoving(replay -> replay.installStarted(head));
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    append(replay -> replay.snapshotMutation(mutation), mutation.sizeBytes());
  }

  @Override
  public void switchedToInPlace() {
    append(Replay::switchedToInPlace);
  }

  @Override
  public void chunkReceived(int number) {
    append(replay -> replay.chunkReceived(number));
  }

  @Override
  public void installed() {
    append(Replay::installed);
  }

  @Override
  public void entered(EpochState epochState) {
    appendRemoving(replay -> replay.entered(epochState));
  }

  @Override
  public void membership(Membership membership) {
    append(replay -> replay.membership(membership));
  }
}
