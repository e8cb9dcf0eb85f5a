package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.quorate.replication.api.BodyParts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Streams a large body in slices. The transport copies each buffer it is given, and would otherwise
 * copy the entire body at once.
 *
 * @param body released on close
 */
record SlicedBody(ByteBuf body, int sliceBytes) implements BodyParts {

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    return CompletableFuture.completedFuture(
        body.isReadable()
            ? body.readRetainedSlice(Math.min(sliceBytes, body.readableBytes()))
            : null);
  }

  @Override
  public void close() {
    body.release();
  }
}
