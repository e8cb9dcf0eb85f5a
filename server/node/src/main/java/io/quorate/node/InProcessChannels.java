package io.quorate.node;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalServerChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Channels that take the addresses of sockets, but open none: they reach only each other, by port
 * number. The classes are public because Netty creates channels by reflection.
 */
final class InProcessChannels {
  private InProcessChannels() {}

  private static LocalAddress local(SocketAddress address) {
    return new LocalAddress("port-" + ((InetSocketAddress) address).getPort());
  }

  /** A local channel prefers heap buffers, for which the pool would keep a chunk of the heap. */
  private static void useDirectBuffers(LocalChannel channel) {
    channel.config().setAllocator(ByteBufAllocator.DEFAULT);
  }

  public static final class Server extends LocalServerChannel {
    @Override
    protected void doBind(SocketAddress address) throws Exception {
      super.doBind(local(address));
    }

    @Override
    protected LocalChannel newLocalChannel(LocalChannel peer) {
      LocalChannel accepted = super.newLocalChannel(peer);
      useDirectBuffers(accepted);
      return accepted;
    }
  }

  public static final class Client extends LocalChannel {
    @Override
    public ChannelFuture connect(SocketAddress address, ChannelPromise promise) {
      useDirectBuffers(this);
      pipeline().addFirst(new DeferredFlushHandler());
      return super.connect(local(address), promise);
    }
  }

  /** On a shared loop, a response would otherwise re-enter the code that sends the request. */
  private static final class DeferredFlushHandler extends ChannelOutboundHandlerAdapter {
    @Override
    public void flush(ChannelHandlerContext context) {
      context.executor().execute(context::flush);
    }
  }
}
