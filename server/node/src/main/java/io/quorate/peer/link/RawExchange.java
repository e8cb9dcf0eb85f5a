package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.quorate.peer.format.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A request to a follower whose response is not for the core. The response body is copied. */
record RawExchange(CompletableFuture<byte[]> result) implements LinkConnectionHandler.Exchange {

  /** A digest reads every stored byte. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  @Override
  public long timeoutNanos() {
    return TIMEOUT_NANOS;
  }

  @Override
  public void onResponse(LinkResponse response) {
    int status = response.status();
    ByteBuf body = response.body();
    if (status == 200) {
      result.complete(Bytes.readBytes(body, body.readableBytes()));
    } else {
      result.completeExceptionally(new IllegalStateException("responded with " + status));
    }
  }

  @Override
  public void failed(Throwable cause) {
    result.completeExceptionally(cause);
  }
}
