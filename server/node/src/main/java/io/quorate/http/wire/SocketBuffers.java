package io.quorate.http.wire;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringSocketChannel;

/**
 * Limits what the kernel buffers for a client that does not read. By default, Linux accepts
 * megabytes for each socket, and charges them to the node's container.
 */
public final class SocketBuffers {

  /** Bytes in flight do not count, so a distant client is as fast as without the limit. */
  private static final long MAX_UNSENT_BYTES = 64 << 10;

  private SocketBuffers() {}

  /** Does nothing with NIO, which lacks the option. */
  public static void limitUnsent(Channel channel) {
    if (channel instanceof EpollSocketChannel) {
      channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_BYTES);
    } else if (channel instanceof IoUringSocketChannel) {
      channel.config().setOption(IoUringChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_BYTES);
    }
  }
}
