package io.quorate.core.follower;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.PlainReply;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLeasePromise;
import io.quorate.core.state.SnapshotInstall;
import io.quorate.core.store.Store;
import io.quorate.core.view.LeaderAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of replication and elections: applies each mutation that is newer than the
 * stored entry, votes, and reports its progress. One thread owns the follower; others only read its
 * {@link Store}.
 *
 * <p>A reply may be sent only once everything appended to the log before it is persisted. {@code
 * PeerRequestHandler} holds it until then.
 */
public final class Follower {

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final ProcessIdentity process;
  private final NodeState state;
  private final int initialMinimum;
  private final long readLeaseNanos;
  private final ReadLeasePromise readLease;
  private final long startNanos;
  private final ArrivalOrder arrivals = new ArrivalOrder();
  private long confirmedVersion;

  /** The last candidate that this process voted for. */
  private Leadership lastVote = Leadership.NONE;

  /** The leadership that this process follows. */
  private Leadership following = Leadership.NONE;

  /** The address of that leadership's leader. */
  private @Nullable LeaderAddress leaderAddress;

  /**
   * The leader's newest version when it first addressed this process. This node has caught up once
   * it has applied everything through that version.
   */
  private long caughtUpVersion = UNKNOWN;

  private boolean caughtUp;

  /** What the last heartbeat of the followed leader has said. */
  private boolean lagging;

  private Consumer<VoteRequest> voteListener = request -> {};

  /**
   * @param initialMinimum the minimum write quorum with which the cluster was created, the same on
   *     all nodes
   * @param readLeaseNanos the longest read lease that a reply gives the leader, the same on all
   *     nodes
   * @param priorReadLeaseNanos how long a read lease that an earlier process gave may still run
   * @param startNanos when this process began
   */
  public Follower(
      ProcessIdentity process,
      NodeState state,
      int initialMinimum,
      long readLeaseNanos,
      long priorReadLeaseNanos,
      long startNanos) {
    this.process = process;
    this.state = state;
    this.initialMinimum = initialMinimum;
    this.readLeaseNanos = readLeaseNanos;
    this.startNanos = startNanos;
    boolean wasLeader =
        state.epochState().ledBySelf() && state.epochState().leadership().equals(state.votedFor());
    this.readLease =
        new ReadLeasePromise(
            priorReadLeaseNanos, startNanos, !state.isUninitialised() && !wasLeader);
  }

  /** Follows the heartbeat's leadership if allowed, and replies with this node's progress. */
  public HeartbeatReply onHeartbeat(Heartbeat request, long nowNanos) {
    Reply.Verdict verdict =
        request instanceof LeaderHeartbeat heartbeat
            ? onLeaderHeartbeat(heartbeat, nowNanos)
            : Reply.Verdict.ACCEPTED;
    return new HeartbeatReply(verdict, Reply.Role.FOLLOWER, responder(nowNanos));
  }

  private Reply.Verdict onLeaderHeartbeat(LeaderHeartbeat heartbeat, long nowNanos) {
    if (!accepts(heartbeat)) {
      return Reply.Verdict.OTHER_LEADERSHIP;
    }
    follow(heartbeat);
    lagging = heartbeat.health().receiverLags();
    readLease.renew(heartbeat.leadership(), heartbeat.requestedReadLeaseNanos(), nowNanos);
    if (hasEnteredEpoch()) {
      state.store().receipts().forgetThrough(heartbeat.floors().receiptFloor());
      adoptCommitPoint(heartbeat.progress());
    }
    adoptWatermarks(heartbeat.progress().confirmedVersion(), heartbeat.floors().tombstoneFloor());
    updateCaughtUp();
    boolean full = hasEnteredEpoch() && Disk.isExhausted(state.disk());
    return full ? Reply.Verdict.FULL : Reply.Verdict.ACCEPTED;
  }

  /** Whether the leader considers this node too far behind to confirm a write soon. */
  public boolean isLagging() {
    return lagging;
  }

  /** Compares the settings that all nodes must share; null if they match. */
  public Reply.@Nullable Verdict settingsMismatch(int otherQuorum, long otherReadLeaseNanos) {
    if (otherQuorum != initialMinimum) {
      return Reply.Verdict.MIN_WRITE_QUORUM_MISMATCH;
    }
    return otherReadLeaseNanos == readLeaseNanos ? null : Reply.Verdict.READ_LEASE_MISMATCH;
  }

