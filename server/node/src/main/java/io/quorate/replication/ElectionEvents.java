package io.quorate.replication;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Plural;
import io.quorate.core.handle.ElectionHandle;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.Tally;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records this node's elections, votes and step-downs. Runs on the core's loop. */
final class ElectionEvents {

  /** A pre-vote without a quorum never ends, so it is reported once it has lasted this long. */
  private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The same for a new cluster, whose nodes start one by one. */
  private static final long FOUNDING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String nodeId;
  private final EventLog log;

  /** Null unless this node is a candidate. */
  private @Nullable ElectionHandle running;

  private long startedNanos;

  /** The votes with which {@link #running} was last reported as blocked; null if it was not. */
  private @Nullable Tally blockedAt;

  ElectionEvents(String nodeId, EventLog log) {
    this.nodeId = nodeId;
    this.log = log;
  }

  /** The node's election; null if it has none, or still follows while it probes a takeover. */
  static @Nullable ElectionHandle electionOf(RoleState role) {
    return role instanceof RoleState.CandidateRole candidate
            && !candidate.handle().isProbingTakeover()
        ? candidate.handle()
        : null;
  }

  void observe(RoleState role, long nowNanos) {
    ElectionHandle current = electionOf(role);
    if (!Objects.equals(current, running)) {
      if (running != null) {
        onEnded(running, role);
      }
      if (current != null) {
        onStarted(current);
      }
      running = current;
      startedNanos = nowNanos;
      blockedAt = null;
    } else if (current != null
        && nowNanos - startedNanos >= (current.isFounding() ? FOUNDING_NANOS : BLOCKED_NANOS)
        && !current.votes().isEnough()
        && !current.votes().equals(blockedAt)) {
      blockedAt = current.votes();
      log.add(
          withVotes(
              EventKind.ELECTION_BLOCKED, "cannot be elected yet: " + current.reason(), current));
    }
  }

  private void onStarted(ElectionHandle election) {
    log.add(
        Event.of(
                EventKind.ELECTION_STARTED,
                "started an election, because " + describeCause(election))
            .with(Detail.CAUSE, election.cause().name().toLowerCase(Locale.ROOT)));
  }

  private static String describeCause(ElectionHandle election) {
    return switch (election.cause()) {
      case PROMOTION_OR_TRANSFER -> "of a promotion or a switchover";
      case MEMBERSHIP_CHANGE -> "the members change";
      case REELECTION -> election.isFounding() ? "it is the first node" : "it led last";
      case TIMEOUT -> "no leader has made contact";
      case TAKEOVER -> "its leader reaches too few followers";
      case ADDRESS_CHANGE -> "the members' addresses have changed";
    };
  }

  private void onEnded(ElectionHandle election, RoleState next) {
    if (next instanceof RoleState.LeaderRole leading) {
      long epoch = leading.handle().leadership().epoch();
      log.add(
          withVotes(
                  EventKind.ELECTION_WON,
                  "won the election for epoch " + epoch + describeWin(election),
                  election)
              .with(Detail.EPOCH, epoch));
    } else {
      String reason = next.isCandidate() ? "it starts another" : election.reason();
      log.add(withVotes(EventKind.ELECTION_FAILED, "gave up its election: " + reason, election));
    }
  }

  private static String describeWin(ElectionHandle election) {
    if (isNewCluster(election)) {
      return " with the votes of all nodes of a new cluster";
    }
    Tally votes = election.votes();
    return " with "
        + Plural.of(votes.nodes(), "vote")
        + " ("
        + votes.needed()
        + " needed)"
        + (election.isWithoutQuorum() ? ", by force" : "");
  }

  /** A tally counts only voters with data, which a new cluster does not have. */
  private static boolean isNewCluster(ElectionHandle election) {
    return election.isWon() && !election.votes().isEnough() && !election.isWithoutQuorum();
  }

  private static Event withVotes(EventKind kind, String text, ElectionHandle election) {
    Event event = Event.of(kind, text);
    // The tally is empty until a pre-vote has waited for its peers.
    return election.votes().nodes() == 0
        ? event
        : event
            .with(Detail.VOTES, election.votes().nodes())
            .with(Detail.NEEDED, election.votes().needed());
  }

  void onVote(Leadership proposed, boolean forSelf) {
    Event vote =
        Event.of(
                EventKind.VOTE,
                "voted for "
                    + (forSelf ? "itself" : "another node")
                    + " in epoch "
                    + proposed.epoch())
            .with(Detail.EPOCH, proposed.epoch())
            .with(Detail.CANDIDACY, proposed.toString());
    log.add(forSelf ? vote.with(Detail.CANDIDATE, nodeId) : vote);
  }

  void onStepDown(Leadership ending, String reason) {
    log.add(
        Event.of(
                EventKind.STEPPED_DOWN,
                "stepped down as leader of epoch " + ending.epoch() + ": " + reason)
            .with(Detail.EPOCH, ending.epoch()));
  }

  void onHandover(HandoverReason reason, String preferredZone) {
    log.add(
        switch (reason) {
          case DIVERGED -> switchover("replica_differs", "its data differs from the majority's");
          case DISK_FULL -> switchover("disk_full", "its disk is full");
          case DISK_SLOW -> switchover("disk_slow", "its disk is slow");
          case ZONE -> switchover("leader_zone", "the preferred zone is " + preferredZone);
        });
  }

  private static Event switchover(String cause, String reason) {
    return Event.of(EventKind.SWITCHOVER, "began a switchover, because " + reason)
        .with(Detail.CAUSE, cause);
  }
}
