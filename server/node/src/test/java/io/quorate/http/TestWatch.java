package io.quorate.http;

import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.replication.api.WatchPart;
import io.quorate.replication.api.WatchStream;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A watch whose parts the test supplies. */
public final class TestWatch implements WatchStream {

  private final ArrayDeque<CompletableFuture<WatchPart>> supplied = new ArrayDeque<>();
  private @Nullable CompletableFuture<WatchPart> requested;

  /** The number of calls of {@link #next}. */
  public int nextCalls;

  public int closes;

  public void emit(WatchPart part) {
    unfinished().complete(part);
  }

  public void fail(Throwable cause) {
    unfinished().completeExceptionally(cause);
  }

  /** The next part that the test supplies: already requested or not. */
  private CompletableFuture<WatchPart> unfinished() {
    CompletableFuture<WatchPart> waiting = requested;
    requested = null;
    if (waiting == null) {
      waiting = new CompletableFuture<>();
      supplied.add(waiting);
    }
    return waiting;
  }

  @Override
  public CompletionStage<WatchPart> next() {
    nextCalls++;
    CompletableFuture<WatchPart> ready = supplied.poll();
    if (ready == null) {
      ready = new CompletableFuture<>();
      requested = ready;
    }
    return ready;
  }

  @Override
  public void end(ErrorCode code, String reason) {
    emit(new WatchPart.Cut(new Revision(3, 17), code, reason));
  }

  @Override
  public void close() {
    closes++;
  }
}