  /**
   * Whether this node follows the heartbeat's sender. It follows a newer leadership if that was
   * elected or this node is empty, so that data of another leadership is never merged or wiped
   * silently. If this node voted for another candidate in the same epoch, that candidate has lost,
   * because a majority elected this leader.
   */
  public boolean accepts(LeaderHeartbeat heartbeat) {
    long epoch = heartbeat.leadership().epoch();
    boolean newer = epoch > state.votedFor().epoch();
    boolean won =
        epoch == state.votedFor().epoch()
            && heartbeat.elected()
            && epoch > state.epochState().leadership().epoch();
    return heartbeat.leadership().equals(state.votedFor())
        || (newer && (heartbeat.elected() || state.isEmpty()))
        || won;
  }

  private void follow(LeaderHeartbeat heartbeat) {
    Leadership leadership = heartbeat.leadership();
    Invariants.check(
        leadership.epoch() >= enteredEpoch(), "no leader is older than its follower's state");
    if (!leadership.equals(state.votedFor())) {
      state.voteFor(leadership);
    }
    if (entersAtOnce(heartbeat)) {
      state.enterEpoch(new EpochState(leadership, 0, false, heartbeat.unclean(), List.of()));
    }
    if (!following.equals(leadership)) {
      following = leadership;
      arrivals.forgetKeys();
      confirmedVersion = 0;
      caughtUpVersion = UNKNOWN;
    }
    if (caughtUpVersion == UNKNOWN && heartbeat.process().equals(process)) {
      caughtUpVersion = heartbeat.progress().lastVersion();
    }
  }

  /**
   * An empty node has the state of a leader that began empty, so it can enter the epoch at once.
   * With disks, an empty node may instead have lost its data, unless no write has a version yet,
   * this process voted for this first leadership, and the leader names it. The vote alone proves
   * nothing, because a late request may have reached the node after it lost its disk.
   */
  private boolean entersAtOnce(LeaderHeartbeat heartbeat) {
    return !state.epochState().leadership().equals(heartbeat.leadership())
        && state.isEmpty()
        && heartbeat.mandate().startVersion() == 0
        && (state.disk() == Disk.NONE
            || (lastVote.equals(heartbeat.leadership())
                && heartbeat.process().equals(process)
                && heartbeat.progress().lastVersion() == 0));
  }

  /** As {@link #tryAppend}, for an append that cannot wait: a busy log refuses it. */
  public Reply onAppend(Append append, long nowNanos) {
    return orSendAgain(tryAppend(append, nowNanos), nowNanos);
  }

  /**
   * Applies the mutations that are newer, skips the rest, and acknowledges both.
   *
   * @return null if the log is busy; then nothing has changed
   */
  public @Nullable Reply tryAppend(Append append, long nowNanos) {
    Reply refusal = refusal(append.process(), nowNanos);
    if (refusal != null) {
      return refusal;
    }
    // Before this node has entered the sender's epoch, the write would join a state that the
    // sender does not have. After a vote for a later epoch, an acknowledgement could confirm a
    // write that the vote did not report, and that the next leader therefore lacks.
    if (!append.leadership().equals(state.epochState().leadership())
        || !append.leadership().equals(state.votedFor())) {
      return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
    }
    List<Mutation> mutations = append.mutations();
    Fit fit = state.capacity().checkAppend(mutations);
    if (fit != Fit.FITS) {
      return fit == Fit.BUSY ? null : reply(Reply.Verdict.FULL, nowNanos);
    }
    if (!mutations.isEmpty() && state.incoming().supersedes(mutations.get(0).version())) {
      return reply(Reply.Verdict.SEND_AGAIN, nowNanos);
    }
    state.applyAll(mutations, write -> arrivals.record(write, state));
    VersionRanges acknowledged = new VersionRanges();
    for (Mutation mutation : mutations) {
      acknowledged.add(mutation.version());
    }
    adoptWatermarks(append.confirmedVersion(), append.tombstoneFloor());
    updateCaughtUp();
    return new Acknowledgement(responder(nowNanos), acknowledged);
  }

