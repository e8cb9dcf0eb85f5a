package io.quorate.replication.api;

import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Key;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.peer.convergence.Convergence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a leader offers to its HTTP pipeline. Any thread may call. */
public interface LeaderReplica extends Replica {

  /** The outcome of a settings change. */
  enum Change {
    APPLIED,
    /** The change applies on this leader, but too few nodes are known to have stored it. */
    UNCOMMITTED,
    /** Nothing was changed: the settings to be replaced are no longer current. */
    CONFLICT,
    /** Nothing was changed: this leadership has ended, and its settings with it. */
    NOT_LEADING
  }

  /**
   * When the followers acknowledged a write.
   *
   * @param required its quorum
   * @param zones in how many zones it must be
   * @param ackNanos for each follower, from the moment when the write got its version until the
   *     follower's acknowledgement came; or {@link #NOT_YET}
   */
  record SampledWrite(Revision revision, int required, int zones, List<Long> ackNanos) {

    /** The follower did not acknowledge the write within three seconds. */
    public static final long NOT_YET = -1;

    public SampledWrite {
      ackNanos = List.copyOf(ackNanos);
    }
  }

  /**
   * Sampled writes.
   *
   * @param through how many writes were sampled in this leadership
   */
  record Samples(long through, List<SampledWrite> writes) {

    public Samples {
      writes = List.copyOf(writes);
    }
  }

  /** How many followers the configuration names. */
  int followers();

  /**
   * Whether this node serves. Call this before and after reading a value. A leadership serves for
   * one unbroken period, so if it serves both times, it did when the value was read.
   */
  ServingState servingState();

  /** Whether this node does not serve, but some leader soon will: requests may wait for that. */
  boolean isBetweenLeaders();

  /**
   * Like {@link #servingState}, but the read lease must hold, too. Call this after reading the
   * value: a leader whose read lease still holds was the only one at the time of the read (Ongaro's
   * dissertation, section 6.4.1). Nor may the leader be handing over because its data differs.
   */
  ServingState confirmedReadState();

  /**
   * Waits briefly for the renewal of an expired read lease.
   *
   * @param requestBytes the heap that the waiting request retains
   * @return false if the read lease was not renewed by the deadline, which is a {@link
   *     System#nanoTime}
   */
  CompletionStage<Boolean> awaitReadLease(long deadlineNanos, long requestBytes);

  /**
   * The cluster time. It is too late for a moment after the wall clock was set forward, which looks
   * like a suspension of the machine.
   */
  long clusterMillis();

  /**
   * Deletes these keys' values if they have expired. Completes when the keys are worth reading
   * again: once their pending writes are confirmed, or after a short time.
   */
  CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos);

  /**
   * The minimum write quorum that an operator chose, or {@code QuorumChange.AUTOMATIC}, which
   * accepts every {@code w}.
   */
  int fixedMinimum();

  /** The most zones that a write may request, including those that are down; at least 1. */
  int possibleZones();

  /** Whether the default write quorum follows the number of nodes. */
  boolean hasAutomaticQuorum();

  /** Changes the quorum policy, and completes once the change is settled or has failed. */
  CompletionStage<ClusterChangeOutcome> changeQuorums(QuorumChange change, long timeoutNanos);

  /**
   * Puts or deletes. The leader's loop calls the waiter. The deadline is a {@link System#nanoTime}.
   */
  void write(WriteRequest request);

  /** Runs a function on the node's event loop, which excludes writes meanwhile. */
  <T> CompletionStage<T> readState(Function<NodeState, T> read);

  /** As {@link #write}, once the conditions hold. */
  void enqueue(WaitingWrite write);

  /** As {@code ClientRequests.withdraw}. Also works after this leadership has ended. */
  void withdraw(WaitingWrite write, boolean abandoned);

  /** As {@code ClientRequests.waiters}; none without a queue. Call it within {@link #readState}. */
  default KeyWaiters waiters(Key key, int limit) {
    return KeyWaiters.NONE;
  }

  /**
   * Reports this leadership's writes. Call it on the node's event loop, when the role is published.
   */
  default void observeWrites(WriteObserver observer) {}

  /**
   * Up to 200 writes a second, sampled after the first {@code after}; none if that is negative.
   * Sampling begins with the first call, and ends some seconds after the last.
   */
  CompletionStage<Samples> samples(long after);

  /** What is known about a write; empty when there was none or it is forgotten. */
  CompletionStage<Optional<WriteReport>> find(Revision revision);

  /** The ids of the followers, in the order of the configuration. */
  List<String> followerIds();

  /** The current settings. */
  Settings settings();

  /**
   * Replaces the settings from the next write on, if {@code from} are still current.
   *
   * @param inherited whether the request names a setting that later leaders inherit. If so, the
   *     result waits until the settings are committed
   */
  CompletionStage<Change> change(Settings from, Settings to, boolean inherited, long timeoutNanos);

  /**
   * Transfers the leadership to another node. New writes wait meanwhile.
   *
   * @param to id or URL of a follower
   * @return {@link ClusterChangeResult.Transferred} once the target leads, {@link
   *     ClusterChangeResult.UnknownTarget}, or {@link ClusterChangeResult.Refused} or {@link
   *     ClusterChangeResult.TimedOut}, after which this node still leads
   */
  CompletionStage<ClusterChangeResult> switchOver(String to, long timeoutNanos);

  /** The cluster's members. */
  CompletionStage<Members> members();

  /**
   * Adds a node to the cluster, removes one, or replaces one with another. New writes pause
   * briefly.
   *
   * @param add where other nodes reach the new node; null to add none
   * @param remove id or URL of the node to remove; null to remove none
   * @return {@link ClusterChangeResult.Reconfigured} once the change is complete, {@link
   *     ClusterChangeResult.UnknownTarget}, {@link ClusterChangeResult.Refused}, or {@link
   *     ClusterChangeResult.TimedOut} if the change may still complete
   */
  CompletionStage<ClusterChangeResult> changeMembers(
      @Nullable HttpUrl add, @Nullable String remove, long timeoutNanos);

  /**
   * Compares all replicas, once the followers have reached the leader's last version or the timeout
   * has expired.
   */
  CompletionStage<Convergence> convergence(long timeoutNanos);

  /** Requests from the followers in which order writes arrived. Takes a second at most. */
  CompletionStage<Arrivals> arrivals();

  /**
   * The order in which writes arrived at a leader's followers.
   *
   * @param followers those that responded
   * @param overtakenKeys how many keys would differ from the leader's on at least one of them if
   *     the last arrival won
   */
  record Arrivals(List<AtFollower> followers, int overtakenKeys) {

    /** The arrivals at one follower. */
    public record AtFollower(String id, ArrivalCounts counts, int overtakenKeys) {}

    public Arrivals {
      followers = List.copyOf(followers);
    }

    /** The sum over the followers. */
    public ArrivalCounts total() {
      return followers.stream()
          .map(AtFollower::counts)
          .reduce(ArrivalCounts.NONE, ArrivalCounts::plus);
    }
  }

  /**
   * The nodes of a cluster, as its leader knows them.
   *
   * @param epoch of the leader
   * @param nodes the leader first
   */
  record Members(long epoch, List<Member> nodes) {

    public Members {
      nodes = List.copyOf(nodes);
    }

    /** A member's role. */
    public enum MemberRole {
      LEADER,
      FOLLOWER,
      /** A new node that is catching up, and is not yet a voter. */
      LEARNER
    }

    /**
     * One node.
     *
     * @param url where other nodes reach it
     */
    public record Member(String id, String url, MemberRole role) {}
  }
}
