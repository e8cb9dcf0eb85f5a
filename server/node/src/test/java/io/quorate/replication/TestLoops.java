package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.TimeUnit;

/** The event loops of one test, handed out in turn. */
public final class TestLoops implements AutoCloseable {
  private final MultiThreadIoEventLoopGroup group;

  public TestLoops(int threads) {
    group = new MultiThreadIoEventLoopGroup(threads, NioIoHandler.newFactory());
  }

  public EventLoop next() {
    return group.next();
  }

  /** A node on the next loop. */
  LoopbackNode node(String id, long seed) {
    return new LoopbackNode(next(), id, seed, (path, body) -> {});
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
