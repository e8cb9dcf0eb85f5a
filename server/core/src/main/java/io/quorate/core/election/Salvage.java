package io.quorate.core.election;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.election.StatePull.Part;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.state.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state pull of a forced promotion in which a node that is not intact has acknowledged more
 * than all intact ones. Such a node was installing a snapshot in place. It still holds each write
 * that it has applied, or a newer one of that key, but may hold a part of a batch.
 *
 * <p>The candidate takes the state of the node that has come furthest without a gap, and adds the
 * newer entries of the others. Older ones stay out, because they could bring back a deleted key.
 */
final class Salvage {

  /**
   * What one node holds.
   *
   * @param peer null for the candidate
   * @param through the node holds all writes of its epoch through this version
   * @param last the newest version that the node may have acknowledged
   */
  private record Holder(
      @Nullable Peer peer, Leadership leadership, boolean intact, long through, long last) {

    static Holder of(NodeState state) {
      return new Holder(
          null,
          state.epochState().leadership(),
          state.isIntact(),
          state.applied().through(),
          state.applied().last());
    }

    static Holder of(Peer peer) {
      VoteReply vote = peer.vote();
      long last = vote.intact() ? vote.lastVersion() : vote.salvageableVersion();
      return new Holder(peer, vote.leadership(), vote.intact(), vote.appliedVersion(), last);
    }

    long epoch() {
      return leadership.epoch();
    }

    Revision prefix() {
      return new Revision(epoch(), through);
    }

    boolean holdsMoreThan(Revision other) {
      return last > 0 && new Revision(epoch(), last).compareTo(other) > 0;
    }
  }

  private static final Comparator<Holder> BY_PREFIX =
      Comparator.comparing(Holder::prefix)
          .thenComparing(Holder::intact)
          .thenComparing(holder -> holder.peer() == null);

  private final NodeState state;
  private final Holder base;
  private final List<Part> parts = new ArrayList<>();

  private Salvage(NodeState state, Holder self, List<Holder> holders) {
    this.state = state;
    this.base =
        holders.stream()
            .filter(holder -> holder.intact() || holder.through() > 0)
            .max(BY_PREFIX)
            .orElse(self);
    addPart(base, self.epoch() == base.epoch() ? self.through() : 0);
    for (Holder other : holders) {
      if (!other.equals(base) && other.holdsMoreThan(base.prefix())) {
        addPart(other, other.epoch() == base.epoch() ? base.through() : 0);
      }
    }
  }

  private void addPart(Holder holder, long since) {
    Peer peer = holder.peer();
    if (peer != null) {
      parts.add(new Part(peer, peer.vote().process(), since, false));
    }
  }

  /** Returns null if the intact nodes have everything that any node has acknowledged. */
  static @Nullable Salvage plan(NodeState state, List<Peer> intact, List<Peer> incomplete) {
    Holder self = Holder.of(state);
    List<Holder> holders = new ArrayList<>(state.isUninitialised() ? List.of() : List.of(self));
    intact.forEach(peer -> holders.add(Holder.of(peer)));
    incomplete.forEach(peer -> holders.add(Holder.of(peer)));
    Revision safe =
        holders.stream()
            .filter(Holder::intact)
            .max(BY_PREFIX)
            .map(Holder::prefix)
            .orElse(Revision.NONE);
    return holders.stream().anyMatch(holder -> !holder.intact() && holder.holdsMoreThan(safe))
        ? new Salvage(state, self, holders)
        : null;
  }

  /** What to pull, in this order. */
  List<Part> parts() {
    return parts;
  }

  /**
   * The chunk as the candidate installs it. A snapshot of another leadership would drop the
   * candidate's own newer entries, so the chunk names the candidate's unless that is older.
   */
  SnapshotChunk adapt(Part part, SnapshotChunk chunk) {
    SnapshotHead sent = chunk.head();
    EpochState own = state.epochState();
    boolean isBase = part.from().equals(base.peer());
    EpochState epoch =
        isBase && own.leadership().epoch() < base.epoch() ? sent.epochState().abandoned() : own;
    var head =
        new SnapshotHead(
            epoch.leadership(),
            sent.attempt(),
            base.through(),
            isBase ? sent.since() : Math.max(1, base.through()),
            sent.tombstoneFloor(),
            epoch);
    List<Mutation> mutations =
        chunk.mutations().stream()
            .filter(mutation -> isBase || mutation.revision().compareTo(base.prefix()) > 0)
            .toList();
    return new SnapshotChunk(head, chunk.process(), chunk.number(), chunk.last(), mutations);
  }
}
