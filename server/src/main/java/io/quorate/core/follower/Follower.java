package io.quorate.core.follower;

import io.quorate.core.data.Append;
import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.Lease;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.SnapshotInstall;
import io.quorate.core.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of replication: applies each mutation that is newer than what it holds, and
 * replies with what it has. Owned by one thread; others only read its {@link Store}.
 *
 * <p>A reply is true only once everything appended to the log before it is persisted. {@code Node}
 * holds it back until then.
 */
public final class Follower {

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final ProcessIdentity process;
  private final NodeState state;
  private final int minWriteQuorum;
  private final long leaseNanos;
  private final Lease lease;
  private long confirmedVersion;

  /** The last candidate that asked this process for a grant, and got it. */
  private Leadership elected = Leadership.NONE;

  /** The leadership that it follows in this process. */
  private Leadership following = Leadership.NONE;

  /** The URL at which that leadership's leader serves clients. */
  private @Nullable LeaderAddress leaderAddress;

  /**
   * The leader's newest version when it first knew of this process. This node has caught up once it
   * has applied everything through it.
   */
  private long caughtUpVersion = UNKNOWN;

  private boolean caughtUp;

  /**
   * @param minWriteQuorum the least write quorum that writes may ask for, the same on all nodes
   * @param leaseNanos how long a reply gives the leader a lease, the same on all nodes
   * @param owedNanos how long a lease that an earlier process gave may still run
   * @param startNanos when this process began
   */
  public Follower(
      ProcessIdentity process,
      NodeState state,
      int minWriteQuorum,
      long leaseNanos,
      long owedNanos,
      long startNanos) {
    this.process = process;
    this.state = state;
    this.minWriteQuorum = minWriteQuorum;
    this.leaseNanos = leaseNanos;
    boolean ledLast =
        state.epochState().own() && state.epochState().leadership().equals(state.votedFor());
    this.lease = new Lease(owedNanos, startNanos, !state.isUninitialised() && !ledLast);
  }

  /** Replies with its identity and progress; follows the leadership if it may. */
  public Reply onHeartbeat(Heartbeat heartbeat, long nowNanos) {
    if (heartbeat.leadership().equals(Leadership.NONE)) {
      return reply(Reply.Verdict.ACCEPTED, nowNanos);
    }
    if (!follow(heartbeat)) {
      return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
    }
    lease.renew(heartbeat.leadership(), leaseNanos, nowNanos);
    if (hasEntered()) {
      state.store().receipts().forgetThrough(heartbeat.receiptFloor());
    }
    learn(heartbeat.confirmedVersion(), heartbeat.tombstoneFloor());
    noteCaughtUp();
    boolean full = hasEntered() && state.disk().freeBytes() <= 0;
    return reply(full ? Reply.Verdict.FULL : Reply.Verdict.ACCEPTED, nowNanos);
  }

  /** Which setting that all nodes must share differs at the other node; null for none. */
   public Reply.@Nullable Verdict difference(int otherQuorum, long otherLeaseNanos) {
    if (otherQuorum != minWriteQuorum) {
      return Reply.Verdict.OTHER_MIN_WRITE_QUORUM;
    }
    return otherLeaseNanos == leaseNanos ? null : Reply.Verdict.OTHER_LEASE;
  }

  /**
   * Follows a newer leadership if the nodes have granted it, or if this node is empty. So data of
   * another leadership is never merged or wiped silently. If this node granted the same epoch to
   * another candidate, that one has lost, because the majority granted this one.
   */
  private boolean follow(Heartbeat heartbeat) {
    Leadership leadership = heartbeat.leadership();
    if (!leadership.equals(state.votedFor())) {
      long epoch = leadership.epoch();
      boolean newer = epoch > state.votedFor().epoch();
      boolean won =
          epoch == state.votedFor().epoch()
              && heartbeat.elected()
              && epoch > state.epochState().leadership().epoch();
      if (!(newer && (heartbeat.elected() || state.isEmpty())) && !won) {
        return false;
      }
      state.voteFor(leadership);
    }
    if (entersAtOnce(heartbeat)) {
      state.enter(new EpochState(leadership, 0, false, heartbeat.unclean(), List.of()));
    }
    if (!following.equals(leadership)) {
      following = leadership;
      confirmedVersion = 0;
      caughtUpVersion = UNKNOWN;
    }
    if (caughtUpVersion == UNKNOWN && heartbeat.process().equals(process)) {
      caughtUpVersion = heartbeat.lastVersion();
    }
    return true;
  }

