package io.quorate.http.keys.read;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.replication.api.BodyParts;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A streamed body whose parts are produced synchronously by an iterator. */
public record IteratorBody(Iterator<byte[]> pieces, long retainedBytes) implements BodyParts {

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    return CompletableFuture.completedFuture(
        pieces.hasNext() ? Unpooled.wrappedBuffer(pieces.next()) : null);
  }

  @Override
  public void close() {}
}
