package io.quorate.replication.api;

import io.quorate.core.data.EpochState;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.PreVoteStatus;
import io.quorate.core.view.QuorumStatus;
import io.quorate.peer.format.Formats;
import io.quorate.peer.link.DelayError;
import io.quorate.peer.link.RoundTrip;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A node's state at one moment, as {@code /v1/status} reports it.
 *
 * @param zone empty if the node has none
 * @param leaderId null when no leader is known
 * @param leaderUrl the URL that the leader advertises to clients; null when no leader is known
 * @param incarnation hexadecimal
 * @param transport {@code epoll}, {@code io_uring} or {@code nio}
 * @param lastVersion leader: newest assigned; follower: newest seen
 * @param appliedVersion all writes through it are applied
 * @param confirmedVersion all writes through it are confirmed, as far as this node knows
 * @param heldBackBy what holds the confirmed version back; null when nothing does, and on followers
 * @param writeQuorum the leader's; null on a follower that has not learned it yet
 * @param minDelayNanos the leader's injected delay; null on a follower that has not learned it yet
 * @param watchers open watches on this node
 * @param arrivals the order in which writes arrived while this node was a follower
 * @param completions on the leader, for each quorum that has confirmed a write; null on a follower
 * @param followers on the leader, in the order of its configuration; null on a follower
 * @param durability which of its data survives the end of its process
 * @param election its vote and read lease, and whether it serves
 */
public record NodeStatus(
    String id,
    String zone,
    Role role,
    long epoch,
    @Nullable String leaderId,
    @Nullable String leaderUrl,
    String incarnation,
    String transport,
    long lastVersion,
    long appliedVersion,
    long confirmedVersion,
    @Nullable HeldBack heldBackBy,
    @Nullable Integer writeQuorum,
    @Nullable Long minDelayNanos,
    @Nullable Long maxDelayNanos,
    long keys,
    long tombstones,
    long uptimeMillis,
    int watchers,
    ArrivalCounts arrivals,
    @Nullable List<QuorumCompletions> completions,
    @Nullable List<FollowerStatus> followers,
    Durability durability,
    ElectionStatus election,
    Health health) {

  /**
   * How full the store is, and what an operator should fix.
   *
   * @param storeLimitBytes the limit that applies while this node leads
   * @param lastAgreementMillis how long ago a comparison has found all replicas equal; null if this
   *     process knows of none
   * @param comparisonReason why this leader's latest comparison has not; else null
   */
  public record Health(
      long storeBytes,
      long storeLimitBytes,
      List<HealthProblem> problems,
      @Nullable Long lastAgreementMillis,
      @Nullable String comparisonReason) {}

  /** The range of peer message formats that this release supports. */
  public static final String FORMATS = Formats.SUPPORTED.toString();

  /**
   * Which of a node's data survives the end of its process.
   *
   * @param dataDirectory whether the node keeps its data on disk
   * @param fsync {@code always}, {@code interval:} and a time, or {@code never}; {@code none} where
   *     nothing is on disk
   * @param mayLose what may be lost, in one sentence
   * @param logBytes size of its log on disk
   * @param snapshotVersion version of its newest snapshot on disk; 0 if there is none
   * @param diskFreeBytes free space on its disk; empty without a disk that reports its size
   */
  public record Durability(
      boolean dataDirectory,
      String fsync,
      String mayLose,
      long logBytes,
      long snapshotVersion,
      OptionalLong diskFreeBytes) {

    /** For a node that keeps nothing on disk. */
    public static final Durability NONE =
        new Durability(
            false,
            "none",
            "all data of this node is lost when it stops",
            0,
            0,
            OptionalLong.empty());
  }

  /**
   * A node's vote and read lease, and whether it serves.
   *
   * @param unclean whether the epoch, or one that it builds on, began with a forced promotion, so
   *     that confirmed writes may have been lost
   * @param votedEpoch newest epoch that the node voted for or entered; the node rejects older ones
   * @param quorums the minimum write quorum, and which quorums are automatic
   * @param readLeaseNanos the longest time that a follower's reply lets its leader serve confirmed
   *     reads
   * @param readLeaseLeftNanos how much longer the leader may serve them; null on a follower
   * @param serving whether the leader accepts writes and holds its read lease; null on a follower
   * @param automaticFailover whether the nodes elect a new leader by themselves
   * @param spareNodes how many nodes can be lost before no leader can be elected any more; null on
   *     a follower
   * @param tolerance how many nodes can be lost before writes stop; null on a follower
   * @param preVote null unless the node is a candidate in its pre-vote
   * @param clusterId null until the nodes have agreed on one
   * @param sequencedWrites whether this node accepts them as the leader
   * @param lineage the leaderships whose history this leader continues, its own first; empty on a
   *     follower, and without a disk, where any promotion may fork the history
   */
  public record ElectionStatus(
      boolean unclean,
      long votedEpoch,
      QuorumStatus quorums,
      long readLeaseNanos,
      @Nullable Long readLeaseLeftNanos,
      @Nullable Boolean serving,
      boolean automaticFailover,
      @Nullable Integer spareNodes,
      @Nullable FaultTolerance tolerance,
      @Nullable PreVoteStatus preVote,
      @Nullable String clusterId,
      boolean sequencedWrites,
      List<EpochState.Ancestor> lineage) {}

  /** The pending write that holds the confirmed version back. */
  public record HeldBack(long epoch, long version, int required, int acknowledgements) {}

  /**
   * Which followers completed the quorums of confirmed writes that required {@code required}
   * followers, 1 or more.
   *
   * @param followers all, in the order of the leader's configuration
   */
  public record QuorumCompletions(int required, List<Completed> followers) {

    /** How many writes one follower's acknowledgement confirmed. */
    public record Completed(String id, long count) {}

    /** How many such writes were confirmed. */
    public long writes() {
      return followers.stream().mapToLong(Completed::count).sum();
    }
  }

  /**
   * One follower, as its leader knows it.
   *
   * @param zone empty if the follower has none, as far as the leader knows
   * @param advertiseUrl where clients reach the follower; null until it has reported that
   * @param state {@code probing}, {@code catching_up} or {@code streaming}
   * @param lastContactMillis how long ago the follower last responded; null before its first
   *     response
   * @param downMillis how long the follower has been unreachable during this leadership; null if it
   *     is not
   * @param starting whether the follower responds, but still loads its data
   * @param problem why the follower is unavailable for quorums, such as data of another leadership;
   *     null when it is available
   * @param delayError how exact the injected delay was since the settings last changed
   * @param roundTrip for the batches sent to it since the leadership began
   * @param networkRoundTripNanos without disks, queues or injected delay; 0 until it is measured
   * @param sentBytes bytes of replication handed to the socket since the leadership began
   * @param format of the messages sent to it, the newest that both nodes support; null before its
   *     first reply
   * @param learner whether the follower is a learner, which becomes a voter once it has caught up
   */
  public record FollowerStatus(
      String id,
      String url,
      @Nullable String advertiseUrl,
      String zone,
      String state,
      long acknowledgedVersion,
      long lag,
      long inFlight,
      @Nullable Long lastContactMillis,
      @Nullable Long downMillis,
      boolean starting,
      @Nullable String problem,
      DelayError delayError,
      RoundTrip roundTrip,
      long networkRoundTripNanos,
      long sentBytes,
      @Nullable Integer format,
      boolean learner) {}
}