  /** As {@link #trySnapshot}, for a chunk that cannot wait: a busy log refuses it. */
  public Reply onSnapshot(SnapshotChunk chunk, long nowNanos) {
    return orSendAgain(trySnapshot(chunk, nowNanos), nowNanos);
  }

  /** A busy log is not FULL, which would make the leader report a full disk. */
  private Reply orSendAgain(@Nullable Reply reply, long nowNanos) {
    return reply == null ? reply(Reply.Verdict.SEND_AGAIN, nowNanos) : reply;
  }

  /**
   * Receives a snapshot chunk. After the last one, this node has exactly the snapshot's state
   * through its version, and has entered its epoch. A snapshot whose version is at or below the
   * applied version is stale and refused: its puts could resurrect deleted keys.
   *
   * @return null if the log is busy; then nothing has changed
   */
  public @Nullable Reply trySnapshot(SnapshotChunk chunk, long nowNanos) {
    Reply refusal = refusal(chunk.process(), nowNanos);
    if (refusal != null) {
      return refusal;
    }
    SnapshotHead head = chunk.head();
    if (!head.leadership().equals(state.votedFor()) || !head.isConsistent()) {
      return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
    }
    Fit fit = state.capacity().check(chunk);
    if (fit != Fit.FITS) {
      return fit == Fit.BUSY ? null : reply(Reply.Verdict.FULL, nowNanos);
    }
    SnapshotInstall install = state.incoming().install();
    if (chunk.number() == 0 && isNewSnapshot(head, install)) {
      beginSnapshot(head);
      install = state.incoming().install();
    }
    if (install == null || !install.expects(chunk)) {
      boolean duplicate = install != null && install.hasReceived(chunk);
      return reply(duplicate ? Reply.Verdict.ACCEPTED : Reply.Verdict.SEND_AGAIN, nowNanos);
    }
    receive(chunk);
    return reply(Reply.Verdict.ACCEPTED, nowNanos);
  }

  /**
   * Starts to receive a snapshot. While one replaces the state, local reads are refused, because
   * they could return older data than before.
   */
  public void beginSnapshot(SnapshotHead head) {
    arrivals.forgetKeys();
    state.incoming().begin(head);
    caughtUp &= state.isIntact();
  }

  private boolean isNewSnapshot(SnapshotHead head, @Nullable SnapshotInstall install) {
    boolean entered = head.leadership().equals(state.epochState().leadership());
    boolean stale = entered && head.version() <= state.applied().through();
    boolean begun =
        install != null
            && install.head().leadership().equals(head.leadership())
            && install.head().attempt() >= head.attempt();
    return !stale && !begun;
  }

  private void receive(SnapshotChunk chunk) {
    state.incoming().receive(chunk);
    if (chunk.last()) {
      Invariants.check(
          state.isIntact() && state.epochState().leadership().equals(state.votedFor()),
          "a leader's snapshot leaves its follower intact and in its epoch");
      updateCaughtUp();
    }
  }

