package io.quorate.core.election;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Disk;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.Tally;
import io.quorate.core.view.ElectionCause;
import io.quorate.core.view.PreVoteStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A candidate's view of all nodes of the cluster. Owned by {@link Election}. */
final class Electorate {

  private final NodeState state;
  private final ProcessIdentity process;
  private final Membership members;
  private final ElectionSettings settings;
  private final List<Peer> peers = new ArrayList<>();

  /** The newest quorum policy that a voter has reported. */
  private QuorumPolicy reportedPolicy = QuorumPolicy.NONE;

  /** An earlier candidacy of this node, for which its voters may still be waiting. */
  private Leadership abandoned = Leadership.NONE;

  /** The newest settings that a voter has reported. */
  private @Nullable StoredSettings reportedSettings;

  private BooleanSupplier ownDiskStaysSlow = () -> false;

  /**
   * @param state this node's state
   * @param process this node's process; a peer with the same one is this node under a second name
   * @param members the membership that holds the election, which includes this node
   */
  Electorate(
      NodeState state,
      ProcessIdentity process,
      Membership members,
      ElectionSettings settings,
      RequestNumbers numbers) {
    this.state = state;
    this.process = process;
    this.members = members;
    this.settings = settings;
    for (String url : members.others()) {
      peers.add(new Peer(peers.size(), Membership.name(url), numbers));
    }
  }

  /** The other nodes, in membership order. */
  List<Peer> peers() {
    return peers;
  }

  /** Whether this is a single-node cluster. */
  boolean isAlone() {
    return peers.isEmpty();
  }

  Peer peer(int peer) {
    return peers.get(peer);
  }

  /** The epoch of the candidate's membership. */
  long membersEpoch() {
    return members.config().epoch();
  }

  /** Whether this node is being removed, and so cannot be elected. */
  boolean isLeaving() {
    return members.isLeaving();
  }

  /** The learner; null if there is none. */
  @Nullable Peer learner() {
    int learner = members.config().learner();
    return learner == JointConfig.NO_NODE ? null : peers.get(members.followerOf(learner));
  }

  /**
   * Counts the votes of this node and the given peers. While a membership change is unsettled, the
   * candidate needs a quorum of both the incoming and the outgoing voters (Ongaro's dissertation,
   * section 4.3). Otherwise each set could elect a leader of its own.
   */
  Tally tally(boolean withSelf, List<Peer> others) {
    JointConfig config = members.config();
    return tally(config.incoming(), withSelf, others)
        .worse(tally(config.outgoing(), withSelf, others));
  }

  private Tally tally(long voters, boolean withSelf, List<Peer> others) {
    int nodes = withSelf && JointConfig.contains(voters, members.self()) ? 1 : 0;
    for (Peer peer : others) {
      nodes += JointConfig.contains(voters, members.nodeOf(peer.index)) ? 1 : 0;
    }
    return new Tally(
        nodes,
        ElectionQuorum.needed(Long.bitCount(voters) - 1, settings.maxMissingVoters(policy())));
  }

  /**
   * The newest quorum policy of this node and the voters that have responded. A candidate that
   * missed a lowering of the minimum would otherwise accept too few votes, and could miss every
   * holder of a confirmed write.
   */
  QuorumPolicy policy() {
    return state.policy().orNewer(reportedPolicy);
  }

  /** The newest settings of this node and the voters that have responded. */
  ClusterSettings clusterSettings() {
    Membership stored = state.membership();
    // A membership change has adapted the default quorum to the new number of nodes.
    Membership own =
        stored == null || settings.cause() == ElectionCause.MEMBERSHIP_CHANGE ? members : stored;
    return new StoredSettings(
            own.settings(), state.policy(), state.epochState().leadership().epoch())
        .orNewer(reportedSettings)
        .settings();
  }

