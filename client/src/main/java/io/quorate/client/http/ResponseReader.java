package io.quorate.client.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.EOFException;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.hc.core5.http.HttpException;
import org.jspecify.annotations.Nullable;

/** Assembles complete responses from the parts that Netty decodes. */
final class ResponseReader extends SimpleChannelInboundHandler<HttpObject> {

  /** More than the largest value takes with every byte escaped. A foreign body may be endless. */
  private static final int MAX_BODY_BYTES = 128 << 20;

  private static final byte[] EMPTY = {};

  interface Listener {
    void onResponse(Response response, boolean keepAlive);

    void onWritable();

    void onFailure(Throwable cause);
  }

  /** Null until the channel is ready for requests. */
  private @Nullable Listener listener;

  private @Nullable HttpResponse head;
  private byte[] body = EMPTY;
  private int length;

  /** The part of the length that {@link #takeProgress} has reported. */
  private int reportedLength;

  void start(Listener receiver) {
    listener = receiver;
  }

  /** The bytes of an unfinished response that have arrived since the last call. */
  int takeProgress() {
    int added = length - reportedLength;
    reportedLength = length;
    return added;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    ctx.pipeline().addFirst(new ResponseDecoder(MAX_BODY_BYTES));
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    if (message instanceof Response whole && listener != null) {
      listener.onResponse(whole, /* keepAlive= */ true);
    } else {
      super.channelRead(ctx, message);
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject part)
      throws IOException, HttpException {
    if (part.decoderResult().isFailure()) {
      if (ctx.channel().isActive()) {
        throw new HttpException("not an HTTP response");
      }
      return;
    }
    if (part instanceof HttpResponse response) {
      head = response;
    }
    if (part instanceof HttpContent content) {
      append(content.content());
    }
    if (part instanceof LastHttpContent) {
      deliver(Objects.requireNonNull(head));
    }
  }

  private void append(ByteBuf content) throws IOException {
    int total = length + content.readableBytes();
    if (total > MAX_BODY_BYTES) {
      throw new IOException("the response has more than " + MAX_BODY_BYTES + " bytes");
    }
    if (total > body.length) {
      body = Arrays.copyOf(body, Math.max(total, 2 * length));
    }
    content.readBytes(body, length, total - length);
    length = total;
  }

  private void deliver(HttpResponse complete) {
    byte[] bytes = length == body.length ? body : Arrays.copyOf(body, length);
    head = null;
    body = EMPTY;
    length = 0;
    reportedLength = 0;
    int status = complete.status().code();
    if (status >= 200 && listener != null) {
      listener.onResponse(
          new Response(status, new HeaderView(complete.headers()), bytes),
          HttpUtil.isKeepAlive(complete));
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (listener != null && ctx.channel().isWritable()) {
      listener.onWritable();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    exceptionCaught(ctx, new EOFException("the connection was closed"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (listener != null) {
      listener.onFailure(cause);
    }
    ctx.close();
  }

  /** Saves copying the headers, which most calls never read. */
  private static final class HeaderView extends AbstractMap<String, String> {
    private final HttpHeaders headers;

    HeaderView(HttpHeaders headers) {
      this.headers = headers;
    }

    @Override
    public @Nullable String get(Object name) {
      return headers.get(name.toString());
    }

    @Override
    public boolean containsKey(Object name) {
      return get(name) != null;
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
      Map<String, String> copy = new HashMap<>();
      headers.names().forEach(name -> copy.put(name.toLowerCase(Locale.ROOT), headers.get(name)));
      return copy.entrySet();
    }
  }
}
