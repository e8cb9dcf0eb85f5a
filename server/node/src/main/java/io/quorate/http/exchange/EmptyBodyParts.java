package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.quorate.replication.api.BodyParts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An empty streamed body, for HEAD requests.
 *
 * @param length the length that the body of a GET would have
 */
public record EmptyBodyParts(long length) implements BodyParts {

  public static final EmptyBodyParts INSTANCE = new EmptyBodyParts(UNKNOWN_LENGTH);

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {}
}
