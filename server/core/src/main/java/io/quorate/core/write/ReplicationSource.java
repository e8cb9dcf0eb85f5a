package io.quorate.core.write;

import io.quorate.core.data.Mutation;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.replicate.ReplicatedWrites;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the write path to replication. */
record ReplicationSource(
    AppendedWrites writes, Confirmer confirmer, Retention retention, LeaderProgress progress)
    implements ReplicatedWrites {

  @Override
  public @Nullable List<Mutation> fromBacklog(long version) {
    return writes.fromBacklog(version);
  }

  @Override
  public long barrierOf(List<Mutation> write) {
    return writes.barriers().of(write);
  }

  @Override
  public long announcedConfirmedVersion() {
    return progress.isServing() ? writes.confirmedVersion() : 0;
  }

  @Override
  public long tombstoneFloor() {
    return retention.tombstoneFloor();
  }

  @Override
  public long receiptFloor() {
    return retention.receiptFloor();
  }

  @Override
  public void acknowledge(int follower, long version) {
    confirmer.acknowledge(follower, version);
  }

  @Override
  public void acknowledgeBetween(int follower, long after, long through) {
    confirmer.acknowledgeBetween(follower, after, through);
  }

  @Override
  public void withdraw(int follower) {
    confirmer.withdraw(follower);
  }
}