  /**
   * An empty node has the state of a leader that began empty, so it can enter its epoch at once.
   * With disks, being empty does not prove that no data was lost here, unless this process granted
   * this very first leadership and no write has a version yet.
   */
  private boolean entersAtOnce(Heartbeat heartbeat) {
    return !state.epochState().leadership().equals(heartbeat.leadership())
        && state.isEmpty()
        && heartbeat.base() == 0
        && (state.disk() == Disk.NONE
            || (elected.equals(heartbeat.leadership()) && heartbeat.lastVersion() == 0));
  }

  /** Applies what is newer, skips the rest, and acknowledges both. */
   public Reply onAppend(Append append, long nowNanos) {
    Reply refusal = refusal(append.process(), nowNanos);
    if (refusal != null) {
      return refusal;
    }
    if (!append.leadership().equals(state.epochState().leadership())
        || !append.leadership().equals(state.votedFor())) {
      return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
    }
    List<Mutation> mutations = append.mutations();
    if (!state.capacity().isFor(mutations)) {
      return reply(Reply.Verdict.FULL, nowNanos);
    }
    if (!mutations.isEmpty() && state.incoming().shows(mutations.get(0).version())) {
      return reply(Reply.Verdict.OTHER_SNAPSHOT, nowNanos);
    }
    for (int begin = 0; begin < mutations.size(); ) {
      int end = begin + 1 + mutations.get(begin).attributes().mutationsAfter();
      List<Mutation> write = mutations.subList(begin, end);
      state.apply(write);
      begin = end;
    }
    VersionRanges acknowledged = new VersionRanges();
    for (Mutation mutation : mutations) {
      acknowledged.add(mutation.version());
    }
    learn(append.confirmedVersion(), append.tombstoneFloor());
    noteCaughtUp();
    return reply(Reply.Verdict.ACCEPTED, acknowledged, nowNanos);
  }

  /**
   * Takes a chunk of a snapshot. With the last one, this node has exactly the snapshot's state
   * through its version, and has entered its epoch. A snapshot that ends at or below the applied
   * version is late: its puts could bring back deleted keys.
   */
   public Reply onSnapshot(SnapshotChunk chunk, long nowNanos) {
    Reply refusal = refusal(chunk.process(), nowNanos);
    if (refusal != null) {
      return refusal;
    }
    SnapshotHead head = chunk.head();
    if (!head.leadership().equals(state.votedFor())) {
      return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
    }
    if (!state.capacity().isFor(chunk)) {
      return reply(Reply.Verdict.FULL, nowNanos);
    }
    SnapshotInstall install = state.incoming().install();
    if (chunk.number() == 0 && isNews(head, install)) {
      begin(head);
      install = state.incoming().install();
    }
    if (install == null || !install.awaits(chunk)) {
      boolean again = install != null && install.hasTaken(chunk);
      return reply(again ? Reply.Verdict.ACCEPTED : Reply.Verdict.OTHER_SNAPSHOT, nowNanos);
    }
    take(chunk);
    return reply(Reply.Verdict.ACCEPTED, nowNanos);
  }

  /**
   * Begins a snapshot. While it replaces the state, local reads are refused, because parts of it
   * may be older than before.
   */
   public void begin(SnapshotHead head) {
    state.incoming().begin(head);
    caughtUp &= state.isComplete();
  }

