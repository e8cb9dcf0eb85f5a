package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Reply;
import io.quorate.core.data.Revision;
import io.quorate.core.data.JointConfig;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.Tally;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All nodes of a cluster, as a candidate knows them. Owned by {@link Election}. */
final class Electorate {

  private final NodeState self;
  private final ProcessIdentity process;
  private final Membership members;
  private final int minWriteQuorum;
  private final List<Peer> peers = new ArrayList<>();

  /**
   * @param self what this node holds
   * @param process this node's; another node with the same one is this node under a second name
   * @param members those that are to elect this node, which is one of them
   */
  Electorate(
      NodeState self,
      ProcessIdentity process,
      Membership members,
      int minWriteQuorum,
      RequestNumbers numbers) {
    this.self = self;
    this.process = process;
    this.members = members;
    this.minWriteQuorum = minWriteQuorum;
    for (String url : members.others()) {
      peers.add(new Peer(peers.size(), Membership.name(url), numbers));
    }
  }

  /** The others, in the order of the configuration. */
  List<Peer> peers() {
    return peers;
  }

  /** Whether there are no others. */
  boolean isAlone() {
    return peers.isEmpty();
  }

  Peer peer(int peer) {
    return peers.get(peer);
  }

  /** Of the nodes that this candidate knows. */
  long membersEpoch() {
    return members.config().epoch();
  }

  /** Whether this node is being removed, and so cannot be elected. */
  boolean isLeaving() {
    return members.isLeaving();
  }

  /** The node that learns, and has no say; null if none does. */
  @Nullable Peer learner() {
    int learner = members.config().learner();
    return learner == JointConfig.NOBODY ? null : peers.get(members.followerOf(learner));
  }

  /**
   * Counts this node and others. While a change of the nodes can still be undone, it takes enough
   * of those before it, and enough of those after it.
   */
  Tally tally(boolean withSelf, List<Peer> others) {
    JointConfig votes = members.config();
    return tally(votes.incoming(), withSelf, others).scarcer(tally(votes.outgoing(), withSelf, others));
  }

  private Tally tally(long voters, boolean withSelf, List<Peer> others) {
    int nodes = withSelf && JointConfig.has(voters, members.self()) ? 1 : 0;
    for (Peer peer : others) {
      nodes += JointConfig.has(voters, members.nodeOf(peer.follower)) ? 1 : 0;
    }
    return new Tally(nodes, ElectionQuorum.needed(Long.bitCount(voters) - 1, minWriteQuorum));
  }

  /** Whether the node has a say, now or before a change that can still be undone. */
  boolean votes(Peer peer) {
    int node = members.nodeOf(peer.follower);
    return JointConfig.has(members.config().incoming() | members.config().outgoing(), node);
  }

  /** Whether this is the process of this node, or has answered for another that has a say. */
  boolean hasSay(ProcessIdentity other) {
    return other.sharesDataWith(process)
        || peers.stream()
            .filter(this::votes)
            .anyMatch(
                peer -> peer.lastReply != null && peer.lastReply.process().sharesDataWith(other));
  }

  boolean allAnswered() {
    return peers.stream().allMatch(peer -> peer.lastReply != null);
  }

  boolean allTried() {
    return peers.stream().allMatch(peer -> peer.lastReply != null || peer.failed);
  }

  /** Whether all nodes are known to never have held anything. */
  boolean isBrandNew() {
    return self.isUninitialised() && peers.stream().allMatch(Peer::isUninitialised);
  }

  /** Whether this node holds all that it has acknowledged. */
  boolean selfCounts() {
    return self.isComplete() && !self.isUninitialised();
  }

  /** How many can be reached and hold all that they have acknowledged, this node included. */
  Tally reachable() {
    return tally(selfCounts(), counting(peer -> peer.lastReply, reply -> true));
  }

  /**
   * How many of those could grant now: no leader holds a lease from them, or the one that does
   * answers and can be asked first.
   *
   * @param released a leadership of this node that has ended, so that its leases no longer matter
   * @param selfLeftNanos how long a leader still holds a lease from this node
   */
  Tally free(Leadership released, long selfLeftNanos) {
    Peer leader = leader();
    Leadership present =
        leader == null || leader.lastReply == null ? released : leader.lastReply.leadership();
    boolean selfFree = selfLeftNanos == 0 || present.equals(self.votedFor());
    return tally(
        selfCounts() && selfFree,
        counting(
            peer -> peer.lastReply,
            reply -> reply.leaseLeftNanos() == 0 || reply.votedFor().equals(present)));
  }