  /**
   * Records the policy and the settings in a reply. A non-voter may belong to another cluster, so
   * its policy is ignored.
   */
  void recordPolicy(Peer from, @Nullable ReportedPolicy theirs, Leadership entered) {
    if (theirs != null && isVoter(from)) {
      reportedPolicy = reportedPolicy.orNewer(theirs.policy());
      ClusterSettings reported = theirs.settings();
      if (reported != null) {
        reportedSettings =
            new StoredSettings(reported, theirs.policy(), entered.epoch())
                .orNewer(reportedSettings);
      }
    }
  }

  /**
   * Whether the leader responds, and enough nodes that this one could serve writes with the default
   * quorum.
   */
  boolean canTakeOver() {
    int needed = Math.max(members.writeQuorum(), policy().minimumOr(settings.initialMinimum()));
    return leader() != null
        && eligiblePeers(peer -> peer.preVoteReply, reply -> !reply.machine().hasFailingDisk())
                .size()
            >= needed;
  }

  /** Whether the peer is an incoming or an outgoing voter. */
  boolean isVoter(Peer peer) {
    int node = members.nodeOf(peer.index);
    return JointConfig.contains(members.config().incoming() | members.config().outgoing(), node);
  }

  /** Whether the process has the data directory of this node, or of a voter that has responded. */
  boolean isVoterProcess(ProcessIdentity other) {
    return other.sharesDataWith(process)
        || peers.stream()
            .filter(this::isVoter)
            .anyMatch(
                peer ->
                    peer.preVoteReply != null && peer.preVoteReply.process().sharesDataWith(other));
  }

  boolean allResponded() {
    return peers.stream().allMatch(peer -> peer.preVoteReply != null);
  }

  boolean allRespondedOrFailed() {
    return peers.stream().allMatch(peer -> peer.preVoteReply != null || peer.failed);
  }

  /** How many peers have not replied to the pre-vote. */
  long silentPeers() {
    return peers.stream().filter(peer -> peer.preVoteReply == null).count();
  }

  /** Whether every node is known to have never held any data. */
  boolean isNewCluster() {
    return state.isUninitialised() && peers.stream().allMatch(Peer::isUninitialised);
  }

  /** Whether this node and all that have responded are empty. */
  boolean mayBeNewCluster() {
    return state.isUninitialised()
        && peers.stream().allMatch(peer -> peer.preVoteReply == null || peer.isUninitialised());
  }

  /** The names of the peers that have not replied to the pre-vote. */
  String silentNames() {
    return names(peer -> peer.preVoteReply == null);
  }

  private String names(Predicate<Peer> filter) {
    return peers.stream().filter(filter).map(peer -> peer.name).collect(Collectors.joining(", "));
  }

  /** Why these nodes must not found a cluster, worded to follow this node's name; else null. */
  @Nullable String foundingConflict(long nowNanos) {
    return state.clusterIdentity().existingCluster().conflictWith(members, nowNanos);
  }

  /** Whether this node's own vote counts: it still has everything that it acknowledged. */
  boolean hasIntactData() {
    return state.isIntact() && !state.isUninitialised();
  }

  /** Counts the eligible voters that have responded, this node included. */
  Tally reachable() {
    return tally(hasIntactData(), eligiblePeers(peer -> peer.preVoteReply, reply -> true));
  }

  PreVoteStatus status() {
    PreVoteStatus incoming = status(members.config().incoming());
    PreVoteStatus outgoing = status(members.config().outgoing());
    return outgoing.eligible() - outgoing.needed() < incoming.eligible() - incoming.needed()
        ? outgoing
        : incoming;
  }

  private PreVoteStatus status(long voters) {
    List<Peer> responding = peers.stream().filter(peer -> peer.preVoteReply != null).toList();
    List<Peer> intact = eligiblePeers(peer -> peer.preVoteReply, reply -> true);
    Tally eligible = tally(voters, hasIntactData(), intact);
    return new PreVoteStatus(
        Long.bitCount(voters),
        tally(voters, true, responding).nodes(),
        eligible.nodes(),
        eligible.needed(),
        policy().minimumOr(settings.initialMinimum()));
  }

