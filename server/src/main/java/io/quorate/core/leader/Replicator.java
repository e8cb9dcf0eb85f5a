package io.quorate.core.leader;

import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.Lease;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.SnapshotReader;
import org.jspecify.annotations.Nullable;

/**
 * Brings every follower up to date and keeps it so: learns which process it is, sends it what it
 * lacks from the backlog or by a snapshot, and counts what that process acknowledges.
 *
 * <pre>
 *          heartbeat accepted              everything handed over
 *  PROBING ------------------> CATCHING_UP ----------------------> STREAMING
 *     ^                            |   ^                               |
 *     |   lost, other process or   |   |  fell behind by a window,     |
 *     +----- other leadership -----+   +---- or off the backlog -------+
 * </pre>
 */
final class Replicator {

  private final LeadershipClaim claim;
  private final AppendedWrites writes;
  private final Retention retention;
  private final Followers followers;
  private final CatchUp catchUp;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private final LeaderSettings settings;
  private final RequestNumbers numbers;
  private @Nullable Leadership newer;

  Replicator(
      LeadershipClaim claim,
      LeaderSettings settings,
      AppendedWrites writes,
      Retention retention,
      Followers followers,
      Outbox outbox,
      LeaderLimits limits,
      RequestNumbers numbers) {
    this.claim = claim;
    this.settings = settings;
    this.writes = writes;
    this.retention = retention;
    this.followers = followers;
    this.catchUp = new CatchUp(claim, writes, retention, outbox, limits, numbers);
    this.outbox = outbox;
    this.limits = limits;
    this.numbers = numbers;
  }

  /** A write was appended: hands it to all followers that can take it. */
  void replicate(Write write) {
    for (FollowerProgress follower : followers.all()) {
      follower.onAppended(write.mutations());
      if (follower.state != FollowerState.PROBING && follower.entered) {
        catchUp.pump(follower, write);
      }
    }
  }

  void tick(long nowNanos) {
    for (FollowerProgress follower : followers.all()) {
      if (follower.state != FollowerState.PROBING
          && follower.isSilent(nowNanos, limits.linkTimeoutNanos())) {
        lose(follower, nowNanos);
      }
      if (!follower.heartbeatUnderWay && nowNanos >= follower.nextHeartbeatNanos) {
        follower.heartbeatUnderWay = true;
        follower.heartbeatNumber = numbers.next();
        follower.heartbeatSentNanos = nowNanos;
        follower.nextHeartbeatNanos = nowNanos + limits.heartbeatNanos();
        outbox.heartbeat(follower.follower, follower.heartbeatNumber, heartbeat(follower.process));
      }
    }
  }

  private Heartbeat heartbeat(@Nullable ProcessIdentity process) {
    return claim.isWon()
        ? leading(process == null ? ProcessIdentity.NONE : process)
        : Heartbeat.preVote(settings.minWriteQuorum(), settings.leaseNanos());
  }

  private Heartbeat leading(ProcessIdentity process) {
    return new Heartbeat(
        claim.leadership(),
        process,
        settings.base(),
        settings.elected(),
        settings.unclean(),
        writes.lastVersion(),
        writes.announcedConfirmedVersion(),
        retention.tombstoneFloor(),
        retention.receiptFloor(),
        settings.minWriteQuorum(),
        settings.leaseNanos());
  }

  /**
   * Sends heartbeats to all at the next tick, even if one is under way, because the leadership has
   * begun.
   */
  void heartbeatAll(long nowNanos) {
    for (FollowerProgress follower : followers.all()) {
      follower.nextHeartbeatNanos = nowNanos;
      startOver(follower);
    }
  }

