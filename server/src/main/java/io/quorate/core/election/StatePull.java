package io.quorate.core.election;
import io.quorate.core.follower.Follower;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.Revision;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives a candidate, once it has its grants, the state of the nodes that granted. It copies the
 * state of the node with the latest epoch and, within it, the highest applied version. Then it adds
 * what others of that epoch have above it.
 */
final class StatePull {

  /**
   * What one node sends: everything newer than {@code since}, or its complete state if that is 0.
   */
  private record Part(Peer from, ProcessIdentity process, long since) {}

  private final NodeState state;
  private final Follower self;
  private final Leadership candidate;
  private final Outbox outbox;
  private final List<Peer> counted;
  private final ArrayDeque<Part> parts = new ArrayDeque<>();
  private final Set<Long> merged = new HashSet<>();

  /** Newest version that any of them has seen. */
  private long highest;

  private boolean mergesPlanned;
  private long attempt = 1;
  private int nextNumber;

  StatePull(
      NodeState state, Follower self, Leadership candidate, List<Peer> counted, Outbox outbox) {
    this.state = state;
    this.self = self;
    this.candidate = candidate;
    this.outbox = outbox;
    this.counted = counted;
    this.highest = state.lastVersion();
    Peer furthest = null;
    Reply best = null;
    for (Peer peer : counted) {
      Reply grant = granted(peer);
      highest = Math.max(highest, grant.lastVersion());
      if (best == null || isFurther(grant, best.leadership(), best.appliedVersion())) {
        best = grant;
        furthest = peer;
      }
    }
    boolean selfCounts = state.isComplete() && !state.isUninitialised();
    if (best != null
        && furthest != null
        && (!selfCounts
            || isFurther(best, state.epochState().leadership(), state.applied().through()))) {
      boolean same = selfCounts && best.leadership().equals(state.epochState().leadership());
      parts.add(new Part(furthest, best.process(), same ? state.applied().through() : 0));
    } else {
      planMerges();
    }
  }

  private static Reply granted(Peer peer) {
    Reply grant = peer.grant;
    if (grant == null) {
      throw new IllegalStateException(peer.name + " has granted nothing");
    }
    return grant;
  }

  private static boolean isFurther(Reply reply, Leadership than, long applied) {
    return Revision.newer(reply.leadership().epoch(), reply.appliedVersion(), than.epoch(), applied);
  }

  /** The most advanced state is here. Next comes what others of the same epoch have above it. */
  private void planMerges() {
    mergesPlanned = true;
    long through = state.applied().through();
    for (Peer peer : counted) {
      Reply grant = granted(peer);
      if (grant.leadership().equals(state.epochState().leadership())) {
        merged.add(grant.process().incarnation());
        if (grant.lastVersion() > through) {
          parts.add(new Part(peer, grant.process(), through));
        }
      }
    }
  }

  boolean isDone() {
    return mergesPlanned && parts.isEmpty();
  }

  String reason() {
    Part part = parts.peek();
    return part == null ? "" : "pulling over what " + part.from().name + " holds";
  }

  void tick(long nowNanos, long againNanos) {
    Part part = parts.peek();
    if (part != null && part.from().isIdle(nowNanos)) {
      part.from().asks(nowNanos, againNanos);
      outbox.pull(
          part.from().follower,
          part.from().number,
          new Pull(candidate, part.process(), attempt, nextNumber, part.since()));
    }
  }

  /** Whether it is the chunk that was asked for. */
  boolean awaits(SnapshotChunk chunk) {
    Part part = parts.peek();
    return part != null
        && chunk.number() == nextNumber
        && chunk.head().attempt() == attempt
        && (!mergesPlanned || chunk.head().since() == part.since());
  }

  /** Takes the chunk that was asked for. */
  void take(SnapshotChunk chunk) {
    boolean merge = mergesPlanned;
    if (chunk.number() == 0) {
      self.begin(chunk.head());
    }
    state.incoming().take(chunk);
    nextNumber++;
    if (chunk.last()) {
      parts.remove();
      attempt++;
      nextNumber = 0;
      if (!merge) {
        planMerges();
      }
    }
  }

  long highest() {
    return Math.max(highest, state.lastVersion());
  }

  /** Incarnations whose data is completely in the state. */
  Set<Long> merged() {
    return merged;
  }

  /** The leaderships that the state comes from, newest first, without the candidate's own. */
  List<EpochState.Ancestor> ancestors() {
    List<EpochState.Ancestor> ancestors = new ArrayList<>();
    EpochState epochState = state.epochState();
    if (!state.isUninitialised()) {
      ancestors.add(new EpochState.Ancestor(epochState.leadership(), state.applied().through()));
    }
    for (EpochState.Ancestor ancestor : epochState.ancestors()) {
      if (ancestors.size() < EpochState.MOST_ANCESTORS) {
        ancestors.add(ancestor);
      }
    }
    return ancestors;
  }
}