  /**
   * Counts the reachable voters that could vote now: no leader holds a read lease from them, or the
   * leader that does is reachable and can be made to vote first.
   *
   * @param resigned a leadership that this node gave up, which voids its read leases
   * @param selfLeftNanos how long a leader still holds a read lease from this node
   */
  Tally freeToVote(Leadership resigned, long selfLeftNanos) {
    Peer leader = leader();
    Leadership current =
        leader == null || leader.preVoteReply == null ? resigned : leader.preVoteReply.leadership();
    boolean selfFree = selfLeftNanos == 0 || current.equals(state.votedFor());
    return tally(
        hasIntactData() && selfFree,
        eligiblePeers(
            peer -> peer.preVoteReply,
            reply ->
                reply.readLeaseLeftNanos() == 0
                    || reply.votedFor().equals(current)
                    || reply.votedFor().equals(abandoned)));
  }

  /** Whether a peer has reported in the pre-vote that its data differs from the majority's. */
  boolean anyPeerDiverged() {
    return peers().stream()
        .anyMatch(peer -> peer.preVoteReply != null && peer.preVoteReply.machine().diverged());
  }

  void disregardVotesFor(Leadership candidacy) {
    abandoned = candidacy;
  }

  /** A voter that is past its own pre-vote, or null. Such a node reports that it is bound. */
  @Nullable Peer activeCandidate() {
    long entered = state.epochState().leadership().epoch();
    List<Peer> active =
        eligiblePeers(
            peer -> peer.preVoteReply,
            reply ->
                reply.candidate()
                    && reply.readLeaseLeftNanos() > 0
                    && reply.votedFor().epoch() > entered);
    return active.isEmpty() ? null : active.get(0);
  }

  /** Whether this node's log can take a vote, now or once it is no longer busy. */
  boolean canPersist() {
    return !Disk.isExhausted(state.disk());
  }

  /**
   * The other voters that still have everything that they acknowledged. Peers that share a data
   * directory count once. A wiped or cloned node could otherwise complete a quorum in which no node
   * has a confirmed write.
   *
   * @param replyOf selects the peer's reply to examine
   */
  <R extends Reply> List<Peer> eligiblePeers(
      Function<Peer, @Nullable R> replyOf, Predicate<R> filter) {
    List<Peer> eligible = new ArrayList<>();
    Set<Long> disks = new HashSet<>();
    disks.add(process.incarnation());
    for (Peer peer : peers) {
      R reply = replyOf.apply(peer);
      if (reply != null
          && isVoter(peer)
          && reply.hasIntactData()
          && filter.test(reply)
          && disks.add(reply.process().incarnation())) {
        eligible.add(peer);
      }
    }
    return eligible;
  }

  /** The names of the peers from which a leader still holds a read lease. */
  String namesBoundByReadLease() {
    return names(peer -> peer.preVoteReply != null && peer.preVoteReply.readLeaseLeftNanos() > 0);
  }

  /** The current leader, if it responds; else null. */
  @Nullable Peer leader() {
    Peer latest = null;
    long epoch = 0;
    for (Peer peer : peers) {
      Reply reply = peer.preVoteReply;
      if (reply != null && reply.leading() && !peer.failed && isVoter(peer)) {
        if (latest == null || reply.leadership().epoch() > epoch) {
          latest = peer;
          epoch = reply.leadership().epoch();
        }
      }
    }
    return latest;
  }

  /** A node that leads, or has entered a later epoch than this node; null when there is none. */
  @Nullable Peer successor() {
    for (Peer peer : peers) {
      Reply reply = peer.preVoteReply;
      if (reply != null && isVoter(peer)) {
        boolean later = reply.leadership().epoch() > state.epochState().leadership().epoch();
        if (reply.leading() || (!state.isUninitialised() && later)) {
          return peer;
        }
      }
    }
    return null;
  }

