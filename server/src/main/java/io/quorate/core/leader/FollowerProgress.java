package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Reply;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionSet;
import io.quorate.core.state.SnapshotReader;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One follower as its leader knows it. Owned by {@link Leader}. */
public final class FollowerProgress {

  /** How many earlier processes are remembered, so that none of them is believed again. */
  private static final int LEFT_PROCESSES = 64;

  /** How many keys an interrupted snapshot may have to send again, at most. */
  private static final int MOST_AGAIN = 100_000;

  final int follower;
  final String name;

  /** Whether its acknowledgements and its leases count. Not while it learns, nor when it leaves. */
  boolean counts = true;

  /** Whether they did before the change of the nodes with which this leadership began. */
  boolean countedBefore = true;

  /**
   * Whether it has answered that it knows which nodes count in this leadership. Then it grants no
   * epoch to a node that does not know that.
   */
  boolean knowsMembers;

  /** Whether it leaves the cluster: it is told so, and gets nothing else. */
  boolean leaves;

  FollowerState state = FollowerState.PROBING;

  /** The follower's process; null before its first reply to this leadership. */
  @Nullable ProcessIdentity process;

  /**
   * The newest write that it had when it first replied; null if it had lost data, or has not
   * replied.
   */
  @Nullable Revision cameWith;

  /** When that process first replied. */
  long processSinceNanos;

  /** Whether that process has entered this leadership's epoch: only then is it sent appends. */
  boolean entered;

  /** What that process acknowledged. */
  final VersionSet acknowledged = new VersionSet();

  /**
   * Next version to hand to the link. Invariant: acknowledged.through() < next <= backlog.last() +
   * 1.
   */
  long next = 1;

  /** The snapshot under way, or null. */
  @Nullable SnapshotReader snapshot;

  /** A snapshot that the end of its session interrupted: it may continue. */
  public @Nullable SnapshotReader interrupted;

  /** How many snapshots were begun. */
  long snapshotAttempts;

  /** Grows whenever the link starts over. Sessions below 2 belong to the candidacy. */
  long session = 1;

  /** Number of the latest heartbeat; a reply to an earlier one is ignored. */
  long heartbeatNumber;

  boolean heartbeatUnderWay;
  long heartbeatSentNanos;

  /**
   * When the latest heartbeat was sent that the follower answered while it still had all that it
   * ever acknowledged; null before the first.
   */
  @Nullable Long leaseFromNanos;

  long nextHeartbeatNanos;

  /** How long to wait after the next loss. */
  long retryNanos;

  boolean heard;
  long lastContactNanos;

  /** Its latest reply, until this leader has won its epoch; else null. */
  @Nullable Reply lastReply;

  /** Why it is not counted though it answers; null when it is, or does not answer. */
  @Nullable String problem;

  private final ArrayDeque<ProcessIdentity> leftProcesses = new ArrayDeque<>();

  public FollowerProgress(int follower, String name, long retryNanos) {
    this.follower = follower;
    this.name = name;
    this.retryNanos = retryNanos;
  }

  /** Whether this process is counted here, or will be when the leadership begins. */
  boolean is(ProcessIdentity other) {
    return (process != null && other.sharesDataWith(process))
        || (lastReply != null && other.sharesDataWith(lastReply.process()));
  }

  /** Whether it is known not to have acknowledged this write of an earlier epoch. */
  boolean cameWithout(Revision write) {
    return cameWith != null && cameWith.compareTo(write) < 0;
  }

  void heardAt(long nowNanos) {
    heard = true;
    lastContactNanos = nowNanos;
  }

  boolean isSilent(long nowNanos, long timeoutNanos) {
    return nowNanos - lastContactNanos > timeoutNanos;
  }

  boolean hasLeft(ProcessIdentity other) {
    return leftProcesses.contains(other);
  }

  /** Starts to count for another process, from nothing. The earlier one is never believed again. */
  void enterProcess(ProcessIdentity newProcess) {
    if (process != null) {
      leftProcesses.add(process);
      if (leftProcesses.size() > LEFT_PROCESSES) {
        leftProcesses.remove();
      }
    }
    if (process == null || process.incarnation() != newProcess.incarnation()) {
      interrupted = null;
      leaseFromNanos = null;
      knowsMembers = false;
    }
    process = newProcess;
    entered = false;
    acknowledged.clear();
    next = 1;
    snapshot = null;
  }

  /** A write was appended: a snapshot must contain all of it or nothing. */
  public void onAppended(List<Mutation> write) {
    if (snapshot != null) {
      snapshot.onAppended(write);
    }
    if (interrupted != null) {
      boolean kept = interrupted.onAppended(write) <= MOST_AGAIN;
      interrupted = kept ? interrupted : null;
    }
  }

  /**
   * Nothing through this version is in flight: the follower has acknowledged it, or gets it in the
   * snapshot under way.
   */
  long base() {
    return acknowledged.endOfRun(snapshot == null ? 0 : snapshot.version());
  }

  /** Mutations handed to the link and not acknowledged. */
  long inFlight() {
    long base = base();
    return next - 1 - base - acknowledged.countBetween(base, next - 1);
  }
}