  void onHeartbeatReply(int index, long heartbeatNumber, Reply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (!follower.heartbeatUnderWay || follower.heartbeatNumber != heartbeatNumber) {
      return;
    }
    follower.heartbeatUnderWay = false;
    if (follower.hasLeft(reply.process())) {
      lose(follower, nowNanos);
      return;
    }
    String counted = countedAs(follower, reply.process());
    if (counted != null) {
      lose(follower, nowNanos);
      follower.problem = counted;
      return;
    }
    follower.heardAt(nowNanos);
    follower.problem = null;
    String difference = difference(reply.verdict());
    if (difference != null) {
      lose(follower, nowNanos);
      noteNewer(follower, reply);
      follower.problem = difference;
      return;
    }
    if (!claim.isWon()) {
      follower.lastReply = reply;
      follower.problem = reply.isEmpty() ? null : reply.holds();
      follower.retryNanos = limits.heartbeatNanos();
      return;
    }
    if (!reply.process().equals(follower.process)) {
      if (follower.process == null && reply.counts()) {
        follower.cameWith = new Revision(reply.leadership().epoch(), reply.lastVersion());
      }
      enterProcess(follower, reply.process(), nowNanos);
      // The next heartbeat names this process: only then can it know when it has caught up.
      follower.nextHeartbeatNanos = nowNanos;
    }
    switch (reply.verdict()) {
      case ACCEPTED -> onAccepted(follower, reply);
      case OTHER_LEADERSHIP -> {
        lose(follower, nowNanos);
        noteNewer(follower, reply);
        follower.problem =
            "follows another leadership, of epoch "
                + reply.votedFor().epoch()
                + ", "
                + reply.holds();
      }
      case FULL -> {
        noteLease(follower, reply);
        lose(follower, nowNanos);
        follower.problem = Reply.NO_ROOM;
      }
      case OTHER_PROCESS,
          OTHER_SNAPSHOT,
          LEASED,
          OTHER_MIN_WRITE_QUORUM,
          OTHER_LEASE,
          OTHER_MEMBERS ->
          lose(follower, nowNanos);
    }
  }

  /** Why this process cannot count for the follower, in words; null when it can. */
  private @Nullable String countedAs(FollowerProgress follower, ProcessIdentity process) {
    if (process.equals(settings.process())) {
      return "is this leader itself, which is none of its followers";
    }
    if (process.sharesDataWith(settings.process())) {
      return copyOf("this leader");
    }
    FollowerProgress twin = followers.twinOf(follower, process);
    if (twin == null) {
      return null;
    }
    return twin.process == null || process.equals(twin.process)
        ? "is the same node as " + twin.name
        : copyOf(twin.name);
  }

  private static String copyOf(String original) {
    return "has a copy of the DATA_DIR of " + original + ": start it with an empty one";
  }

  /** Which of the follower's settings differs from this leader's, in words; null when none. */
  private @Nullable String difference(Reply.Verdict verdict) {
    return switch (verdict) {
      case OTHER_MIN_WRITE_QUORUM ->
          "has another MIN_WRITE_QUORUM than this leader's " + settings.minWriteQuorum();
      case OTHER_LEASE ->
          settings.leaseNanos() == 0
              ? "has a DATA_DIR, and this leader has none"
              : "has another LEASE_MS than this leader's "
                  + settings.leaseNanos() / 1_000_000
                  + ", or no DATA_DIR";
      default -> null;
    };
  }

  private void onAccepted(FollowerProgress follower, Reply reply) {
    follower.retryNanos = limits.heartbeatNanos();
    noteLease(follower, reply);
    follower.knowsMembers |= reply.counts() && reply.votedFor().equals(claim.leadership());
    if (follower.leaves) {
      return;
    }
    follower.entered = reply.leadership().equals(claim.leadership());
    if (!follower.entered) {
      if (reply.isUninitialised() && !mayEnter(follower, reply.process())) {
        follower.problem = "has lost its data: it joins once others confirm that nobody else leads";
        return;
      }
      follower.state = FollowerState.CATCHING_UP;
      if (follower.snapshot == null && !catchUp.resume(follower, reply)) {
        catchUp.beginEntering(follower, reply, settings.isMerged(reply.process()));
      }
      return;
    }
    catchUp.acknowledgeThrough(follower, reply.appliedVersion());
    if (follower.state == FollowerState.PROBING) {
      follower.next = follower.acknowledged.through() + 1;
      follower.state = FollowerState.CATCHING_UP;
      catchUp.resume(follower, reply);
    }
    catchUp.pump(follower);
  }

  /** With its reply, the follower has promised to grant no other node an epoch for a lease. */
  private static void noteLease(FollowerProgress follower, Reply reply) {
    if (reply.counts()) {
      follower.leaseFromNanos = follower.heartbeatSentNanos;
    }
  }

