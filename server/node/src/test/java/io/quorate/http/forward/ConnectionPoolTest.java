package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConnectionPoolTest {
  private int opened;

  @Test
  void releasedConnectionGoesToTheOldestWaiterThatHasNotWithdrawn() {
    var pool = new ConnectionPool(1, 1, 1, this::connect, any -> true);
    Promise<Channel> holder = acquire(pool, Lane.READ);
    Promise<Channel> withdrawn = acquire(pool, Lane.READ);
    Promise<Channel> next = acquire(pool, Lane.READ);
    Promise<Channel> last = acquire(pool, Lane.READ);
    pool.withdraw(Lane.READ, withdrawn);
    pool.release(holder.getNow());

    assertThat(withdrawn.isDone()).isFalse();
    assertThat(next.isSuccess()).isTrue();
    assertThat(last.isDone()).isFalse();
  }

  @Test
  void renewalGoesFirstAndARequestNearItsDeadlineLast() {
    var pool = new ConnectionPool(1, 1, 1, this::connect, any -> true);
    Lane lane = Lane.DEFAULT_QUORUM;
    long now = System.nanoTime();
    long hour = TimeUnit.HOURS.toNanos(1);
    Channel channel = acquire(pool, lane).getNow();
    Promise<Channel> late = acquire(pool, lane, Urgency.of(false, now - hour, now + 1));
    Promise<Channel> old = acquire(pool, lane, Urgency.of(false, now - 9 * hour, now + hour));
    Promise<Channel> recent = acquire(pool, lane, Urgency.of(false, now, now + hour));
    Promise<Channel> renewal = acquire(pool, lane, Urgency.of(true, now, now + hour));

    for (Promise<Channel> next : List.of(renewal, old, recent, late)) {
      assertThat(next.isDone()).isFalse();
      pool.release(channel);
      assertThat(next.isSuccess()).isTrue();
    }
  }

  @Test
  void blockedLanesLeaveConnectionsToFurtherOnesWithinTheCapacity() {
    var pool = new ConnectionPool(8, 24, 24, this::connect, any -> true);
    List<Integer> taken = IntStream.range(0, 7).mapToObj(w -> fill(pool, w).size()).toList();

    assertThat(taken).containsExactly(8, 8, 4, 2, 1, 1, 0);
  }

  @Test
  void idleConnectionsServeEveryLane() {
    var pool = new ConnectionPool(8, 24, 24, this::connect, any -> true);
    for (int quorum = 0; quorum < 7; quorum++) {
      fill(pool, quorum).forEach(pool::release);
    }

    assertThat(opened).isEqualTo(8);
  }

  @Test
  void surplusIdleConnectionsAreClosed() {
    var pool = new ConnectionPool(4, 4, 2, this::connect, any -> true);
    List<Channel> burst = fill(pool, 1);
    burst.forEach(pool::release);

    assertThat(burst).map(Channel::isOpen).containsExactly(false, false, true, true);
  }

  @Test
  void releasedConnectionGoesToTheLaneThatHasNone() {
    var pool = new ConnectionPool(1, 2, 2, this::connect, any -> true);
    Channel first = acquire(pool, lane(1)).getNow();
    Channel second = acquire(pool, lane(2)).getNow();
    Promise<Channel> sameAsSecond = acquire(pool, lane(2));
    Promise<Channel> third = acquire(pool, lane(3));
    assertThat(pool.isAwaited(first)).isFalse();
    assertThat(pool.isAwaited(second)).isTrue();

    pool.release(first);

    assertThat(third.getNow()).isSameAs(first);
    assertThat(sameAsSecond.isDone()).isFalse();
  }

  /** Takes all connections that the lane of this quorum can get. */
  private static List<Channel> fill(ConnectionPool pool, int quorum) {
    return Stream.generate(() -> lane(quorum))
        .takeWhile(lane -> !pool.isExhausted(lane))
        .map(lane -> acquire(pool, lane).getNow())
        .toList();
  }

  private static Lane lane(int quorum) {
    return new Lane(Lane.Kind.HIGH_QUORUM, quorum, 1);
  }

  private Future<Channel> connect() {
    opened++;
    return ImmediateEventExecutor.INSTANCE.newSucceededFuture(new EmbeddedChannel());
  }

  private static Promise<Channel> acquire(ConnectionPool pool, Lane lane) {
    return acquire(pool, lane, Urgency.IN_TURN);
  }

  private static Promise<Channel> acquire(ConnectionPool pool, Lane lane, Urgency urgency) {
    Promise<Channel> promise = ImmediateEventExecutor.INSTANCE.newPromise();
    pool.acquire(lane, urgency, promise);
    return promise;
  }
}
