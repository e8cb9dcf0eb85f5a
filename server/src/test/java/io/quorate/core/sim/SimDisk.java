package io.quorate.core.sim;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.state.CheckpointEntries;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one incarnation: a log of which everything through {@link #persisted} survives a
 * crash. It also maintains a state built only from what is persisted: the node's state if it
 * crashed now.
 */
final class SimDisk implements Disk {

  /** The stored state is the same under any limits of the process that reads it. */
  private static final long OTHER_LIMIT = 1;

  /** A copy of the state in progress: its head, and the entries as they were somewhat later. */
  private record Copy(StateHead head, long position, List<Mutation> held) {}

  private final SimWorld world;
  private final SimNode node;
  private final NodeState shadow;
  private final Replay toShadow;

  private @Nullable Copy kept;
  private ClusterIdentity cluster = ClusterIdentity.NONE;

  /** The log after {@link #before}. */
  private final List<Consumer<Replay>> records = new ArrayList<>();

  private long before;
  private long persisted;

  /** Grows with each crash. Whatever was in progress before a crash never completes. */
  private int crashes;

  private boolean forcing;
  private boolean fails;
  private long roomBytes = Long.MAX_VALUE;
  private @Nullable Copy copying;

  /** A complete copy becomes valid once everything through this position is persisted. */
  private long copiedAt;

  SimDisk(SimWorld world, SimNode node) {
    this.world = world;
    this.node = node;
    this.shadow = new NodeState(OTHER_LIMIT);
    this.toShadow = shadow.replay();
  }

  /** The node's state if it crashed now. */
  NodeState shadow() {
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
  public long freeBytes() {
    return roomBytes;
  }

  void setRoomBytes(long bytes) {
    roomBytes = bytes;
  }

  /** Repairs all faults of the disk. */
  void mend() {
    fails = false;
    roomBytes = Long.MAX_VALUE;
  }

  /** The next force fails, and its process crashes. */
  void failNext() {
    fails = true;
  }

  /** Loses everything that is not persisted, or all but the first part of it. */
  void crash() {
    crashes++;
    forcing = false;
    fails = false;
    copying = null;
    long unpersisted = position() - persisted;
    long survives =
        persisted + (node.random.nextBoolean() ? 0 : node.random.nextLong(unpersisted + 1));
    if (survives > persisted) {
      world.tally.note(Happening.TORN);
    }
    if (survives < position()) {
      world.tally.note(Happening.UNPERSISTED_LOST);
      records.subList((int) (survives - before), records.size()).clear();
    }
    persist(survives);
  }

  /** Replays all that is stored into the state of a new process. */
  NodeState load() {
    NodeState state = new NodeState(world.plan.limits().backlogBytes());
    Replay replay = state.replay(world.plan.limits());
    Copy base = kept;
    if (base != null) {
      world.tally.note(Happening.RECOVERED_FROM_COPY);
      replay.head(base.head());
      base.held().forEach(replay::held);
    }
    records.forEach(each -> each.accept(replay));
    state.attach(this);
    state.cluster().attach(cluster, this::storeCluster);
    return state;
  }

  private boolean storeCluster(ClusterIdentity next) {
    if (next.backup() != null || (cluster.isBinding() && !next.equals(cluster))) {
      throw new PromiseBroken(
          PromiseBroken.Promise.RECOVERY, node + " replaces " + cluster + " by " + next);
    }
    boolean fits = roomBytes == Long.MAX_VALUE;
    cluster = fits ? next : cluster;
    return fits;
  }

  /** Copies the state in two parts while changes continue. */
  @SuppressWarnings("ReferenceEquality") // the same copy, not one that is alike
  void beginCopy(NodeState state) {
    if (state.incoming().isArriving() || copying != null) {
      return;
    }
    Copy copy = new Copy(state.head(), position(), new ArrayList<>());
    Iterator<Mutation> entries = new CheckpointEntries(copy.head(), state.store());
    copying = copy;
    int present = crashes;
    world.timeline.after(
        node.random.nextLong(10 * Plan.MILLI),
        () -> {
          read(entries, copy, world.plan.keys() / 2);
          world.timeline.after(
              node.random.nextLong(10 * Plan.MILLI),
              () -> {
                if (copying == copy && present == crashes) {
                  read(entries, copy, Long.MAX_VALUE);
                  copiedAt = position();
                  publish();
                }
              });
        });
    copiedAt = Long.MAX_VALUE;
  }

  private static void read(Iterator<Mutation> entries, Copy copy, long most) {
    while (entries.hasNext() && copy.held().size() < most) {
      copy.held().add(entries.next());
    }
  }

  private void publish() {
    Copy copied = copying;
    if (copied != null && persisted >= copiedAt) {
      kept = copied;
      copying = null;
      records.subList(0, (int) (copied.position() - before)).clear();
      before = copied.position();
    }
  }

  private void append(Consumer<Replay> record) {
    records.add(record);
    if (!forcing) {
      forcing = true;
      later(node.random.nextLong(100 * Plan.MICRO), this::force);
    }
  }

  /** Appends a record that may remove data held until then. */
  private void appendRemoving(Consumer<Replay> record) {
    append(
        replay -> {
          world.oracle.noteQuorums();
          record.accept(replay);
        });
  }

  private void later(long nanos, Runnable action) {
    int present = crashes;
    world.timeline.after(
        nanos,
        () -> {
          if (present == crashes) {
            action.run();
          }
        });
  }

  private void force() {
    long through = position();
    later(1 + node.random.nextLong(world.plan.persistNanos()), () -> forced(through));
  }

  private void forced(long through) {
    if (fails) {
      world.tally.note(Happening.FORCE_FAILED);
      world.trace(() -> "n" + node.index + ": a force failed");
      node.crashAndReturn();
      return;
    }
    persist(through);
    node.run(() -> node.node().onPersisted(through, node.nowNanos()));
    if (position() > through) {
      force();
    } else {
      forcing = false;
    }
  }

  private void persist(long through) {
    while (persisted < through) {
      records.get((int) (persisted - before)).accept(toShadow);
      persisted++;
    }
    publish();
  }

  @Override
  public void stored(Mutation mutation) {
    append(replay -> replay.stored(mutation));
  }

  @Override
  public void storedTogether(List<Mutation> write) {
    append(replay -> replay.storedTogether(write));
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
  public void collected(long tombstoneFloor) {
    append(replay -> replay.collected(tombstoneFloor));
  }

  @Override
  public void installBegun(SnapshotHead head) {
    appendRemoving(replay -> replay.installBegun(head));
  }

  @Override
  public void shown(Mutation mutation) {
    append(replay -> replay.shown(mutation));
  }

  @Override
  public void wentInPlace() {
    append(Replay::wentInPlace);
  }

  @Override
  public void chunkTaken(int number) {
    append(replay -> replay.chunkTaken(number));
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
