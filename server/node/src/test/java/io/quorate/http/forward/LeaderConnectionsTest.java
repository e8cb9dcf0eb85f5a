package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.access.Credentials;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class LeaderConnectionsTest {
  private static final int BURST = 20;

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final LeaderConnections connections =
      new LeaderConnections(
          NioSocketChannel.class,
          Credentials.UNSECURED,
          List.of(),
          TimeUnit.SECONDS.toNanos(5),
          LeaderConnections.MAX_POOL_SIZE);
  private final CountDownLatch unconnected = new CountDownLatch(BURST);

  @AutoClose private final ScriptedLeader leader;

  LeaderConnectionsTest() throws IOException {
    leader = new ScriptedLeader(head -> "");
  }

  @AfterEach
  void stopLoop() {
    group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }

  @Test
  void wholeBurstConnectsAlthoughNoConnectionIsReleased() throws InterruptedException {
    loop.execute(
        () -> {
          for (int request = 0; request < BURST; request++) {
            var unused = acquire(Lane.DEFAULT_QUORUM);
          }
        });

    assertThat(unconnected.await(1, TimeUnit.MINUTES)).isTrue();
  }

  /** Only a request that is queued can be withdrawn, and only such a one could overtake. */
  @Test
  void waitingWritesConnectWithoutQueueing() throws InterruptedException {
    loop.execute(
        () -> {
          for (int request = 0; request < BURST; request++) {
            Runnable withdraw = acquire(Lane.WAIT);
            withdraw.run();
          }
        });

    assertThat(unconnected.await(1, TimeUnit.MINUTES)).isTrue();
  }

  private Runnable acquire(Lane lane) {
    return connections.acquire(
        loop,
        Destination.leader(leader.url(), null),
        lane,
        Urgency.IN_TURN,
        (connection, failure) -> {
          if (connection != null) {
            unconnected.countDown();
          }
        });
  }
}
