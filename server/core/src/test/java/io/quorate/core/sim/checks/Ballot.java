package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.message.Reply;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One election, as the simulator has seen it from the operator's requests and the messages. */
public final class Ballot {

  /** A vote is valid for a read lease after it was requested, on the candidate's clock. */
  private record Received(Vote vote, long requestedNanos) {}

  public final SimNode candidate;
  public final Leadership leadership;
  private final SimWorld world;

  /** The request that started this election; null if the node started it by itself. */
  private final @Nullable Promotion promotion;

  private final Map<SimNode, Received> received = new LinkedHashMap<>();
  private final List<Vote> counted = new ArrayList<>();
  private final List<Vote> sources = new ArrayList<>();
  private boolean requestedVotes;
  private boolean closed;
  private boolean withoutQuorum;

  Ballot(SimNode candidate, Leadership leadership, @Nullable Promotion promotion) {
    this.candidate = candidate;
    this.leadership = leadership;
    this.world = candidate.world();
    this.promotion = promotion;
  }

  public void onVoteRequested() {
    requestedVotes = true;
  }

  /** Records a reply that reaches the candidate before its request has timed out. */
  public void onVoteReply(SimNode voter, Reply reply, long requestedNanos) {
    NodeMonitor process = voter.monitorOrNull();
    Vote vote = process == null ? null : process.voteFor(leadership);
    if (vote != null
        && reply.verdict() == Reply.Verdict.ACCEPTED
        && reply.process().incarnation() == voter.incarnation()) {
      received.put(voter, new Received(vote, requestedNanos));
    } else {
      received.remove(voter);
    }
  }

  /** Records that the candidate requests the state of a voter. */
  public void onPull(SimNode voter) {
    close();
    voter.votesFor(leadership).stream()
        .filter(vote -> !sources.contains(vote))
        .forEach(sources::add);
  }

  /** Counts the votes, in the step in which the candidate stops collecting them. */
  void close() {
    if (closed) {
      return;
    }
    closed = true;
    world.tell(observer -> observer.onVotesCounted(this));
    Vote own = candidate.monitor().voteFor(leadership);
    if (own != null) {
      counted.add(own);
      sources.add(own);
    }
    long nowNanos = candidate.nowNanos();
    for (Received each : received.values()) {
      if (!world.plan.durable()
          || nowNanos - each.requestedNanos() <= world.plan.readLeaseNanos()) {
        counted.add(each.vote());
      }
    }
    counted.removeIf(vote -> !vote.isComplete());
    withoutQuorum =
        promotion != null
            && promotion.force
            && nowNanos - promotion.sinceNanos >= Plan.LINK_TIMEOUT_NANOS
            && !hasJointQuorum(Objects.requireNonNull(promotion.members), promotion.lowestMinimum);
  }

  private boolean hasJointQuorum(Membership members, int minimum) {
    return isQuorum(counted, members, members.config().incoming(), minimum)
        && isQuorum(counted, members, members.config().outgoing(), minimum);
  }

  /** Whether the votes are an election quorum of these voters: docs/reference/guarantees.md. */
  public boolean isQuorum(List<Vote> votes, Membership members, long voters, int minimum) {
    long ofVoters =
        votes.stream()
            .filter(vote -> world.nodes.get(vote.process().node).isIn(members, voters))
            .count();
    int nodes = Long.bitCount(voters);
    return ofVoters >= Math.max(nodes - minimum, nodes / 2 + 1);
  }

  /** Whether an operator's request started this election. */
  boolean isPromotion() {
    return promotion != null;
  }

  /** Whether the operator forced this very election. */
  public boolean isForced() {
    return promotion != null && promotion.force;
  }

  /**
   * Whether the operator forced this election, and the candidate had too few votes after waiting a
   * link timeout for them.
   */
  public boolean isWithoutQuorum() {
    return withoutQuorum;
  }

  /** False for a leader without a disk that starts with empty followers. */
  boolean isElection() {
    return world.plan.durable() || promotion != null || requestedVotes;
  }

  /** The valid votes of complete nodes that the candidate had when it stopped collecting. */
  List<Vote> counted() {
    return counted;
  }

  /** The votes of the candidate and of the nodes whose state it has requested. */
  public List<Vote> sources() {
    return sources;
  }

  /** All votes that were cast, including those that never reached the candidate. */
  List<Vote> cast() {
    return world.nodes.stream().flatMap(node -> node.votesFor(leadership).stream()).toList();
  }
}
