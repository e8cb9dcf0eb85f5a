package io.quorate.core.replicate;

import io.quorate.core.data.Mutation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The port through which replication reads a leader's writes, and reports who holds them. */
public interface ReplicatedWrites {

  /**
   * The mutation with this version and the rest of its write; null once the version has left the
   * backlog.
   */
  @Nullable List<Mutation> fromBacklog(long version);

  /** A follower may hold the write only along with all versions through this one; 0 for none. */
  long barrierOf(List<Mutation> write);

  /** The confirmed version to send to other nodes: 0 until this leader serves. */
  long announcedConfirmedVersion();

  /** Followers may remove the tombstones at or below this version. */
  long tombstoneFloor();

  /** Receipts at or below this version have expired. */
  long receiptFloor();

  /** Counts the follower's acknowledgement of this version. */
  void acknowledge(int follower, long version);

  /** Counts the follower's acknowledgement of all versions in (after, through]. */
  void acknowledgeBetween(int follower, long after, long through);

  /** Withdraws a follower's acknowledgements, because its process has changed. */
  void withdraw(int follower);
}