  /** The longest round trip among the peers. */
  long maxRoundTripNanos() {
    return peers.stream().mapToLong(peer -> peer.roundTripNanos).max().orElse(0);
  }

  void yieldWhile(BooleanSupplier slow) {
    ownDiskStaysSlow = slow;
  }

  /**
   * How many turns this node lets pass: one for each eligible voter that is more up to date, where
   * the incarnation breaks ties. If its disk stays slow and another's is not, it also lets the
   * turns of all others pass. So does a node whose data has diverged. The others do not rank by
   * disks, whose speeds change during an election.
   */
  int turnsToWait() {
    boolean yields =
        ownDiskStaysSlow.getAsBoolean()
            && !eligiblePeers(
                    peer -> peer.preVoteReply, reply -> !reply.machine().diskSpeed().isSlow())
                .isEmpty();
    yields |= state.isDiverged();
    return peersAhead() + (yields ? 1 + (int) (peers.size() - silentPeers()) : 0);
  }

  private int peersAhead() {
    int ahead = 0;
    for (Peer peer : peers) {
      Reply reply = peer.preVoteReply;
      if (reply != null && isVoter(peer) && reply.hasIntactData() && isAhead(reply)) {
        ahead++;
      }
    }
    return ahead;
  }

  private boolean isAhead(Reply reply) {
    Revision theirs = new Revision(reply.leadership().epoch(), reply.appliedVersion());
    int compared =
        theirs.compareTo(
            new Revision(state.epochState().leadership().epoch(), state.applied().through()));
    return compared == 0 ? reply.process().incarnation() > process.incarnation() : compared > 0;
  }

  /** The highest epoch in which this node or any responding peer has voted. */
  long latestEpoch() {
    long latest = state.votedFor().epoch();
    for (Peer peer : peers) {
      if (peer.preVoteReply != null) {
        latest = Math.max(latest, peer.preVoteReply.votedFor().epoch());
      }
    }
    return latest;
  }

  /** The newest version at this node or in any pre-vote reply. */
  long newestVersion() {
    long newest = state.lastVersion();
    for (Peer peer : peers) {
      if (peer.preVoteReply != null) {
        newest = Math.max(newest, peer.preVoteReply.lastVersion());
      }
    }
    return newest;
  }

  /** The processes that have replied to a vote request, by their peer's name. */
  Map<String, ProcessIdentity> votedProcesses() {
    Map<String, ProcessIdentity> processes = new HashMap<>();
    for (Peer peer : peers) {
      if (peer.voteReply != null) {
        processes.put(peer.name, peer.voteReply.process());
      }
    }
    return processes;
  }

  /**
   * Describes a missed quorum: the tally, the voters that are missing, and the risk without them.
   */
  String describeShortfall(Tally tally, String verb, Function<Peer, @Nullable Reply> replyOf) {
    List<String> missing = new ArrayList<>();
    for (Peer peer : peers) {
      Reply reply = replyOf.apply(peer);
      if (!isVoter(peer)) {
        continue;
      }
      if (reply == null) {
        missing.add(peer.name + " " + peer.describeSilence());
      } else if (reply.verdict() != Reply.Verdict.ACCEPTED) {
        missing.add(peer.name + " " + Peer.describeRefusal(reply));
      } else if (!reply.hasIntactData()) {
        missing.add(peer.name + " has lost its data, or never had any");
      }
    }
    if (!hasIntactData()) {
      missing.add("this node has lost its data, or never had any");
    }
    return "the election needs "
        + tally.needed()
        + (tally.needed() == 1 ? " voter" : " voters")
        + " with intact data"
        + (state.isUninitialised() ? " (all " + (peers.size() + 1) + " in a new cluster)" : "")
        + (", and " + verb + " " + tally.nodes())
        + (missing.isEmpty() ? "" : ": " + String.join(", ", missing))
        + "; without them, confirmed writes that only they hold could be lost";
  }
}
