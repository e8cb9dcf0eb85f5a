package io.quorate.loadgen.engine.client;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpStatusClass;

/**
 * Decodes the one response of a connection to any HTTP server: also HTTP/1.0, chunks, and a body
 * that ends with the connection. Always keeps the body.
 */
final class AnyResponseHandler extends SimpleChannelInboundHandler<FullHttpResponse> {
  private static final int MAX_BODY_BYTES = 64 << 20;

  private final LoadResponseDecoder.Receiver receiver;

  private AnyResponseHandler(LoadResponseDecoder.Receiver receiver) {
    this.receiver = receiver;
  }

  static void install(ChannelPipeline pipeline, LoadResponseDecoder.Receiver receiver) {
    pipeline.addLast(
        new HttpResponseDecoder(),
        new HttpObjectAggregator(MAX_BODY_BYTES),
        new AnyResponseHandler(receiver));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
    if (response.decoderResult().isFailure()) {
      receiver.onMalformed("not a complete HTTP response");
    } else if (response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
      receiver.onResponse(
          response.status().code(), null, ByteBufUtil.getBytes(response.content()), true);
    }
  }
}
