package io.quorate.core.election;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings a candidate that has its votes up to date from its voters. The candidate copies the state
 * of the voter with the latest epoch and, within that epoch, the highest applied version. Then it
 * merges what other voters of that epoch have above that version.
 *
 * <p>Within one epoch, a voter sends single writes if it still has them, and the candidate applies
 * them as a follower would. That keeps the candidate's history whole, so watches can resume.
 */
final class StatePull {

  /** What to pull from one voter: everything newer than {@code since}, or the full state for 0. */
  record Part(Peer from, ProcessIdentity process, long since, boolean takesWrites) {}

  private final NodeState state;
  private final Follower localVoter;
  private final Leadership proposed;
  private final Outbox outbox;
  private final List<Peer> voters;

  /** The votes that the candidate has counted. It goes on renewing them during the pull. */
  private final Map<Peer, Reply> countedVotes = new HashMap<>();

  /** Null unless the pull includes nodes that are not intact. */
  private final @Nullable Salvage salvage;

  private final ArrayDeque<Part> parts = new ArrayDeque<>();
  private final Set<Long> mergedIncarnations = new HashSet<>();

  /** The newest version that the candidate or any voter has seen. */
  private long highestVersion;

  /** The most advanced voter, if it has sent a snapshot instead of writes; else null. */
  private @Nullable Peer snapshotSender;

  private boolean mergesPlanned;
  private long attempt = 1;
  private int nextNumber;

  StatePull(
      NodeState state,
      Follower localVoter,
      Leadership proposed,
      List<Peer> voters,
      @Nullable Salvage salvage,
      Outbox outbox) {
    this.state = state;
    this.localVoter = localVoter;
    this.proposed = proposed;
    this.outbox = outbox;
    this.voters = voters;
    this.salvage = salvage;
    this.highestVersion = state.lastVersion();
    Peer furthest = null;
    Reply best = null;
    for (Peer peer : voters) {
      Reply vote = peer.vote();
      Invariants.check(
          peer.hasVotedFor(proposed) && vote.hasIntactData(),
          "only intact nodes that have voted for the candidate count");
      countedVotes.put(peer, vote);
      highestVersion = Math.max(highestVersion, vote.lastVersion());
      if (best == null || isFurther(vote, best.leadership(), best.appliedVersion())) {
        best = vote;
        furthest = peer;
      }
    }
    boolean selfCounts = state.isIntact() && !state.isUninitialised();
    if (salvage != null) {
      parts.addAll(salvage.parts());
      mergesPlanned = true;
    } else if (best != null
        && furthest != null
        && (!selfCounts
            || isFurther(best, state.epochState().leadership(), state.applied().through()))) {
      boolean same = selfCounts && best.leadership().equals(state.epochState().leadership());
      parts.add(new Part(furthest, best.process(), same ? state.applied().through() : 0, same));

    } else {
      planMerges();
    }
  }

  private static boolean isFurther(Reply reply, Leadership other, long applied) {
    return Revision.newer(
        reply.leadership().epoch(), reply.appliedVersion(), other.epoch(), applied);
  }

  /**
   * Once the candidate has the most advanced state, plans to pull what other voters of the same
   * epoch have beyond it. Writes arrive out of order, so a confirmed one may lie beyond a gap on a
   * voter that is otherwise behind. Voters of earlier epochs are left out: an election has dropped
   * what only they have, and merging it would bring back writes that readers have seen as absent.
   */
  private void planMerges() {
    Invariants.check(
        !mergesPlanned && parts.isEmpty(), "merges are planned once, after the first pull");
    mergesPlanned = true;
    long through = state.applied().through();
    for (Peer peer : voters) {
      Reply vote = voteToMerge(peer);
      Invariants.check(
          vote.process().sharesDataWith(countedVote(peer).process()),
          "a merge is planned for the disk whose vote was counted");
      if (vote.leadership().equals(state.epochState().leadership())) {
        mergedIncarnations.add(vote.process().incarnation());
        if (vote.lastVersion() > through) {
          var part = new Part(peer, vote.process(), through, true);
          if (peer.equals(snapshotSender)) {
            parts.addFirst(part); // while only its snapshot may have left a gap in the history
          } else {
            parts.addLast(part);
          }
        }
      }
    }
  }