  /**
   * Whether a node that lost its data may enter. Before the loss, it may have granted a later epoch
   * to a candidate that still waits for grants, but for no longer than a lease. If enough other
   * followers still follow this leader after that time, that candidate has failed.
   */
  private boolean mayEnter(FollowerProgress follower, ProcessIdentity process) {
    long sinceNanos = follower.processSinceNanos + Lease.withMargin(settings.leaseNanos());
    return !settings.elected()
        || settings.unclean()
        || settings.isMerged(process)
        || (followers.isChangeKnown()
            && followers.heardSince(sinceNanos, follower)
                >= settings.leaseFollowers(followers.size()));
  }

  /** Notes that the node has granted a later epoch: this leadership is over, or will not last. */
  private void noteNewer(FollowerProgress follower, Reply reply) {
    if (!follower.leaves && claim.isWon() && reply.votedFor().epoch() > claim.leadership().epoch()) {
      newer = reply.votedFor();
    }
  }

  /** A leadership of a later epoch that some follower has granted; null when none is known. */
  @Nullable Leadership newer() {
    return newer;
  }

  /** The follower has a new process: what the old one acknowledged no longer counts. */
  private void enterProcess(FollowerProgress follower, ProcessIdentity process, long nowNanos) {
    writes.withdraw(follower.follower);
    follower.enterProcess(process);
    follower.processSinceNanos = nowNanos;
    startOver(follower);
  }

  void onAppendReply(int index, Reply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (!isBelieved(follower, reply, nowNanos)) {
      return;
    }
    follower.heardAt(nowNanos);
    VersionRanges acknowledged = reply.acknowledged();
    for (int range = 0; range < acknowledged.size(); range++) {
      catchUp.acknowledge(follower, acknowledged.first(range), acknowledged.last(range));
    }
    catchUp.acknowledgeThrough(follower, reply.appliedVersion());
    if (follower.state != FollowerState.PROBING) {
      catchUp.pump(follower);
    }
  }

  void onSnapshotReply(int index, SnapshotChunk chunk, Reply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    SnapshotReader snapshot = follower.snapshot;
    if (snapshot == null || !snapshot.isLatest(chunk) || !isBelieved(follower, reply, nowNanos)) {
      return;
    }
    follower.heardAt(nowNanos);
    if (chunk.last()) {
      follower.snapshot = null;
      follower.entered = true;
      catchUp.acknowledgeThrough(follower, reply.appliedVersion());
      catchUp.pump(follower);
    } else {
      catchUp.sendNextChunk(follower, snapshot);
    }
  }

  /**
   * Whether a reply counts. If it shows another process or leadership, the leader sends heartbeats
   * until it knows the follower again.
   */
  private boolean isBelieved(FollowerProgress follower, Reply reply, long nowNanos) {
    if (follower.hasLeft(reply.process())) {
      return false;
    }
    boolean sameProcess = reply.process().equals(follower.process);
    if (sameProcess && reply.verdict() == Reply.Verdict.ACCEPTED) {
      return reply.votedFor().equals(claim.leadership());
    }
    noteNewer(follower, reply);
    boolean late = sameProcess && reply.verdict() == Reply.Verdict.OTHER_PROCESS;
    if (!late && follower.state != FollowerState.PROBING) {
      lose(follower, nowNanos);
      follower.problem = reply.verdict() == Reply.Verdict.FULL ? Reply.NO_ROOM : null;
    }
    return false;
  }

  void onLost(int index, long session, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (session == follower.session) {
      lose(follower, nowNanos);
    }
  }

  private void lose(FollowerProgress follower, long nowNanos) {
    follower.nextHeartbeatNanos = nowNanos + follower.retryNanos;
    follower.retryNanos = Math.min(2 * follower.retryNanos, limits.heartbeatMaxNanos());
    follower.lastReply = null;
    follower.problem = null;
    startOver(follower);
  }

  private void startOver(FollowerProgress follower) {
    follower.state = FollowerState.PROBING;
    if (follower.snapshot != null) {
      follower.interrupted = follower.snapshot;
      follower.snapshot = null;
    }
    catchUp.openSession(follower);
  }
}
