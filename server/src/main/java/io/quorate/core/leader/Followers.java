package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.JointConfig;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.ServingState;
import io.quorate.core.state.SnapshotReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All followers of a leader, and what it asks about them together. */
public final class Followers {

  private final List<FollowerProgress> all;

  /** Those that count in elections and for writes. */
  private final List<FollowerProgress> counting;

  /**
   * How many of those that counted before a change of the nodes must know of it, so that nobody who
   * does not can win an epoch; 0 if nothing has changed.
   */
  private final int knowingNeeded;

  private final AppendedWrites writes;
  private final long linkTimeoutNanos;
  private final int minWriteQuorum;

  Followers(
      List<FollowerProgress> all,
      int knowingNeeded,
      AppendedWrites writes,
      long linkTimeoutNanos,
      int minWriteQuorum) {
    this.minWriteQuorum = minWriteQuorum;
    this.all = List.copyOf(all);
    this.knowingNeeded = knowingNeeded;
    this.counting = all.stream().filter(follower -> follower.counts).toList();
    this.writes = writes;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  List<FollowerProgress> all() {
    return all;
  }

  FollowerProgress get(int follower) {
    return all.get(follower);
  }

  /** How many count. */
  public int size() {
    return counting.size();
  }

  /**
   * Another follower for which this process counts already: one node under two names counts once.
   */
  @Nullable FollowerProgress twinOf(FollowerProgress follower, ProcessIdentity process) {
    for (FollowerProgress other : all) {
      if (other != follower && other.is(process)) {
        return other;
      }
    }
    return null;
  }

  /** All followers have acknowledged all versions through this one. */
  long leastAcknowledged() {
    long least = writes.lastVersion();
    for (FollowerProgress follower : all) {
      least = follower.leaves ? least : Math.min(least, follower.acknowledged.through());
    }
    return least;
  }

  /**
   * Whether a snapshot under way must contain the delete of this version. Without it, the follower
   * would keep the key, or drop it before it has the delete.
   */
  boolean isNeededBySnapshot(long version) {
    for (FollowerProgress follower : all) {
      SnapshotReader snapshot = follower.snapshot;
      if (snapshot != null
          && snapshot.tombstonesNeededAbove() < version
          && !follower.acknowledged.contains(version)) {
        return true;
      }
    }
    return false;
  }

  /** Bit f is set if follower f has entered the epoch and acknowledged this version of it. */
  long holding(long version) {
    long holding = 0;
    for (FollowerProgress follower : counting) {
      boolean holds = follower.entered && follower.acknowledged.contains(version);
      holding |= holds ? 1L << follower.follower : 0;
    }
    return holding;
  }

  /**
   * Whether a write of an earlier epoch cannot have been confirmed, because too many followers came
   * without it. A quorum above the number of followers was for nodes that have left since.
   */
  boolean missedQuorum(Mutation write) {
    long lacking =
        counting.stream().filter(follower -> follower.cameWithout(write.revision())).count();
    int required = write.attributes().required();
    return required <= size() && size() - lacking < required;
  }

  /** How many of those that count have entered the leader's epoch. */
  int entered() {
    int entered = 0;
    for (FollowerProgress follower : counting) {
      entered += follower.entered ? 1 : 0;
    }
    return entered;
  }

  /** Whether nobody who does not know which nodes count now can win an epoch. */
  boolean isChangeKnown() {
    return knowing() >= knowingNeeded;
  }

  private int knowing() {
    return (int)
        all.stream().filter(follower -> follower.countedBefore && follower.knowsMembers).count();
  }

  /**
   * The latest moment for which at least {@code count} followers have answered a heartbeat sent
   * then or later; null when fewer have answered any.
   */
  @Nullable Long heartbeatAnsweredBy(int count) {
    List<Long> sent = new ArrayList<>();
    for (FollowerProgress follower : counting) {
      if (follower.leaseFromNanos != null) {
        sent.add(follower.leaseFromNanos);
      }
    }
    sent.sort(Comparator.reverseOrder());
    return sent.size() < count ? null : sent.get(count - 1);
  }

  /**
   * How many followers other than {@code except} have answered a heartbeat that was sent then or
   * later.
   */
  int heardSince(long sinceNanos, FollowerProgress except) {
    int heard = 0;
    for (FollowerProgress follower : counting) {
      Long sentNanos = follower.leaseFromNanos;
      heard += follower != except && sentNanos != null && sentNanos >= sinceNanos ? 1 : 0;
    }
    return heard;
  }

  int streaming() {
    int streaming = 0;
    for (FollowerProgress follower : counting) {
      streaming += follower.state == FollowerState.STREAMING ? 1 : 0;
    }
    return streaming;
  }

  public int connected(long nowNanos) {
    int connected = 0;
    for (FollowerProgress follower : counting) {
      connected += isConnected(follower, nowNanos) ? 1 : 0;
    }
    return connected;
  }

  boolean isConnected(FollowerProgress follower, long nowNanos) {
    return follower.state != FollowerState.PROBING
        && !follower.isSilent(nowNanos, linkTimeoutNanos);
  }

  ServingState awaitingMembership() {
    return new ServingState.AwaitingMembership((int) knowing(), knowingNeeded);
  }

  /** Those that count or learn to. */
  public List<FollowerView> views(long nowNanos) {
    List<FollowerView> views = new ArrayList<>();
    for (FollowerProgress follower : all) {
      if (follower.leaves) {
        break; // such are last
      }
      long through = follower.acknowledged.through();
      views.add(
          new FollowerView(
              follower.state,
              isConnected(follower, nowNanos),
              through,
              writes.lastVersion() - through,
              follower.state == FollowerState.PROBING ? 0 : follower.inFlight(),
              follower.heard ? follower.lastContactNanos : null,
              follower.problem,
              !follower.counts));
    }
    return views;
  }

  public boolean isConnected(int follower, long nowNanos) {
    return isConnected(get(follower), nowNanos);
  }

  /** Whether the follower gets each write as soon as it is appended. */
  public boolean isStreaming(int follower, long nowNanos) {
    FollowerProgress progress = get(follower);
    return progress.entered
        && progress.state == FollowerState.STREAMING
        && isConnected(follower, nowNanos);
  }

  /** The follower that has most, of those that could lead; {@link JointConfig#NOBODY} if none could. */
  public int transferTarget(long nowNanos) {
    return all.stream()
        .filter(follower -> follower.counts && isStreaming(follower.follower, nowNanos))
        .max(Comparator.comparingLong(follower -> follower.acknowledged.through()))
        .map(follower -> follower.follower)
        .orElse(JointConfig.NOBODY);
  }

  /** Whether the follower can be reached and has acknowledged every write. */
  public boolean isCaughtUp(int follower, long nowNanos) {
    FollowerProgress progress = get(follower);
    return progress.entered
        && progress.acknowledged.through() >= writes.lastVersion()
        && isConnected(follower, nowNanos);
  }

  /** Whether this follower's present process has acknowledged the version. */
  public boolean hasAcknowledged(int follower, long version) {
    return get(follower).acknowledged.contains(version);
  }

  /** How many followers there are, those that learn included. */
  public int known() {
    return (int) all.stream().filter(follower -> !follower.leaves).count();
  }

  /**
   * How many nodes could be lost now, this one included, so that the others could still elect a
   * leader; negative if they could not even now.
   */
  public int spareNodes(long nowNanos) {
    return spareNodes(nowNanos, JointConfig.NOBODY);
  }

  /** The same for a cluster without this follower; {@link JointConfig#NOBODY} for all. */
  public int spareNodes(long nowNanos, int without) {
    int present = 1;
    int voters = 0;
    for (FollowerProgress follower : all) {
      if (follower.counts && follower.follower != without) {
        voters++;
        present += follower.entered && isConnected(follower, nowNanos) ? 1 : 0;
      }
    }
    return present - ElectionQuorum.needed(voters, minWriteQuorum);
  }
}
