package io.quorate.http.forward;

import static io.quorate.http.forward.ConnectionPool.GRADUAL_GROWTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionPoolTest {
  private final List<Runnable> nextIteration = new ArrayList<>();
  private int opened;

  @Test
  void releasedConnectionGoesToTheOldestWaiterThatHasNotWithdrawn() {
    var pool = pool(1, 1, 1);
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
    var pool = pool(1, 1, 1);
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
    var pool = pool(8, 24, 24);
    List<Integer> taken = IntStream.range(0, 7).mapToObj(w -> fill(pool, w).size()).toList();

    assertThat(taken).containsExactly(8, 8, 4, 2, 1, 1, 0);
  }

  @Test
  void idleConnectionsServeEveryLane() {
    var pool = pool(8, 24, 24);
    for (int quorum = 0; quorum < 7; quorum++) {
      fill(pool, quorum).forEach(pool::release);
    }

    assertThat(opened).isEqualTo(8);
  }

  @Test
  void surplusIdleConnectionsAreClosed() {
    var pool = pool(4, 4, 2);
    List<Channel> burst = fill(pool, 1);
    burst.forEach(pool::release);

    assertThat(burst).map(Channel::isOpen).containsExactly(false, false, true, true);
  }

  @Test
  void releasedConnectionGoesToTheLaneThatHasNone() {
    var pool = pool(1, 2, 2);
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

  @Test
  void burstOpensFewConnectionsAndReusesThem() {
    var pool = pool(256, 256, 256);
    List<Promise<Channel>> burst = burst(pool, 100);
    assertThat(opened).isEqualTo(2);

    for (Promise<Channel> request : burst) {
      assertThat(request.isSuccess()).isTrue();
      pool.release(request.getNow());
    }
    assertThat(opened).isEqualTo(2);
  }

  @Test
  void requestsThatWaitOnlyForGrowthDoNotStopAnotherClientsPipeline() {
    var pool = pool(256, 256, 256);
    Channel pipelined = acquire(pool, Lane.DEFAULT_QUORUM).getNow();

    assertThat(burst(pool, 100)).anyMatch(request -> !request.isDone());
    assertThat(pool.isAwaited(pipelined)).isFalse();
  }

  /** On a slow link, a pool that waited for its connects would grow once per round trip. */
  @ParameterizedTest
  @CsvSource({"256, 25", "10000, 55"})
  void poolGrowsInEachIterationWhileNoConnectCompletes(int requests, int iterations) {
    Supplier<Future<Channel>> slowConnect =
        () -> {
          opened++;
          return ImmediateEventExecutor.INSTANCE.newPromise();
        };
    var pool =
        new ConnectionPool(
            requests, requests, 0, GRADUAL_GROWTH, slowConnect, any -> true, nextIteration::add);
    burst(pool, requests);
    for (int iteration = 0; iteration < iterations; iteration++) {
      iterate();
    }

    assertThat(opened).isEqualTo(requests);
    assertThat(nextIteration).isEmpty();
  }

  @Test
  void eachRequestOfABurstLearnsThatTheNodeIsUnreachable() {
    Supplier<Future<Channel>> refused =
        () -> ImmediateEventExecutor.INSTANCE.newFailedFuture(new ConnectException());
    var pool =
        new ConnectionPool(256, 256, 256, GRADUAL_GROWTH, refused, any -> true, nextIteration::add);
    List<Promise<Channel>> burst = burst(pool, 100);
    while (!nextIteration.isEmpty()) {
      iterate();
    }

    assertThat(burst).map(Promise::cause).hasOnlyElementsOfType(ConnectException.class);
    assertThat(burst).allMatch(Promise::isDone);
  }

  private ConnectionPool pool(int laneCapacity, int capacity, int maxIdle) {
    return new ConnectionPool(
        laneCapacity,
        capacity,
        maxIdle,
        GRADUAL_GROWTH,
        this::connect,
        any -> true,
        nextIteration::add);
  }

  private void iterate() {
    List<Runnable> due = List.copyOf(nextIteration);
    nextIteration.clear();
    due.forEach(Runnable::run);
  }

  private static List<Promise<Channel>> burst(ConnectionPool pool, int requests) {
    return Stream.generate(() -> acquire(pool, Lane.DEFAULT_QUORUM)).limit(requests).toList();
  }

  /** Takes all connections that the lane of this quorum can get. */
  private List<Channel> fill(ConnectionPool pool, int quorum) {
    List<Channel> taken = new ArrayList<>();
    while (!pool.isExhausted(lane(quorum))) {
      taken.add(acquire(pool, lane(quorum)).getNow());
      iterate();
    }
    return taken;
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