  private boolean isNews(SnapshotHead head, @Nullable SnapshotInstall install) {
    boolean entered = head.leadership().equals(state.epochState().leadership());
    boolean late = entered && head.version() <= state.applied().through();
    boolean begun =
        install != null
            && install.head().leadership().equals(head.leadership())
            && install.head().attempt() >= head.attempt();
    return !late && !begun;
  }

  private void take(SnapshotChunk chunk) {
    state.incoming().take(chunk);
    if (chunk.last()) {
      noteCaughtUp();
    }
  }

  /**
   * Grants an epoch, only once and only above all granted before. From then on, refuses everything
   * older.
   */
  public Reply onVoteRequest(VoteRequest request, long nowNanos) {
    if (!request.candidate().equals(state.votedFor())) {
      if (request.candidate().epoch() <= state.votedFor().epoch()) {
        return reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
      }
      if (lease.isOver(request.released(), nowNanos)) {
        lease.end(nowNanos);
      } else if (!request.force()) {
        return reply(Reply.Verdict.LEASED, nowNanos);
      }
      state.voteFor(request.candidate());
      elected = request.candidate();
    }
    return reply(Reply.Verdict.ACCEPTED, nowNanos);
  }

  private @Nullable Reply refusal(ProcessIdentity meant, long nowNanos) {
    return meant.equals(process) ? null : reply(Reply.Verdict.OTHER_PROCESS, nowNanos);
  }

  /**
   * Removes tombstones only within this node's own applied prefix. Late writes there are ignored,
   * so none can bring a deleted key back.
   */
  private void learn(long newConfirmedVersion, long tombstoneFloor) {
    confirmedVersion = Math.max(confirmedVersion, newConfirmedVersion);
    if (hasEntered()) {
      state.mayCollect(Math.min(tombstoneFloor, state.applied().through()));
    }
  }

   public boolean follows(Leadership leadership) {
    return following.equals(leadership) && !following.equals(Leadership.NONE);
  }

  /** Whether it has entered the epoch of the leader that it follows. */
   public boolean hasEntered() {
    return state.epochState().leadership().equals(following) && !following.equals(Leadership.NONE);
  }

  private void noteCaughtUp() {
    caughtUp |= hasEntered() && state.applied().through() >= caughtUpVersion;
  }

  /** This node's identity and progress. */
   public Reply reply(Reply.Verdict verdict, long nowNanos) {
    return reply(verdict, new VersionRanges(), nowNanos);
  }

  private Reply reply(Reply.Verdict verdict, VersionRanges acknowledged, long nowNanos) {
    SnapshotInstall install = state.incoming().install();
    return new Reply(
        verdict,
        process,
        state.epochState().leadership(),
        state.votedFor(),
        state.applied().through(),
        state.lastVersion(),
        state.isComplete(),
        false,
        lease.leftNanos(nowNanos),
        install == null || !install.head().leadership().equals(following)
            ? Reply.Install.NONE
            : new Reply.Install(install.head().attempt(), install.nextNumber()),
        acknowledged);
  }

   public ProcessIdentity process() {
    return process;
  }

  /** How long a leader still holds a lease from this node. */
   public long leaseLeftNanos(long nowNanos) {
    return lease.leftNanos(nowNanos);
  }

   public void leaderIsAt(LeaderAddress address) {
    leaderAddress = address;
  }

  /** The URL at which the leader that it follows serves clients; null while it follows none. */
   public @Nullable LeaderAddress leaderAddress() {
    return following.equals(Leadership.NONE) ? null : leaderAddress;
  }

  /** Follows nobody any more, because it leads. */
   public void leave() {
    following = Leadership.NONE;
  }

  /** All versions through this one are confirmed, as far as the leader has said. */
   public long confirmedVersion() {
    return confirmedVersion;
  }

  /**
   * Whether it may serve local reads: it has had everything that its leader had when it first knew
   * of this process. Before that, reads could show older data than an earlier process showed. They
   * are also refused while a snapshot is installed in place, because it applies batches key by key.
   */
   public boolean isCaughtUp() {
    return caughtUp && state.isComplete() && !state.store().isPartial();
  }
}