  /**
   * Votes at most once per epoch, and only above every earlier vote. An unexpired read lease blocks
   * the vote, unless the read lease was released or this is a forced promotion. After voting, the
   * node refuses every lower epoch.
   */
  public VoteReply onVoteRequest(VoteRequest request, long nowNanos) {
    if (!request.proposed().equals(state.votedFor())) {
      // With a second vote in one epoch, two candidates could each have a quorum.
      if (request.proposed().epoch() <= state.votedFor().epoch()) {
        return refuseVote(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
      }
      // The holder of the read lease serves confirmed reads without contacting this node. They
      // would be stale if a successor confirmed writes before the read lease has ended.
      if (readLease.isOver(request.resigned(), nowNanos)) {
        readLease.end(nowNanos);
      } else if (!request.force()) {
        return refuseVote(Reply.Verdict.BLOCKED_BY_READ_LEASE, nowNanos);
      }
      Invariants.check(
          request.proposed().epoch() > enteredEpoch(),
          "a new vote is for an epoch that this node has not entered");
      state.voteFor(request.proposed());
      lastVote = request.proposed();
      voteListener.accept(request);
    }
    long salvageable = state.isIntact() ? 0 : state.applied().last();
    return new VoteReply(
        Reply.Verdict.ACCEPTED,
        Reply.Role.FOLLOWER,
        responder(nowNanos),
        /* stored= */ null,
        salvageable);
  }

  private VoteReply refuseVote(Reply.Verdict verdict, long nowNanos) {
    return new VoteReply(verdict, Reply.Role.FOLLOWER, responder(nowNanos));
  }

  /**
   * Refuses a request for an earlier process. The leader would credit the acknowledgement to that
   * process, whose data this one may not have.
   */
  private @Nullable Reply refusal(ProcessIdentity intended, long nowNanos) {
    return intended.equals(process) ? null : reply(Reply.Verdict.WRONG_PROCESS, nowNanos);
  }

  /**
   * Adopts the leader's confirmed version and tombstone floor. Tombstones are removed only within
   * this node's applied prefix, where late writes are ignored and so cannot resurrect a key.
   */
  private void adoptWatermarks(long newConfirmedVersion, long tombstoneFloor) {
    confirmedVersion = Math.max(confirmedVersion, newConfirmedVersion);
    if (hasEnteredEpoch()) {
      state.allowCollection(Math.min(tombstoneFloor, state.applied().through()));
    }
  }

  private void adoptCommitPoint(LeaderHeartbeat.Progress progress) {
    long version = progress.committedVersion();
    if (version <= progress.lastVersion()) {
      state.rollbackGuard().onCommitted(following, version);
    }
  }

  public boolean follows(Leadership leadership) {
    return following.equals(leadership) && !following.equals(Leadership.NONE);
  }

  /** Whether this node has entered the epoch of the leader that it follows. */
  public boolean hasEnteredEpoch() {
    return state.epochState().leadership().equals(following) && !following.equals(Leadership.NONE);
  }

  private long enteredEpoch() {
    return state.epochState().leadership().epoch();
  }

  private void updateCaughtUp() {
    caughtUp |= hasEnteredEpoch() && state.applied().through() >= caughtUpVersion;
  }

  private Reply reply(Reply.Verdict verdict, long nowNanos) {
    return new PlainReply(verdict, Reply.Role.FOLLOWER, responder(nowNanos));
  }

  /** This node's identity and progress, as every reply reports them. */
  public Responder responder(long nowNanos) {
    SnapshotInstall install = state.incoming().install();
    Holdings holdings =
        new Holdings(
            state.epochState().leadership(),
            state.applied().through(),
            state.lastVersion(),
            state.isIntact(),
            install == null || !install.head().leadership().equals(following)
                ? Holdings.Install.NONE
                : new Holdings.Install(install.head().attempt(), install.nextNumber()));
    return new Responder(process, holdings, state.votedFor(), readLease.leftNanos(nowNanos));
  }

  public ArrivalOrder arrivals() {
    return arrivals;
  }

  /** The listener receives each request that this node casts a new vote for. */
  public void setVoteListener(Consumer<VoteRequest> listener) {
    voteListener = listener;
  }

  public ProcessIdentity process() {
    return process;
  }

  /** How long a leader still holds a read lease from this node. */
  public long readLeaseLeftNanos(long nowNanos) {
    return readLease.leftNanos(nowNanos);
  }

  /** Whether a candidate may still count a vote that this node has lost together with its disk. */
  public boolean mayHaveForgottenVote(long nowNanos) {
    return state.isUninitialised()
        && nowNanos - startNanos < ReadLeasePromise.withMargin(readLeaseNanos);
  }

  public void setLeaderAddress(LeaderAddress address) {
    leaderAddress = address;
  }

  /** The address of the leader that this node follows; null while it follows none. */
  public @Nullable LeaderAddress leaderAddress() {
    return following.equals(Leadership.NONE) ? null : leaderAddress;
  }

  /** Called when this node becomes the leader. */
  public void stopFollowing() {
    following = Leadership.NONE;
  }

  /** The leader has reported all versions through this one as confirmed. */
  public long confirmedVersion() {
    return confirmedVersion;
  }

  /**
   * Whether this node may serve local reads: it has applied everything that its leader had when it
   * first addressed this process. Before that, a read could return older data than an earlier
   * process did. Reads are also refused during an in-place snapshot install, which applies batches
   * key by key.
   */
  public boolean isCaughtUp() {
    return caughtUp && state.isIntact() && !state.store().isPartial();
  }
}
