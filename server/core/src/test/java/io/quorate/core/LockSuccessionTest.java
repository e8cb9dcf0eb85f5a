package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the passing of a lock to its next holder costs in replication. */
final class LockSuccessionTest extends NoOpOutbox {

  private static final long LATE = 1L << 50;
  private static final byte[] VALUE = {};

  private final Queue<Runnable> messages = new ArrayDeque<>();
  private final List<List<Long>> appends = new ArrayList<>();
  private final Node follower = Cores.follower(new ProcessIdentity(1, 1));
  private final Node leader = Cores.leader(List.of("f"), 1, new TestLimits().make(), this);
  private long nowNanos;

  @Test
  void releaseAndGrantTravelTogetherAndARenewalLeavesAtOnce() {
    for (int round = 0; round < 5; round++) {
      nowNanos += 1_000;
      leader.tick(nowNanos);
      deliver();
    }
    write(VALUE);
    WriteRequest lock = request(VALUE, new Condition(null, EntityTags.ANY));
    leader
        .clients()
        .enqueue(
            new WaitingWrite(
                lock, new WaitingWrite.Options(0, LATE, LATE, 0, LATE), Writes.IGNORING_LISTENER),
            nowNanos);
    write(VALUE);
    write(null);
    assertThat(appends).containsExactly(List.of(1L), List.of(2L), List.of(3L, 4L));
  }

  private static WriteRequest request(byte @Nullable [] value, Condition condition) {
    return TestRequests.write(Key.of("lock"), value, condition, 1, LATE, Waiter.NONE);
  }

  private void write(byte @Nullable [] value) {
    leader.clients().propose(request(value, Condition.NONE), nowNanos);
    deliver();
  }

  private void deliver() {
    while (!messages.isEmpty()) {
      messages.remove().run();
    }
  }

  @Override
  public void heartbeat(int peer, long number, Heartbeat heartbeat) {
    messages.add(
        () ->
            leader
                .peers()
                .onHeartbeatReply(
                    peer, number, Cores.send(follower, heartbeat, nowNanos), nowNanos));
  }

  @Override
  public void append(int peer, ProcessIdentity process, List<Mutation> write) {
    appends.add(write.stream().map(Mutation::version).toList());
    Append append = Cores.leaderOf(leader).replicator().newAppendRequest(process, write);
    messages.add(
        () -> leader.peers().onAppendReply(peer, Cores.send(follower, append, nowNanos), nowNanos));
  }
}
