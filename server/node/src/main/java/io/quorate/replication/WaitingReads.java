package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The confirmed reads of one leadership that wait for the read lease, or for an expiry. */
final class WaitingReads {

  /** How often a read tries again while the delete of an expired value is pending or refused. */
  private static final long EXPIRY_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NodeDriver driver;
  private final LeaderHandle leader;
  private final PublishedReadLease published;

  WaitingReads(NodeDriver driver, LeaderHandle leader, PublishedReadLease published) {
    this.published = published;
    this.driver = driver;
    this.leader = leader;
  }

  /** As {@link LeaderReplica#awaitReadLease}. */
  CompletionStage<Boolean> awaitReadLease(long deadlineNanos, long requestBytes) {
    CompletableFuture<Boolean> renewed = new CompletableFuture<>();
    driver.loop().execute(() -> awaitReadLease(deadlineNanos, requestBytes, renewed));
    return renewed;
  }

  private void awaitReadLease(
      long deadlineNanos, long requestBytes, CompletableFuture<Boolean> renewed) {
    if (!driver.isLeader(leader)) {
      renewed.complete(false);
      return;
    }
    Consumer<Boolean> resume =
        holds -> {
          if (holds && !published.holds()) {
            driver.refreshRole(); // the read checks the published read lease
          }
          renewed.complete(holds);
        };
    driver.core().clients().awaitReadLease(deadlineNanos, requestBytes, resume, System.nanoTime());
  }

  /** As {@link LeaderReplica#deleteExpired}. */
  CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos) {
    CompletableFuture<@Nullable Void> retry = new CompletableFuture<>();
    driver.loop().execute(() -> deleteExpired(keys, deadlineNanos, () -> retry.complete(null)));
    return retry;
  }

  private void deleteExpired(List<Key> keys, long deadlineNanos, Runnable retry) {
    if (!leader.isServing()) {
      retry.run();
      return;
    }
    Node core = driver.core();
    long now = System.nanoTime();
    leader.readClocks(now);
    driver.refreshRole();
    Revision awaited = Revision.NONE;
    boolean undecided = false;
    for (Key key : keys) {
      if (!undecided || leader.writes().expirer().mayDeleteAhead()) {
        core.clients().deleteIfExpired(key, now);
      }
      Entry newest = leader.store().newest(key);
      if (newest != null
          && Presence.of(
                  leader.store(), key, leader.store().confirmed(key), core.clusterMillis(now))
              == Presence.UNDECIDED) {
        undecided = true;
        if (!leader.hasConfirmed(newest.revision()) && newest.revision().compareTo(awaited) > 0) {
          awaited = newest.revision();
        }
      }
    }
    long waitNanos = undecided ? Math.min(deadlineNanos - now, EXPIRY_RETRY_NANOS) : 0;
    driver.loop().schedule(retry, waitNanos, TimeUnit.NANOSECONDS);
    if (!awaited.equals(Revision.NONE)) {
      core.clients()
          .awaitVersion(
              awaited,
              now + waitNanos,
              /* requestBytes= */ 0,
              outcome -> {
                if (outcome == VersionWaitOutcome.REACHED) {
                  retry.run();
                }
              },
              now);
    }
  }
}