  /**
   * The voter's latest vote, which names its current process, unless the voter has lost its data
   * since the count. The candidate would then lead without confirmed writes that only the counted
   * vote showed. Instead, it requests them from the process that is gone, and loses the election.
   */
  private Reply voteToMerge(Peer voter) {
    Reply counted = countedVote(voter);
    return voter.vote().process().sharesDataWith(counted.process()) ? voter.vote() : counted;
  }

  private Reply countedVote(Peer voter) {
    return Objects.requireNonNull(countedVotes.get(voter));
  }

  boolean isDone() {
    return mergesPlanned && parts.isEmpty();
  }

  String reason() {
    Part part = parts.peek();
    return part == null ? "" : "pulling the state of " + part.from().name;
  }

  void tick(long nowNanos, long retryNanos) {
    Part part = parts.peek();
    if (part != null && part.from().isIdle(nowNanos)) {
      part.from().onRequestSent(nowNanos, retryNanos);
      outbox.pull(
          part.from().index,
          part.from().requestNumber,
          new Pull(
              proposed, part.process(), attempt, nextNumber, part.since(), part.takesWrites()));
    }
  }

  /** Whether this is the requested chunk. No voter has a state of a later epoch than its vote. */
  boolean expects(SnapshotChunk chunk) {
    Part part = parts.peek();
    return part != null
        && chunk.number() == nextNumber
        && (nextNumber == 0 || isOfWrites(chunk) || state.incoming().isInProgress())
        && chunk.head().attempt() == attempt
        && chunk.head().isConsistent()
        && !chunk.head().leadership().equals(proposed)
        && chunk.head().leadership().epoch() <= proposed.epoch()
        && (!mergesPlanned || salvage != null || chunk.head().since() == part.since());
  }

  private boolean isOfWrites(SnapshotChunk chunk) {
    return salvage == null && chunk.head().everyWrite();
  }

  /** Whether the requested chunk fits. */
  Fit checkCapacity(SnapshotChunk chunk) {
    return isOfWrites(chunk)
        ? state.capacity().check(chunk.mutations())
        : state.capacity().check(toInstall(chunk));
  }

  private SnapshotChunk toInstall(SnapshotChunk chunk) {
    return salvage == null ? chunk : salvage.adapt(parts.element(), chunk);
  }

  private void install(SnapshotChunk chunk) {
    if (chunk.number() == 0) {
      if (salvage != null && state.isIntact() && !state.isUninitialised()) {
        state.incoming().markIncomplete();
      }
      localVoter.beginSnapshot(chunk.head());
    }
    state.incoming().receive(chunk);
  }

  /** Applies the requested chunk. */
  void onChunk(SnapshotChunk chunk) {
    Invariants.check(expects(chunk), "a chunk is checked before it is applied");
    boolean merge = mergesPlanned;
    if (!isOfWrites(chunk)) {
      install(toInstall(chunk));
      snapshotSender = merge ? null : parts.element().from();
    } else {
      state.applyAll(chunk.mutations(), write -> {});
      if (chunk.last() && parts.element().from().equals(snapshotSender)) {
        state.incoming().onNewerWritesReceived();
      }
    }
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

  long highestVersion() {
    return Math.max(highestVersion, state.lastVersion());
  }

  /** The incarnations whose data is fully contained in the candidate's state. */
  Set<Long> mergedIncarnations() {
    return mergedIncarnations;
  }

  /** The leaderships that the state comes from, newest first, without the candidate's own. */
  List<EpochState.Ancestor> ancestors() {
    List<EpochState.Ancestor> ancestors = new ArrayList<>();
    // A salvaged state is no prefix of any leadership's, so each follower gets all of it.
    EpochState epochState = salvage == null ? state.epochState() : state.epochState().abandoned();
    if (!state.isUninitialised()) {
      ancestors.add(new EpochState.Ancestor(epochState.leadership(), state.applied().through()));
    }
    ancestors.addAll(epochState.ancestors());
    return ancestors.stream().limit(EpochState.MAX_ANCESTORS).toList();
  }
}