  /**
   * The others that have a say and hold all that they have acknowledged, each disk once.
   *
   * @param said what a node has answered
   */
  List<Peer> counting(Function<Peer, @Nullable Reply> said, Predicate<Reply> which) {
    List<Peer> counting = new ArrayList<>();
    Set<Long> disks = new HashSet<>();
    disks.add(process.incarnation());
    for (Peer peer : peers) {
      Reply reply = said.apply(peer);
      if (reply != null
          && votes(peer)
          && reply.counts()
          && which.test(reply)
          && disks.add(reply.process().incarnation())) {
        counting.add(peer);
      }
    }
    return counting;
  }

  /** The other nodes from which a leader still holds a lease, in words. */
  String leased() {
    return peers.stream()
        .filter(peer -> peer.lastReply != null && peer.lastReply.leaseLeftNanos() > 0)
        .map(peer -> peer.name)
        .collect(Collectors.joining(", "));
  }

  /** The present leader, if it answers; null when none is known. */
  @Nullable Peer leader() {
    Peer latest = null;
    long epoch = 0;
    for (Peer peer : peers) {
      Reply reply = peer.lastReply;
      if (reply != null && reply.leading() && !peer.failed && votes(peer)) {
        if (latest == null || reply.leadership().epoch() > epoch) {
          latest = peer;
          epoch = reply.leadership().epoch();
        }
      }
    }
    return latest;
  }

  /** A node that leads, or has entered a later epoch than this node; null when there is none. */
  @Nullable Peer replacing() {
    for (Peer peer : peers) {
      Reply reply = peer.lastReply;
      if (reply != null && votes(peer)) {
        boolean later = reply.leadership().epoch() > self.epochState().leadership().epoch();
        if (reply.leading() || (!self.isUninitialised() && later)) {
          return peer;
        }
      }
    }
    return null;
  }

  /** How long the slowest of the latest replies took. */
  long replyNanos() {
    return peers.stream().mapToLong(peer -> peer.replyNanos).max().orElse(0);
  }

  /**
   * How many others hold more than this node, and all that they acknowledged. Of two that hold the
   * same, one counts as ahead.
   */
  int ahead() {
    int ahead = 0;
    for (Peer peer : peers) {
      Reply reply = peer.lastReply;
      if (reply != null && votes(peer) && reply.counts() && isAhead(reply)) {
        ahead++;
      }
    }
    return ahead;
  }

  private boolean isAhead(Reply reply) {
    Revision theirs = new Revision(reply.leadership().epoch(), reply.appliedVersion());
    int compared =
        theirs.compareTo(
            new Revision(self.epochState().leadership().epoch(), self.applied().through()));
    return compared == 0 ? reply.process().incarnation() > process.incarnation() : compared > 0;
  }

  /** Latest epoch that any of them has granted. */
  long latestEpoch() {
    long latest = self.votedFor().epoch();
    for (Peer peer : peers) {
      if (peer.lastReply != null) {
        latest = Math.max(latest, peer.lastReply.votedFor().epoch());
      }
    }
    return latest;
  }

  /** Newest version that any of them had seen when it was asked what it has. */
  long newestVersion() {
    long newest = self.lastVersion();
    for (Peer peer : peers) {
      if (peer.lastReply != null) {
        newest = Math.max(newest, peer.lastReply.lastVersion());
      }
    }
    return newest;
  }

  /** Incarnations of those that have granted. */
  Set<Long> granted() {
    Set<Long> incarnations = new HashSet<>();
    for (Peer peer : peers) {
      if (peer.grant != null) {
        incarnations.add(peer.grant.process().incarnation());
      }
    }
    return incarnations;
  }

  /** Says which nodes are missing when only so many count, and what could be lost without them. */
  String tooFew(Tally tally, String which, Function<Peer, @Nullable Reply> said) {
    List<String> missing = new ArrayList<>();
    for (Peer peer : peers) {
      Reply reply = said.apply(peer);
      if (!votes(peer)) {
        continue;
      }
      if (reply == null) {
        missing.add(peer.name + " " + peer.silence());
      } else if (reply.verdict() != Reply.Verdict.ACCEPTED) {
        missing.add(peer.name + " " + Peer.refusal(reply));
      } else if (!reply.counts()) {
        missing.add(peer.name + " has lost its data, or never had any");
      }
    }
    if (!selfCounts()) {
      missing.add("this node has lost its data, or never had any");
    }
    return tally.nodes()
        + " nodes "
        + which
        + " and hold what they acknowledged, and "
        + tally.needed()
        + " are needed"
        + (self.isUninitialised()
            ? " (all " + (peers.size() + 1) + " where none holds anything)"
            : "")
        + (missing.isEmpty() ? "" : ": " + String.join(", ", missing))
        + "; without them, confirmed writes that only they hold could be lost";
  }
}
