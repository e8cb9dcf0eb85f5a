package io.quorate.core.sim.checks.rules;

import io.quorate.core.Cores;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.sim.checks.SettingsCheck;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import java.util.BitSet;

/** What the delivered replies of one node allow one leader to believe about that node. */
final class FollowerRecord {

  /** In place of the time of something that has not happened. */
  static final long NEVER = Long.MIN_VALUE;

  final SimNode node;
  private final Leadership leadership;

  // These belong to the latest process that has replied to a heartbeat. Times are the leader's.
  private ProcessIdentity process = ProcessIdentity.NONE;
  private final BitSet acknowledged = new BitSet();
  long processSinceNanos;
  boolean entered;

  /** Whether the latest reply to a heartbeat came from a node without any data. */
  boolean uninitialised;

  // These last as long as the node's data.
  long readLeaseUntilNanos = NEVER;

  /** When the latest heartbeat was sent that the node has accepted with intact data. */
  long followedNanos = NEVER;

  QuorumPolicy policy = QuorumPolicy.NONE;
  Revision settingsId = Revision.NONE;

  FollowerRecord(SimNode node, Leadership leadership) {
    this.node = node;
    this.leadership = leadership;
  }

  void onHeartbeatReply(PeerRequest request, LeaderHeartbeat heartbeat, Reply reply) {
    if (!reply.process().equals(process)) {
      switchTo(reply.process(), request.sender().nowNanos());
    }
    uninitialised = reply.isUninitialised();
    if (request.isFollowedIn(reply) && reply.hasIntactData()) {
      long untilNanos = request.sentNanos() + heartbeat.requestedReadLeaseNanos();
      readLeaseUntilNanos = Math.max(readLeaseUntilNanos, untilNanos);
      followedNanos = request.sentNanos();
      policy = storedPolicy(request, reply);
      settingsId = SettingsCheck.idOf(request.members().settings());
    }
    onReply(reply);
  }

  /** A newer policy than the heartbeat's may have reached the node in its pre-vote. */
  private QuorumPolicy storedPolicy(PeerRequest request, Reply reply) {
    ReportedPolicy reported = ((HeartbeatReply) reply).stored();
    QuorumPolicy sent = request.members().policy();
    return reported != null && reported.policy().epoch() == leadership.epoch()
        ? sent.orNewer(reported.policy())
        : sent;
  }

  private void switchTo(ProcessIdentity next, long nowNanos) {
    if (next.incarnation() != process.incarnation()) {
      readLeaseUntilNanos = NEVER;
      followedNanos = NEVER;
      policy = QuorumPolicy.NONE;
      settingsId = Revision.NONE;
    }
    process = next;
    processSinceNanos = nowNanos;
    entered = false;
    acknowledged.clear();
  }

  /** Records the versions in any reply. */
  void onReply(Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED
        || !reply.process().equals(process)
        || !reply.leadership().equals(leadership)) {
      return;
    }
    entered = true;
    acknowledged.set(0, Math.toIntExact(reply.appliedVersion() + 1));
    addAll(Cores.versionsIn(reply), acknowledged);
  }

  static void addAll(VersionRanges versions, BitSet set) {
    for (int range = 0; range < versions.size(); range++) {
      set.set(Math.toIntExact(versions.first(range)), Math.toIntExact(versions.last(range) + 1));
    }
  }

  boolean hasAcknowledged(long version) {
    return acknowledged.get(Math.toIntExact(version));
  }

  /** The lowest version that the current process has not acknowledged. */
  long firstMissing() {
    return acknowledged.nextClearBit(1);
  }

  /** Returns 0 if the current process has acknowledged nothing. */
  long newestAcknowledged() {
    return Math.max(0, acknowledged.length() - 1);
  }

  boolean hasFollowed() {
    return followedNanos != NEVER;
  }

  @Override
  public String toString() {
    return node.toString();
  }
}
