package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A baseline for replication with Netty. The leader forwards the 64 bytes of each PUT to every
 * follower, one batch at a time, and responds with 200 on the first acknowledgement. Nothing is
 * stored or validated. Exits when standard input closes.
 */
public final class BareReplication {
  private static final int VALUE_BYTES = 64;

  /** The size of a typical batch; the buffer grows for a larger one. */
  private static final int BATCH_BYTES = 32 * VALUE_BYTES;

  private static final ByteBuf RESPONSE =
      Unpooled.unreleasableBuffer(
          Unpooled.directBuffer()
              .writeBytes(
                  "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
                      .getBytes(StandardCharsets.US_ASCII)));

  private BareReplication() {}

  /**
   * Listens on a free port, and prints where.
   *
   * @param followers ports of the followers; a follower has none
   */
  public static void main(String[] followers) throws IOException {
    EventLoopGroup loop = SingleEventLoop.start("bare-replication");
    Leader leader = new Leader();
    for (String port : followers) {
      SingleEventLoop.client(loop, handledBy(leader::link))
          .connect(LocalCluster.HOST, Integer.parseInt(port))
          .syncUninterruptibly();
    }
    SingleEventLoop.serve(
        loop,
        handledBy(
            channel ->
                followers.length == 0 ? new FollowerHandler() : new PutDecoder(leader, channel)));
  }

  private static ChannelHandler handledBy(Function<Channel, ChannelHandler> handler) {
    return new ChannelInitializer<Channel>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.pipeline().addLast(handler.apply(channel));
      }
    };
  }

  /** The writes of all clients, in one order. */
  private static final class Leader {
    private final List<Link> links = new ArrayList<>();

    /** The clients whose writes no follower has acknowledged yet, oldest first. */
    private final ArrayDeque<Channel> waiting = new ArrayDeque<>();

    private long confirmed;
    private boolean sending;

    Link link(Channel follower) {
      Link link = new Link(this, follower);
      links.add(link);
      return link;
    }

    void put(Channel client, ByteBuf request, int valueAt) {
      waiting.add(client);
      for (Link link : links) {
        link.next.writeBytes(request, valueAt, VALUE_BYTES);
      }
    }

    /**
     * Sends at the end of this event loop iteration, so that a batch includes every write read in
     * it.
     */
    void sendSoon(Channel any) {
      if (!sending) {
        sending = true;
        any.eventLoop().execute(this::send);
      }
    }

    private void send() {
      sending = false;
      links.forEach(Link::send);
    }

    void acknowledged(long writes) {
      for (; confirmed < writes; confirmed++) {
        Channel client = waiting.remove();
        client.writeAndFlush(RESPONSE.duplicate(), client.voidPromise());
      }
    }
  }

  /** A client's connection. All its requests are as long as the first. */
  private static final class PutDecoder extends ByteToMessageDecoder {
    private final Leader leader;
    private final Channel client;
    private int requestBytes;

    private PutDecoder(Leader leader, Channel client) {
      this.leader = leader;
      this.client = client;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (requestBytes == 0) {
        int head = in.toString(StandardCharsets.US_ASCII).indexOf("\r\n\r\n");
        requestBytes = head < 0 ? 0 : head + 4 + VALUE_BYTES;
      }
      if (requestBytes > 0 && in.readableBytes() >= requestBytes) {
        in.skipBytes(requestBytes);
        leader.put(client, in, in.readerIndex() - VALUE_BYTES);
        leader.sendSoon(client);
      }
    }
  }

  /** The connection to a follower, which acknowledges the total bytes received. */
  private static final class Link extends ByteToMessageDecoder {
    private final Leader leader;
    private final Channel follower;
    private ByteBuf next;
    private long sentBytes;
    private long acknowledgedBytes;

    private Link(Leader leader, Channel follower) {
      this.leader = leader;
      this.follower = follower;
      next = follower.alloc().ioBuffer(BATCH_BYTES);
    }

    void send() {
      if (acknowledgedBytes == sentBytes && next.isReadable()) {
        sentBytes += next.readableBytes();
        follower.writeAndFlush(next, follower.voidPromise());
        next = follower.alloc().ioBuffer(BATCH_BYTES);
      }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.readableBytes() >= Long.BYTES) {
        acknowledgedBytes = in.readLong();
        leader.acknowledged(acknowledgedBytes / VALUE_BYTES);
        leader.sendSoon(follower);
      }
    }
  }

  /** Discards its input, and sends one acknowledgement per read cycle. */
  private static final class FollowerHandler extends ChannelInboundHandlerAdapter {
    private long bytes;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf batch = (ByteBuf) message;
      bytes += batch.readableBytes();
      batch.release();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      context.writeAndFlush(
          context.alloc().ioBuffer(Long.BYTES).writeLong(bytes), context.voidPromise());
    }
  }
}
